package io.sentinelha.core.engine;

import java.util.regex.Pattern;

/**
 * The engine's sentences as operators read them. The engine says "primary" and must go on doing so,
 * because released recordings hold hashes of these sentences; the commands say "master".
 */
public final class Wording {

  private static final Pattern PRIMARY =
      Pattern.compile("\\b(the|this|its|a|former|new|lost) primary(?![-.:]?\\w)");

  private Wording() {}

  public static String shown(String sentence) {
    return PRIMARY.matcher(sentence).replaceAll("$1 master");
  }
}
