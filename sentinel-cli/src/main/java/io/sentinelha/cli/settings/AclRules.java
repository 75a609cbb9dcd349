package io.sentinelha.cli.settings;

import io.sentinelha.core.cluster.Sha256;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules of one ACL user, applied from left to right as by ACL SETUSER. It predicts the effect
 * of a change without making it. A selector is one rule, with its parentheses.
 */
final class AclRules {

  /** A user that does not exist. */
  static final AclRules NONE = new AclRules(List.of());

  private final List<String> rules;

  private AclRules(List<String> rules) {
    this.rules = rules;
  }

  /** Reads the reply to ACL LIST. */
  static Map<String, AclRules> parse(List<String> lines) {
    Map<String, AclRules> users = new TreeMap<>();
    for (String line : lines) {
      List<String> tokens = List.of(line.split(" "));
      users.put(tokens.get(1), new AclRules(joinSelectors(tokens.subList(2, tokens.size()))));
    }
    return users;
  }

  static List<String> joinSelectors(List<String> tokens) {
    List<String> joined = new ArrayList<>();
    for (String token : tokens) {
      String last = joined.isEmpty() ? "" : joined.get(joined.size() - 1);
      if (last.startsWith("(") && !last.endsWith(")")) {
        joined.set(joined.size() - 1, last + " " + token);
      } else {
        joined.add(token);
      }
    }
    return joined;
  }

  static String hash(String password) {
    return Sha256.hex(ByteText.toBytes(password));
  }

  /** Replaces a password by its hash, so that no server can repeat it in an error. */
  static String withoutPassword(String rule) {
    if (rule.startsWith(">") || rule.startsWith("<")) {
      return (rule.startsWith(">") ? "#" : "!") + hash(rule.substring(1));
    }
    return rule;
  }

  /** The rules must be {@link #withoutPassword}. */
  AclRules with(List<String> more) {
    return new AclRules(Stream.concat(rules.stream(), more.stream()).toList());
  }

  /** The rules that turn any user into this one, also on servers without rules for databases. */
  List<String> definition() {
    return Stream.concat(
            // "reset" gives a user all channels where acl-pubsub-default says so.
            Stream.of("reset", "resetchannels"),
            rules.stream()
                .filter(rule -> !rule.equals("alldbs"))
                .map(rule -> rule.startsWith("(") ? rule.replace(" alldbs ", " ") : rule))
        .toList();
  }

  boolean isEnabled() {
    boolean isOn = false;
    for (String rule : rules) {
      isOn = is(rule, "on") || (isOn && !is(rule, "off", "reset"));
    }
    return isOn;
  }

  boolean needsPassword() {
    boolean isOpen = false;
    for (String rule : rules) {
      isOpen =
          is(rule, "nopass")
              || (isOpen && !is(rule, "resetpass", "reset") && !rule.startsWith("#"));
    }
    return !isOpen;
  }

  Set<String> hashes() {
    Set<String> hashes = new LinkedHashSet<>();
    for (String rule : rules) {
      if (is(rule, "nopass", "resetpass", "reset")) {
        hashes.clear();
      } else if (rule.startsWith("#")) {
        hashes.add(rule.substring(1));
      } else if (rule.startsWith("!")) {
        hashes.remove(rule.substring(1));
      }
    }
    return hashes;
  }

  boolean accepts(String password) {
    return isEnabled() && (!needsPassword() || hashes().contains(hash(password)));
  }

  /** Whether every client that logs in as the other user can log in as this one. */
  boolean acceptsLoginsOf(AclRules other) {
    return isEnabled()
        && (!needsPassword() || (other.needsPassword() && hashes().containsAll(other.hashes())));
  }

  /**
   * Whether the user may run a command.
   *
   * @param command as in rules: {@code config|set}
   * @param isInCategory whether the command belongs to a category, named without its {@code @}
   */
  boolean mayRun(String command, Predicate<String> isInCategory) {
    return selectors().anyMatch(selector -> mayRun(selector, command, isInCategory));
  }

  private static boolean mayRun(
      List<String> selector, String command, Predicate<String> isInCategory) {
    boolean isAllowed = false;
    for (String rule : selector) {
      if (is(rule, "allcommands", "nocommands", "reset")) {
        isAllowed = is(rule, "allcommands");
      } else if (rule.startsWith("+") || rule.startsWith("-")) {
        String subject = rule.substring(1).toLowerCase(Locale.ROOT);
        boolean applies =
            subject.startsWith("@")
                ? subject.equals("@all") || isInCategory.test(subject.substring(1))
                : (command + "|").startsWith(subject + "|");
        isAllowed = applies ? rule.startsWith("+") : isAllowed;
      }
    }
    return isAllowed;
  }

  boolean mayUseChannel(String channel) {
    return selectors().anyMatch(selector -> mayUseChannel(selector, channel));
  }

  private static boolean mayUseChannel(List<String> selector, String channel) {
    boolean isAllowed = false;
    for (String rule : selector) {
      isAllowed =
          is(rule, "allchannels")
              || (rule.startsWith("&")
                  && Glob.of(Bytes.utf8(rule.substring(1))).matches(Bytes.utf8(channel)))
              || (isAllowed && !is(rule, "resetchannels", "reset"));
    }
    return isAllowed;
  }

  /** The user's own rules, and those of each selector. */
  private Stream<List<String>> selectors() {
    List<List<String>> selectors = new ArrayList<>();
    for (String rule : rules) {
      if (is(rule, "clearselectors", "reset")) {
        selectors.clear();
      } else if (rule.startsWith("(") && rule.endsWith(")")) {
        selectors.add(List.of(rule.substring(1, rule.length() - 1).split(" ")));
      }
    }
    return Stream.concat(Stream.of(rules), selectors.stream());
  }

  private static boolean is(String rule, String... keywords) {
    return Stream.of(keywords).anyMatch(rule::equalsIgnoreCase);
  }
}
