package io.sentinelha.core.acl;

import io.sentinelha.core.acl.NodePermission.Categories;
import io.sentinelha.core.cluster.Sha256;
import io.sentinelha.resp.ByteText;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of one ACL user, applied from left to right as by ACL SETUSER. It says what a user of
 * any server may do, and predicts the effect of a change without making it. A selector is one rule,
 * with its parentheses. A role, which Valkey has since 9.2, adds its selectors to its users.
 *
 * <p>Not a record, whose {@code toString} would show password hashes.
 */
public final class AclRules {

  /** The user of a client that names none. */
  public static final String DEFAULT_USER = "default";

  /** A user that does not exist. */
  public static final AclRules NONE = new AclRules(List.of(), Map.of());

  private static final String PATTERN_RULE = "\\(?[~%&].*";
  private static final String COMMAND_RULE = "\\(?([+-]|db=).*";
  private static final String ROLE_RULE = "role=";

  /** Any token of ACL LIST that is neither compared in another way nor without effect on rights. */
  private static final String OTHER_RULE =
      "(?!\\(?([-+~%&#].*|(db|role)=.*|on|off|nopass|resetchannels|alldbs|(skip-)?sanitize-payload)\\)?$).+";

  private final List<String> rules;

  /** All roles of the user's server, because a change can assign any of them. */
  private final Map<String, AclRules> serverRoles;

  private AclRules(List<String> rules, Map<String, AclRules> serverRoles) {
    this.rules = rules;
    this.serverRoles = serverRoles;
  }

  /** The rules must be {@link #withoutPassword}. A selector may be spread over several tokens. */
  public static AclRules of(List<String> tokens) {
    return new AclRules(joinSelectors(tokens), Map.of());
  }

  /** Reads the reply to ACL LIST, and returns the users by name. */
  public static Map<String, AclRules> parse(List<String> lines) {
    return entries(lines, "user", entries(lines, "role", Map.of()));
  }

  private static Map<String, AclRules> entries(
      List<String> lines, String keyword, Map<String, AclRules> roles) {
    Map<String, AclRules> entries = new TreeMap<>();
    for (String line : lines) {
      List<String> tokens = line.startsWith(keyword) ? List.of(line.split(" ")) : List.of();
      if (tokens.size() > 2 && tokens.get(0).equals(keyword)) {
        entries.put(
            tokens.get(1), new AclRules(joinSelectors(tokens.subList(2, tokens.size())), roles));
      }
    }
    return entries;
  }

  public static List<String> joinSelectors(List<String> tokens) {
    List<String> joined = new ArrayList<>();
    for (String token : tokens) {
      String last = joined.isEmpty() ? "" : joined.getLast();
      if (last.startsWith("(") && !last.endsWith(")")) {
        joined.set(joined.size() - 1, last + " " + token);
      } else {
        joined.add(token);
      }
    }
    return joined;
  }

  public static String hash(String password) {
    return Sha256.hex(ByteText.toBytes(password));
  }

  /** Replaces a password by its hash, so that no server can repeat it in an error. */
  public static String withoutPassword(String rule) {
    if (rule.startsWith(">") || rule.startsWith("<")) {
      return (rule.startsWith(">") ? "#" : "!") + hash(rule.substring(1));
    }
    return rule;
  }

  /** The rules must be {@link #withoutPassword}. */
  public AclRules with(List<String> more) {
    return new AclRules(Stream.concat(rules.stream(), more.stream()).toList(), serverRoles);
  }

  /** The rules that turn any user into this one, also on servers without rules for databases. */
  public List<String> definition() {
    return Stream.concat(
            // "reset" gives a user all channels where acl-pubsub-default says so.
            Stream.of("reset", "resetchannels"),
            rules.stream()
                .filter(rule -> !rule.equals("alldbs"))
                .map(rule -> rule.startsWith("(") ? rule.replace(" alldbs ", " ") : rule))
        .toList();
  }

  public boolean isEnabled() {
    boolean isOn = false;
    for (String rule : rules) {
      isOn = is(rule, "on") || (isOn && !is(rule, "off", "reset"));
    }
    return isOn;
  }

