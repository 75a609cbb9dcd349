package io.sentinelha.cli.settings;

import io.sentinelha.cli.client.ErrorReplyException;
import io.sentinelha.cli.client.GroupStatus;
import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.engine.Credentials;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Knows as whom replicas, supervisors and proxies log in to data nodes, and what would lock them
 * out.
 */
final class GroupLogins {

  private static final Pattern SUPERVISOR_NAME = Pattern.compile("sentinel-(\\p{XDigit}{8})-.*");
  private static final String HELLO = "__sentinel__:hello";

  private static final List<String> OF_REPLICAS = List.of("ping", "replconf", "psync");
  private static final List<String> OF_SUPERVISORS =
      List.of(
          "ping",
          "info",
          "publish",
          "subscribe",
          "multi",
          "exec",
          "slaveof",
          "replication",
          "config|get",
          "config|set",
          "config|rewrite",
          "client|kill",
          "client|pause",
          "client|unpause",
          "script|kill");
  private static final List<String> OF_OPERATOR =
      List.of("info", "acl|list", "acl|setuser", "acl|save", "config|get", "config|rewrite");

  private static final String BARRIER = "__sentinel__:barrier";
  private static final List<String> OF_PROXIES =
      List.of("ping", "info", "command", "script|load", "client|unblock");
  private static final List<String> OF_CONFIRMATIONS = List.of("publish", "wait");

  private final List<NodeState> nodes;
  private final GroupPolicy policy;
  private final Credentials operator;

  /** The user of each supervisor that is connected, by the first eight digits of its ID. */
  private final Map<String, String> supervisorUsers = new HashMap<>();

  /** Includes the users of replicas that log in by certificate. */
  private final Set<String> connectedReplicaUsers = new HashSet<>();

  private final Map<String, Integer> connections = new HashMap<>();

  GroupLogins(List<NodeState> nodes, GroupPolicy policy, Credentials operator) {
    this.policy = policy;
    this.nodes = nodes;
    this.operator = operator;
    for (NodeState node : nodes) {
      for (Map<String, String> client : node.clients()) {
        String user = client.getOrDefault("user", "default");
        Matcher supervisor = SUPERVISOR_NAME.matcher(client.getOrDefault("name", ""));
        if (supervisor.matches()) {
          supervisorUsers.put(supervisor.group(1), user);
        } else if (client.getOrDefault("flags", "").contains("S")) {
          connectedReplicaUsers.add(user);
        }
        connections.merge(user, 1, Integer::sum);
      }
    }
  }

  /** A proxy without a login reports the default user, and needs it only to confirm writes. */
  List<GroupStatus.Proxy> proxiesOf(String user) {
    return policy.proxies().stream()
        .filter(proxy -> proxy.user().equals(user))
        .filter(proxy -> proxy.waitReplicas() > 0 || !user.equals("default"))
        .toList();
  }

  int connectionsOf(String user) {
    return connections.getOrDefault(user, 0);
  }

  /** For a supervisor that is not connected, the user on which all others agree. */
  Optional<String> userOfSupervisor(String id) {
    Set<String> all = Set.copyOf(supervisorUsers.values());
    return Optional.ofNullable(supervisorUsers.get(id.substring(0, Math.min(8, id.length()))))
        .or(() -> all.size() == 1 ? all.stream().findFirst() : Optional.empty());
  }

