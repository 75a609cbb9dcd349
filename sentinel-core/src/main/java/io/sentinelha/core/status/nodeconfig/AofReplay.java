package io.sentinelha.core.status.nodeconfig;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How much of its append-only file a server would load. Valkey and older releases of Redis check
 * each command of a transaction in the file against the rights of the user {@code default}, even if
 * that user is off, and skip the others. A script with several writes is logged as a transaction.
 */
public enum AofReplay {
  COMPLETE,
  /** The user lacks single commands, such as FLUSHALL, which few transactions contain. */
  SKIPS_SOME_COMMANDS,
  /** The user lacks keys, databases, or commands that the server itself writes to the file. */
  SKIPS_ORDINARY_WRITES;

  /** The rules that let a user replay everything, quoted for a shell. */
  public static final String ALL_RIGHTS = "'~*' '&*' +@all";

  /** Commands and categories that the file does not contain, or that are not checked there. */
  private static final Pattern NOT_REPLAYED =
      Pattern.compile(
          "@(admin|pubsub|read|transaction|connection)|(acl|bgrewriteaof|bgsave|client|cluster"
              + "|command|config|debug|eval|evalsha|failover|info|keys|lastsave|latency|memory"
              + "|module|monitor|psync|replconf|replicaof|role|save|script|shutdown|slaveof"
              + "|slowlog|sync)(\\|.*)?");

  private static final Set<String> ON_ALL_KEYS =
      Set.of("reset", "resetkeys", "allkeys", "~*", "%rw~*", "%wr~*");
  private static final Map<String, String> ON_ALL_COMMANDS =
      Map.of("allcommands", "+@all", "nocommands", "-@all", "reset", "-@all");
  private static final Pattern COMMAND_RULE = Pattern.compile("[+-].+");
  private static final Set<String> COVERING_SELECT = Set.of("select", "@connection", "@fast");
  private static final Pattern ORDINARY =
      Pattern.compile("@(?!dangerous|scripting|blocking).*|set|del|unlink|pexpireat");

  /**
   * Judges one server.
   *
   * @param defaultUser the rules of its user {@code default}
   */
  public static AofReplay of(NodeFacts node, AclRules defaultUser) {
    if (!node.server().version().map(ServerVersion::checksRightsInAof).orElse(false)) {
      return COMPLETE;
    }
    return defaultUser
        .selectors()
        .map(AofReplay::ofSelector)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private static AofReplay ofSelector(List<String> rules) {
    boolean hasKeys = false;
    boolean hasDatabases = true;
    boolean maySelect = false;
    Set<String> denied = new HashSet<>(Set.of("@all"));
    for (String given : rules) {
      String rule = given.toLowerCase(Locale.ROOT);
      if (ON_ALL_KEYS.contains(rule)) {
        hasKeys = !rule.startsWith("reset");
      }
      if (rule.equals("reset") || rule.equals("alldbs")) {
        hasDatabases = true;
      } else if (rule.equals("resetdbs") || rule.startsWith("db=")) {
        hasDatabases = false;
      }
      rule = ON_ALL_COMMANDS.getOrDefault(rule, rule);
      if (!COMMAND_RULE.matcher(rule).matches()) {
        continue;
      }
      String subject = rule.substring(1);
      if (subject.equals("@all") || COVERING_SELECT.contains(subject)) {
        maySelect = rule.startsWith("+");
      }
      if (rule.equals("+@all") || rule.equals("+@write")) {
        denied.clear();
      } else if (rule.startsWith("+")) {
        denied.remove(subject);
      } else if (!subject.equals("select") && !NOT_REPLAYED.matcher(subject).matches()) {
        denied.add(subject);
      }
    }
    if (!hasKeys
        || !hasDatabases
        || !maySelect
        || denied.stream().anyMatch(ORDINARY.asMatchPredicate())) {
      return SKIPS_ORDINARY_WRITES;
    }
    return denied.isEmpty() ? COMPLETE : SKIPS_SOME_COMMANDS;
  }
}