  public boolean needsPassword() {
    boolean isOpen = false;
    for (String rule : rules) {
      isOpen =
          is(rule, "nopass")
              || (isOpen && !is(rule, "resetpass", "reset") && !rule.startsWith("#"));
    }
    return !isOpen;
  }

  public Set<String> hashes() {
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

  public boolean accepts(String password) {
    return isEnabled() && (!needsPassword() || hashes().contains(hash(password)));
  }

  /** Whether every client that logs in as the other user can log in as this one. */
  public boolean acceptsLoginsOf(AclRules other) {
    return isEnabled()
        && (!needsPassword() || (other.needsPassword() && hashes().containsAll(other.hashes())));
  }

  /** Only Valkey has such rules, and other servers reject them. */
  public boolean hasDatabaseRules() {
    return !tokensLike("db=.*|resetdbs").isEmpty();
  }

  /** Whether two users from ACL LIST have equal key and channel patterns, in any releases. */
  public boolean hasPatternsOf(AclRules other) {
    return tokensLike(PATTERN_RULE).equals(other.tokensLike(PATTERN_RULE));
  }

  /** Only meaningful within one release series: each prints the same rights in its own way. */
  public boolean hasCommandsOf(AclRules other) {
    return tokensLike(COMMAND_RULE).equals(other.tokensLike(COMMAND_RULE));
  }

  /** Compares the rules that have no meaning here. Only meaningful within one release series. */
  public boolean hasOtherRulesOf(AclRules other) {
    return tokensLike(OTHER_RULE).equals(other.tokensLike(OTHER_RULE));
  }

  /** The names of the user's roles. Each assignment replaces the one before. */
  public Set<String> roles() {
    List<String> names = List.of();
    for (String rule : rules) {
      if (rule.regionMatches(true, 0, ROLE_RULE, 0, ROLE_RULE.length())) {
        names = List.of(rule.substring(ROLE_RULE.length()).split(","));
      } else if (is(rule, "resetroles", "reset")) {
        names = List.of();
      }
    }
    return new TreeSet<>(names);
  }

  /** A role of this user that the other user's server lacks, or defines differently. */
  public Optional<String> roleThatDiffersAt(AclRules other) {
    return roles().stream().filter(name -> !role(name).hasRightsOf(other.role(name))).findFirst();
  }

  private boolean hasRightsOf(AclRules other) {
    return hasPatternsOf(other) && hasCommandsOf(other) && hasOtherRulesOf(other);
  }

  private AclRules role(String name) {
    return serverRoles.getOrDefault(name, NONE);
  }

  private Set<String> tokensLike(String regex) {
    return rules.stream()
        .flatMap(rule -> Stream.of(rule.split(" ")))
        .filter(Pattern.compile(regex).asMatchPredicate())
        .collect(Collectors.toSet());
  }

  public boolean mayReplicate() {
    return mayRun("psync", Categories.ADMIN::contains)
        && mayRun("replconf", Categories.ADMIN::contains);
  }

  /**
   * Whether the user may run a command. The last matching rule decides, and a selector can only add
   * rights.
   *
   * @param command as in rules: {@code config|set}
   * @param isInCategory whether the command belongs to a category, named without its {@code @}
   */
  public boolean mayRun(String command, Predicate<String> isInCategory) {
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

  public boolean mayUseChannel(String channel) {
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

  /** The user's own rules, and those of each selector and role. */
  public Stream<List<String>> selectors() {
    List<List<String>> selectors = new ArrayList<>();
    for (String rule : rules) {
      if (is(rule, "clearselectors", "reset")) {
        selectors.clear();
      } else if (rule.startsWith("(") && rule.endsWith(")")) {
        selectors.add(List.of(rule.substring(1, rule.length() - 1).split(" ")));
      }
    }
    roles().forEach(name -> selectors.addAll(role(name).selectors().toList()));
    return Stream.concat(Stream.of(rules), selectors.stream());
  }

  private static boolean is(String rule, String... keywords) {
    return Stream.of(keywords).anyMatch(rule::equalsIgnoreCase);
  }
}
