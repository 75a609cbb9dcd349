package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.server.CommandTable;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Parses the rules of ACL SETUSER and applies them to a user. An invalid rule throws {@link
 * IllegalArgumentException} with Redis's message.
 *
 * @param allChannels whether a new selector has all channels: acl-pubsub-default
 * @see "redis: src/acl.c, ACLSetUser"
 */
record UserRuleParser(SelectorRuleParser selectors, BooleanSupplier allChannels) {

  private static final int HASH_DIGITS = 64;

  UserRuleParser(CommandTable table, BooleanSupplier allChannels) {
    this(new SelectorRuleParser(table), allChannels);
  }

  /** A parser that keeps the current value of {@code acl-pubsub-default}. */
  UserRuleParser snapshot() {
    boolean all = allChannels.getAsBoolean();
    return new UserRuleParser(selectors, () -> all);
  }

  ServerUser newUser(String name) {
    return new ServerUser(name, allChannels.getAsBoolean());
  }

  /**
   * Joins the arguments of each parenthesized selector into one rule.
   *
   * @throws IllegalArgumentException if a parenthesis is not closed
   */
  static List<String> merge(List<String> words) {
    List<String> merged = new ArrayList<>();
    for (int first = 0, last = 0; first < words.size(); first = ++last) {
      while (words.get(first).startsWith("(") && !words.get(last).endsWith(")")) {
        if (++last == words.size()) {
          String start = words.get(first).split(" ", 2)[0];
          throw new IllegalArgumentException(
              "Unmatched parenthesis in acl selector starting at '" + start + "'.");
        }
      }
      merged.add(String.join(" ", words.subList(first, last + 1)));
    }
    return merged;
  }

  ServerUser user(String name, List<String> words) {
    ServerUser user = newUser(name);
    merge(words).forEach(rule -> apply(user, rule));
    return user;
  }

  void apply(ServerUser user, String rule) {
    switch (rule.toLowerCase(Locale.ROOT)) {
      case "" -> {} // Redis ignores an empty rule.
      case "on" -> user.enabled = true;
      case "off" -> user.enabled = false;
      case "nopass" -> {
        user.noPassword = true;
        user.hashes.clear();
      }
      case "resetpass" -> {
        user.noPassword = false;
        user.hashes.clear();
      }
      case "skip-sanitize-payload", "sanitize-payload" ->
          user.sanitize = rule.toLowerCase(Locale.ROOT);
      case "clearselectors" -> user.selectors.subList(1, user.selectors.size()).clear();
      case "reset" -> reset(user);
      default -> other(user, rule);
    }
  }

  private void reset(ServerUser user) {
    Stream.of("resetpass", "resetkeys", "off", "sanitize-payload", "clearselectors", "-@all")
        .forEach(rule -> apply(user, rule));
    apply(user, allChannels.getAsBoolean() ? "allchannels" : "resetchannels");
  }

  private void other(ServerUser user, String rule) {
    switch (rule.charAt(0)) {
      case '(' -> addSelector(user, rule);
      case '>' -> addHash(user, hash(rule.substring(1).getBytes(ISO_8859_1)));
      case '#' -> addHash(user, checked(rule.substring(1)));
      case '<' -> removeHash(user, hash(rule.substring(1).getBytes(ISO_8859_1)));
      case '!' -> removeHash(user, checked(rule.substring(1)));
      default -> selectors.apply(user.root(), rule);
    }
  }

  private void addSelector(ServerUser user, String rule) {
    if (!rule.endsWith(")")) {
      throw new IllegalArgumentException("Syntax error");
    }
    AclSelector selector = new AclSelector(allChannels.getAsBoolean());
    String inner = rule.substring(1, rule.length() - 1).trim();
    if (!inner.isEmpty()) {
      Stream.of(inner.split(" +")).forEach(word -> selectors.apply(selector, word));
    }
    user.selectors.add(selector);
  }

  private static void addHash(ServerUser user, String hash) {
    user.hashes.add(hash);
    user.noPassword = false;
  }

  private static void removeHash(ServerUser user, String hash) {
    if (!user.hashes.remove(hash)) {
      throw new IllegalArgumentException(
          "The password you are trying to remove from the user does not exist");
    }
  }

  private static String checked(String hash) {
    if (!isHash(hash, 0, hash.length())) {
      throw new IllegalArgumentException(
          "The password hash must be exactly 64 characters and contain only lowercase hexadecimal"
              + " characters");
    }
    return hash;
  }

  /** Whether the range is a SHA-256 hash in lowercase hexadecimal. */
  static boolean isHash(String text, int from, int to) {
    for (int at = from; at < to; at++) {
      char digit = text.charAt(at);
      if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
        return false;
      }
    }
    return to - from == HASH_DIGITS;
  }

  /** The hash that is kept instead of a password. */
  static String hash(byte[] password) {
    return HexFormat.of().formatHex(sha256().digest(password));
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JVM does not provide SHA-256", e);
    }
  }
}
