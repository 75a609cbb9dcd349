package io.sentinelha.cli.settings;

import io.sentinelha.core.acl.AclRules;
import io.sentinelha.core.status.nodeconfig.AofReplay;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps a change from making a node skip a part of its append-only file at the next start. */
final class AofReplayCheck {

  private AofReplayCheck() {}

  /** Refuses new rules for a user if they would lose ordinary writes, and warns of lesser harm. */
  static void ofUser(
      NodeState node,
      String user,
      AclRules after,
      GroupChangeCommand.Plan plan,
      Consumer<String> refuse) {
    if (!user.equals(AclRules.DEFAULT_USER)
        || replay(node, after).compareTo(replay(node, node.user(user))) <= 0) {
      return;
    }
    if (node.setting("appendonly").equals("yes")
        && replay(node, after) == AofReplay.SKIPS_ORDINARY_WRITES) {
      refuse.accept(describe(node));
    } else {
      plan.step("warning: " + describe(node));
    }
  }

  /** Says why a node must not get an append-only file with the users that it has. */
  static Optional<String> ofNewFile(NodeState node) {
    if (node.setting("appendonly").equals("yes")
        || node.userLines().isEmpty()
        || replay(node, node.user(AclRules.DEFAULT_USER)) != AofReplay.SKIPS_ORDINARY_WRITES) {
      return Optional.empty();
    }
    return Optional.of(describe(node));
  }

  /** The warning for a node that has not shown its users to {@link #ofNewFile}. */
  static Optional<String> whyUnchecked(NodeState node) {
    if (node.setting("appendonly").equals("yes") || !node.userLines().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("warning: not checked, because %s refuses ACL LIST: a restart loses the writes of"
                + " transactions and scripts that its user 'default' may not run")
            .formatted(node.address()));
  }

  private static AofReplay replay(NodeState node, AclRules rules) {
    return AofReplay.of(node.connection().info(), rules);
  }

  private static String describe(NodeState node) {
    return ("with appendonly, a restart of %s would lose the writes of transactions and scripts"
            + " that the user 'default' may not run. Restrict another user instead, and with"
            + " 'sentinel set-user' give 'default' the rules: off %s")
        .formatted(node.address(), AofReplay.ALL_RIGHTS);
  }
}