  /**
   * Says whom a change of one user on one node would lock out.
   *
   * @param mayRetirePasswords whether the passwords of supervisors and proxies are known to remain
   */
  Optional<String> lockOut(
      NodeState node, String user, AclRules after, boolean mayRetirePasswords) {
    AclRules before = node.user(user);
    if (!before.isEnabled()) {
      return Optional.empty();
    }
    Change change = new Change(node, before, after);
    List<NodeState> replicating =
        nodes.stream().filter(n -> !n.equals(node) && n.replicationUser().equals(user)).toList();
    for (NodeState replica : replicating) {
      String password = replica.setting("masterauth");
      // AUTH without a user name fails where the default user needs no password.
      boolean isRejected =
          !password.isEmpty()
              && replica.setting("masteruser").isEmpty()
              && before.needsPassword()
              && !after.needsPassword();
      if (before.accepts(password) && (!after.accepts(password) || isRejected)) {
        return Optional.of("%s could no longer log in to replicate".formatted(replica.address()));
      }
    }
    Optional<String> found = Optional.empty();
    if (!replicating.isEmpty() || connectedReplicaUsers.contains(user)) {
      found = change.loss("the replicas", OF_REPLICAS);
    }
    // Supervisors without CLIENT SETNAME could be any user that may change roles.
    if (supervisorUsers.isEmpty()
        ? change.permits(before, "slaveof")
        : supervisorUsers.containsValue(user)) {
      found = found.or(() -> change.supervisorsLoss(mayRetirePasswords));
    }
    for (GroupStatus.Proxy proxy : proxiesOf(user)) {
      // A proxy that the master rejects has none of the master's passwords, but may have any other.
      boolean mayRetire =
          policy.rejectedProxies().contains(proxy.address())
              ? nodes.get(0).user(user).acceptsLoginsOf(before)
              : mayRetirePasswords;
      found = found.or(() -> change.proxysLoss(proxy, mayRetire));
    }
    if (user.equals(operator.user().orElse("default"))) {
      found = found.or(() -> change.operatorsLoss(operator.password().orElse("")));
    }
    return found;
  }

  private record Change(NodeState node, AclRules before, AclRules after) {

    Optional<String> supervisorsLoss(boolean mayRetirePasswords) {
      if (!mayRetirePasswords && retiresPassword()) {
        return Optional.of("the supervisors' password might no longer be accepted");
      }
      return loss("the supervisors", OF_SUPERVISORS)
          .or(() -> channelLoss("the supervisors", HELLO));
    }

    private boolean retiresPassword() {
      return after.isEnabled() && !after.acceptsLoginsOf(before);
    }

    Optional<String> proxysLoss(GroupStatus.Proxy proxy, boolean mayRetirePasswords) {
      String who = "the proxy " + proxy.address();
      if (!mayRetirePasswords && retiresPassword()) {
        return Optional.of("the password of " + who + " might no longer be accepted");
      }
      Optional<String> found = loss(who, OF_PROXIES);
      return proxy.waitReplicas() == 0
          ? found
          : found.or(() -> loss(who, OF_CONFIRMATIONS)).or(() -> channelLoss(who, BARRIER));
    }

    private Optional<String> channelLoss(String who, String channel) {
      return before.mayUseChannel(channel) && !after.mayUseChannel(channel)
          ? Optional.of(who + " could no longer use the channel " + channel)
          : Optional.empty();
    }

    Optional<String> operatorsLoss(String password) {
      return before.accepts(password) && !after.accepts(password)
          ? Optional.of("your own user could no longer log in")
          : loss("your own user", OF_OPERATOR);
    }

    Optional<String> loss(String who, List<String> commands) {
      if (!after.isEnabled() || (after.needsPassword() && hadLastPassword())) {
        return Optional.of(who + " could no longer log in");
      }
      boolean isBundled = node.settings().settings().containsKey("sync-replicas");
      return commands.stream()
          .filter(command -> isBundled || !command.equals("replication"))
          .filter(command -> permits(before, command) && !permits(after, command))
          .findFirst()
          .map(command -> who + " could no longer run " + command.replace('|', ' '));
    }

    private boolean hadLastPassword() {
      return after.hashes().isEmpty() && !(before.needsPassword() && before.hashes().isEmpty());
    }

    boolean permits(AclRules rules, String command) {
      return rules.mayRun(command, category -> isIn(category, command));
    }

    /** Redis 6.2 has no categories for subcommands. */
    private boolean isIn(String category, String command) {
      try {
        List<String> members = node.liveConnection().texts("ACL", "CAT", category);
        boolean listsSubcommands = node.settings().settings().containsKey("appenddirname");
        return members.contains(listsSubcommands ? command : command.split("\\|", -1)[0]);
      } catch (ErrorReplyException e) {
        if (e.isAccessDenied()) {
          throw NodeState.unchanged(node.connection(), e);
        }
        return false; // An unknown category, which ACL SETUSER rejects.
      } catch (IOException e) {
        throw NodeState.unchanged(node.connection(), e);
      }
    }
  }
}
