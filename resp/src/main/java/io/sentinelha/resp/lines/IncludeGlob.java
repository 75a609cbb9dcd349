package io.sentinelha.resp.lines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Expands the wildcards of {@code include} like the C library's {@code glob}: {@code *} and {@code
 * ?} match neither a slash nor a leading dot, {@code [a-z]} and {@code [!a-z]} match one character,
 * and braces are literal. Java's own globs behave differently.
 */
public final class IncludeGlob {

  private IncludeGlob() {}

  /** Whether Redis would treat the text as a pattern instead of a file name. */
  public static boolean isPattern(String text) {
    return text.chars().anyMatch(c -> c == '*' || c == '?' || c == '[');
  }

  /**
   * Returns the matching paths, sorted by name and relative if the pattern is relative.
   *
   * @param base the base of a relative pattern
   */
  public static List<String> expand(Path base, String pattern) {
    boolean absolute = pattern.startsWith("/");
    List<String> found = List.of(absolute ? "/" : "");
    for (String part : pattern.split("/")) {
      if (!part.isEmpty()) {
        found = found.stream().flatMap(at -> step(base, at, part).stream()).toList();
      }
    }
    return found.stream().filter(path -> Files.exists(base.resolve(path))).toList();
  }

  private static List<String> step(Path base, String at, String part) {
    String prefix = at.isEmpty() || at.endsWith("/") ? at : at + "/";
    if (!isPattern(part)) {
      return List.of(prefix + part);
    }
    Pattern names = compile(part);
    List<String> matches = new ArrayList<>();
    for (String name : namesIn(base.resolve(prefix))) {
      boolean hidden = name.startsWith(".") && !part.startsWith(".");
      if (!hidden && names.matcher(name).matches()) {
        matches.add(prefix + name);
      }
    }
    matches.sort(null);
    return List.copyOf(matches);
  }

  /** An unreadable directory has no matches, as in {@code glob}. */
  private static List<String> namesIn(Path directory) {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(entry -> entry.getFileName().toString()).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static Pattern compile(String part) {
    StringBuilder regex = new StringBuilder();
    for (int at = 0; at < part.length(); at++) {
      char c = part.charAt(at);
      int end = c == '[' ? part.indexOf(']', at + 2) : -1;
      if (c == '*') {
        regex.append(".*");
      } else if (c == '?') {
        regex.append('.');
      } else if (end > 0) {
        regex.append(characterClass(part.substring(at + 1, end)));
        at = end;
      } else {
        regex.append(Pattern.quote(String.valueOf(c)));
      }
    }
    try {
      return Pattern.compile(regex.toString(), Pattern.DOTALL);
    } catch (PatternSyntaxException e) {
      return Pattern.compile(Pattern.quote(part)); // An invalid range is matched literally.
    }
  }

  private static String characterClass(String inside) {
    boolean negated = inside.startsWith("!") || inside.startsWith("^");
    String members = inside.substring(negated ? 1 : 0).replaceAll("([\\[\\]\\\\&^])", "\\\\$1");
    return (negated ? "[^" : "[") + members + "]";
  }
}
