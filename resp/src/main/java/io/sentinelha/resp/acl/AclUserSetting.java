package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.QuotedTokens;
import io.sentinelha.resp.config.Setting;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The repeatable directive {@code user NAME RULE ...}. */
final class AclUserSetting extends Setting {

  private static final Pattern PLAIN = Pattern.compile("[!-~&&[^\"'\\\\]]+");

  private final Supplier<List<String>> currentUsers;
  private final Map<String, List<String>> defined = new LinkedHashMap<>();

  /** The supplier gives the {@code user} lines that CONFIG REWRITE should write, in Latin-1. */
  AclUserSetting(Supplier<List<String>> currentUsers) {
    super("user");
    this.currentUsers = currentUsers;
  }

  /** The name and rules of each directive. */
  List<List<String>> defined() {
    return List.copyOf(defined.values());
  }

  @Override
  public boolean takes(int words) {
    return words >= 1;
  }

  @Override
  public boolean isShown() {
    return false;
  }

  @Override
  public String get() {
    return "";
  }

  @Override
  public List<String> lines() {
    return currentUsers.get().stream().map(AclUserSetting::quoted).toList();
  }

  /** Quotes the arguments of a Latin-1 line so that they are read back unchanged. */
  private static String quoted(String line) {
    return Arrays.stream(line.split(" ", -1))
        .map(word -> PLAIN.matcher(word).matches() ? word : QuotedTokens.inQuotes(latin(word)))
        .collect(Collectors.joining(" "));
  }

  private static byte[] latin(String word) {
    return word.getBytes(ISO_8859_1);
  }

  @Override
  protected void setWords(List<String> words) {
    if (words.size() == 1) {
      parse(words.get(0));
    } else {
      define(words); // A password may contain spaces.
    }
  }

  @Override
  protected void parse(String text) {
    define(List.of(text.trim().split(" +")));
  }

  private void define(List<String> words) {
    if (defined.putIfAbsent(words.get(0), List.copyOf(words)) != null) {
      throw new IllegalArgumentException(
          "Duplicate user found. A user can only be defined once in config files");
    }
  }
}
