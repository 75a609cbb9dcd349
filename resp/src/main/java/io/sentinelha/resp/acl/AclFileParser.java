package io.sentinelha.resp.acl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.resp.lines.ConfigLines;
import io.sentinelha.resp.lines.ConfigLint;
import io.sentinelha.resp.lines.ConfigTokens;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;

/**
 * Parses the lines of an ACL file into users.
 *
 * <p>Large files are generated, and their lines differ only in names, passwords and patterns, which
 * do not affect validity. So only the first line of each shape is parsed rule by rule. The others
 * are kept as text, with passwords hashed, until their user is needed.
 */
final class AclFileParser {

  private static final String KEYWORD = "user ";
  private static final int MAX_SHAPES = 1_000;
  private static final HexFormat HEX = HexFormat.of();

  /** What all lines of one shape have in common. */
  private record Shape(UserRuleParser rules, boolean isUnrestricted) {}

  private static final class UnparsedUser implements UserTable.Entry {
    private final Shape shape;
    private final byte[] words;

    UnparsedUser(Shape shape, CharSequence text) {
      this.shape = shape;
      this.words = new byte[text.length()];
      for (int i = 0; i < words.length; i++) {
        words[i] = (byte) text.charAt(i);
      }
    }

    @Override
    public ServerUser build(String name) {
      return shape.rules.user(name, split(new String(words, ISO_8859_1)));
    }

    @Override
    public boolean isUnrestricted() {
      return shape.isUnrestricted;
    }
  }

  private final UserRuleParser rules;
  private final TreeMap<CharSequence, Shape> shapes = new TreeMap<>(CharSequence::compare);
  private final UserTable users = new UserTable();
  private final MessageDigest digest = UserRuleParser.sha256();

  /** The current line's shape: its rules without passwords, hashes and patterns. */
  private final StringBuilder shapeKey = new StringBuilder();

  /** The current line's rules, with passwords replaced by hashes. */
  private final StringBuilder hashedRules = new StringBuilder();

  private AclFileParser(UserRuleParser rules) {
    this.rules = rules.snapshot();
  }

  /**
   * Parses the lines.
   *
   * @param lines {@code user NAME RULES}, one character per byte; blank ones and comments are
   *     skipped
   * @param origin the file name, for error messages
   * @throws IllegalArgumentException listing every error
   */
  static UserTable read(UserRuleParser rules, List<String> lines, String origin) {
    AclFileParser reader = new AclFileParser(rules);
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      try {
        if (!ConfigLines.isBlankOrComment(line)) {
          reader.parseLine(line);
        }
      } catch (IllegalArgumentException e) {
        String reason =
            ConfigLint.inInvalidLine(List.of(ConfigTokens.toAnyText(line))).orElse(e.getMessage());
        problems.add(origin + ":" + (i + 1) + ": " + reason + ". ");
      }
    }
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(
          String.join("", problems)
              + "WARNING: ACL errors detected, no change to the previously active ACL rules was"
              + " performed");
    }
    return reader.users;
  }

  private void parseLine(String line) {
    if (line.startsWith("role ")) {
      throw new IllegalArgumentException(SelectorRuleParser.NO_ROLES);
    }
    if (!line.startsWith(KEYWORD)) {
      throw new IllegalArgumentException("should start with user keyword followed by the username");
    }
    int from = startOfWord(line, KEYWORD.length());
    int to = endOfWord(line, from);
    String name = new String(line.substring(from, to).getBytes(ISO_8859_1), UTF_8);
    // Otherwise "default<TAB>off" would define another user and leave the default one open.
    if (Acl.hasSpaces(name)
        || (!name.equals("default") && ConfigLint.beforeInvisible(name).equals("default"))) {
      throw new IllegalArgumentException(
          "the username contains invalid characters: separate the rules with spaces, not tabs");
    }
    if (users.put(name, entry(name, line, to)) != null) {
      throw new IllegalArgumentException("WARNING: user '" + name + "' found more than once");
    }
  }

  private UserTable.Entry entry(String name, String line, int rulesAt) {
    boolean hasShape = shapeKey(line, rulesAt);
    Shape shape = hasShape ? shapes.get(shapeKey) : null;
    if (shape != null) {
      return new UnparsedUser(shape, hashedRules);
    }
    ServerUser user = rules.user(name, split(line.substring(rulesAt)));
    if (hasShape && shapes.size() < MAX_SHAPES) {
      shapes.put(shapeKey.toString(), new Shape(rules, user.isUnrestricted()));
    }
    return user;
  }

  /**
   * Computes the line's shape. Returns false if it has none: it removes a password or has a
   * selector.
   */
  private boolean shapeKey(String line, int rulesAt) {
    shapeKey.setLength(0);
    hashedRules.setLength(0);
    int from = startOfWord(line, rulesAt);
    while (from < line.length()) {
      int to = endOfWord(line, from);
      char first = line.charAt(from);
      if (first == '(' || first == '<' || first == '!') {
        return false;
      }
      if (first == '>') {
        byte[] password = line.substring(from + 1, to).getBytes(ISO_8859_1);
        hashedRules.append('#');
        for (byte part : digest.digest(password)) {
          hashedRules.append(HEX.toHighHexDigit(part)).append(HEX.toLowHexDigit(part));
        }
      } else {
        hashedRules.append(line, from, to);
      }
      hashedRules.append(' ');
      int own = variablePart(line, from, to);
      // No line contains a line feed.
      shapeKey.append(line, from, own).append(own < to ? "\n " : " ");
      from = startOfWord(line, to);
    }
    return true;
  }

  /**
   * The index of the rule's password, hash or pattern, or {@code to} if it has no variable part.
   */
  private static int variablePart(String line, int from, int to) {
    return switch (line.charAt(from)) {
      case '>' -> from + 1;
      case '#' -> UserRuleParser.isHash(line, from + 1, to) ? from + 1 : to;
      case '~', '&' -> isPlainPattern(line, from + 1, to) ? from + 1 : to;
      case '%' -> {
        int pattern = line.indexOf('~', from) + 1;
        yield pattern > 0 && isPlainPattern(line, pattern, to) ? pattern : to;
      }
      default -> to;
    };
  }

  private static boolean isPlainPattern(String line, int from, int to) {
    for (int at = from; at < to; at++) {
      if (line.charAt(at) < ' ') {
        return false;
      }
    }
    return to - from > 1 || (to - from == 1 && line.charAt(from) != '*');
  }

  private static int startOfWord(String line, int from) {
    int at = from;
    while (at < line.length() && line.charAt(at) == ' ') {
      at++;
    }
    return at;
  }

  private static int endOfWord(String line, int from) {
    int blank = line.indexOf(' ', from);
    return blank < 0 ? line.length() : blank;
  }

  private static List<String> split(String words) {
    return Arrays.stream(words.split(" ")).filter(word -> !word.isEmpty()).toList();
  }
}
