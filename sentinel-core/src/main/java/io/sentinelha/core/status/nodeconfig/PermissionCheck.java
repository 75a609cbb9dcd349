package io.sentinelha.core.status.nodeconfig;

import static java.util.stream.Collectors.joining;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.acl.NodePermission;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the commands that a node would refuse when a failover or switchover needs them. */
record PermissionCheck(PrimarySettings settings, RemedyCommands commands) {

  List<Precheck.Item> of(NodeConfig node, boolean isMaster) {
    List<Precheck.Item> found = new ArrayList<>();
    Set<NodePermission> denied = needed(permission -> isDenied(node, permission));
    if (!denied.isEmpty()) {
      String user = settings.auth().user().orElse(AclRules.DEFAULT_USER);
      String[] rules = denied.stream().map(p -> "+" + p.aclName()).toArray(String[]::new);
      Remedy remedy =
          isCertified(node)
              ? Remedy.of(
                  "add "
                      + ShellCommand.of(rules)
                      + " to the user that the supervisors' certificate names")
              : RemedyCommands.lasting(
                  commands.redis(node.address, "ACL", "SETUSER", user).with(rules));
      found.add(item(node, isMaster, "denies the supervisors", denied, remedy));
    }
    Set<NodePermission> unknown = needed(permission -> isRenamed(node, permission));
    if (!unknown.isEmpty()) {
      String remedy = "enable it there, or give its new name with 'sentinel rename-command'";
      found.add(item(node, isMaster, "does not know", unknown, Remedy.of(remedy)));
    }
    return found;
  }

  private Set<NodePermission> needed(Predicate<NodePermission> filter) {
    Set<NodePermission> all = EnumSet.allOf(NodePermission.class);
    all.removeIf(filter.negate());
    if (!settings.enforcedGuard().isOn()) {
      all.remove(NodePermission.CONFIG_SET);
    }
    return all;
  }

  private boolean isDenied(NodeConfig node, NodePermission permission) {
    if (permission.probe().isPresent()) {
      return node.probeErrors.getOrDefault(permission, "").startsWith("NOPERM");
    }
    // Without ACL LIST, assume that the pair is granted together.
    return ownUser(node)
        .map(user -> !permission.isGrantedTo(user))
        .orElseGet(() ->
            permission == NodePermission.CLIENT_UNPAUSE
                && isDenied(node, NodePermission.CLIENT_PAUSE));
  }

  /** Servers before version 6.2 have no FAILOVER, and so none to abort. */
  private static boolean isRenamed(NodeConfig node, NodePermission permission) {
    return permission != NodePermission.FAILOVER
        && node.probeErrors.getOrDefault(permission, "").startsWith("ERR unknown command");
  }

  private Optional<AclRules> ownUser(NodeConfig node) {
    String name = settings.auth().user().orElse(AclRules.DEFAULT_USER);
    return node.users.filter(any -> !isCertified(node)).map(users -> users.get(name));
  }

  /** Whether the supervisors may be logged in by their certificate. */
  private boolean isCertified(NodeConfig node) {
    Credentials login = settings.auth();
    return login.password().isEmpty() && node.certificateField.isPresent();
  }

  private static Precheck.Item item(
      NodeConfig node, boolean isMaster, String verb, Set<NodePermission> missing, Remedy remedy) {
    boolean blocks =
        missing.contains(NodePermission.SLAVEOF)
            || (isMaster && missing.contains(NodePermission.CLIENT_PAUSE));
    String list =
        missing.stream().map(p -> p.command() + " (to " + p.purpose + ")").collect(joining(", "));
    Finding finding = FindingCode.PERMISSION.advice(node.address + " " + verb + " " + list, remedy);
    return Precheck.Item.ifMasterIs(node.address, finding.about(node.address), blocks);
  }
}
