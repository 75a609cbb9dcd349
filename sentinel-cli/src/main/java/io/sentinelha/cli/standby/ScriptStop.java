package io.sentinelha.cli.standby;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.quorum.snapshot.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stops the scripts of a Redis 6, which ignore {@code min-replicas-to-write}. Each user's right to
 * run them moves to a disabled user, so any command can give it back without a record of its own.
 */
final class ScriptStop {

  /** Followed by the name of the user whose rights it holds. */
  static final String HOLDER = "stopped-scripts:";

  private static final List<String> COMMANDS = List.of("eval", "evalsha");
  private static final Set<String> CATEGORIES = Set.of("scripting", "slow");
  private static final int FIRST_WITH_USERS = 600;
  private static final int FIRST_WITH_GUARDED_SCRIPTS = 700;

  private ScriptStop() {}

  static boolean appliesTo(NodeFacts server) {
    return isBefore(FIRST_WITH_GUARDED_SCRIPTS, server) && !isImpossibleOn(server);
  }

  static boolean isImpossibleOn(NodeFacts server) {
    return isBefore(FIRST_WITH_USERS, server);
  }

  private static boolean isBefore(int series, NodeFacts server) {
    return server
        .server()
        .version()
        .filter(v -> v.product() == ServerVersion.Product.REDIS && v.series() < series)
        .isPresent();
  }

  /** The requests that remain to be sent. A disabled user counts, as it may still have clients. */
  static List<List<String>> toStop(Map<String, AclRules> users) {
    List<List<String>> requests = new ArrayList<>();
    users.forEach((name, rules) -> {
      List<String> rights = rightsOf(rules);
      if (!name.startsWith(HOLDER) && !rights.isEmpty()) {
        requests.add(setUser(HOLDER + name, rights));
        requests.add(setUser(name, COMMANDS.stream().map(command -> "-" + command).toList()));
      }
    });
    return requests;
  }

  static List<List<String>> toResume(Map<String, AclRules> users) {
    List<List<String>> requests = new ArrayList<>();
    users.forEach((holder, rules) -> {
      if (holder.startsWith(HOLDER)) {
        String name = holder.substring(HOLDER.length());
        if (users.containsKey(name)) {
          requests.add(setUser(name, rightsOf(rules)));
        }
        requests.add(List.of("ACL", "DELUSER", holder));
      }
    });
    return requests;
  }

  /** A user may also have the right to single scripts, as in {@code +evalsha|SHA}. */
  private static List<String> rightsOf(AclRules user) {
    return COMMANDS.stream()
        .flatMap(command ->
            user.mayRun(command, CATEGORIES::contains)
                ? Stream.of("+" + command)
                : user.definition().stream().filter(rule -> rule.startsWith("+" + command + "|")))
        .toList();
  }

  private static List<String> setUser(String name, List<String> rules) {
    return Stream.concat(Stream.of("ACL", "SETUSER", name), rules.stream()).toList();
  }
}
