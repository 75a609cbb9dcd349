package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.core.engine.History;
import io.sentinelha.quorum.standby.GroupRole.Kind;
import java.util.List;
import java.util.Optional;

/**
 * What a group was before {@code follow}, to which it returns if its first sync cannot begin.
 *
 * @param data that of its master; empty if that had no keys
 */
record FormerRole(ModeClient group, Kind role, Optional<History> data) {

  static FormerRole of(ModeClient group, ModeStatus status) {
    return new FormerRole(group, status.role(), dataOf(group));
  }

  private static Optional<History> dataOf(ModeClient group) {
    try (Nodes nodes =
        Nodes.of(group.supervisor(), group.supervisor().masterAddress(group.name()), List.of())) {
      NodeConnection head = nodes.master();
      return head.info()
          .history()
          .filter(any -> head.info().keyspace().keysIn(Optional.empty()) > 0);
    }
  }

  /**
   * Returns false and changes nothing once a sync has touched the data.
   *
   * @param seeding the status right after this command's change of the role
   */
  boolean restore(ModeStatus seeding) {
    ModeStatus now = group.settled();
    if (role.mayDiscardData()
        || !now.role().mayDiscardData()
        || now.epoch() != seeding.epoch()
        || !hasItsData()) {
      return false;
    }
    if (group.change(now, role).role() != role) {
      throw new CommandFailedException("another command has changed the role meanwhile");
    }
    if (!role.followsSource()) {
      group.awaitMaster();
    }
    if (!hasItsData()) {
      throw new CommandFailedException(
          CommandFailedException.IN_DOUBT,
          "the group has the role %s again, but its data has changed meanwhile. Run the command again"
              .formatted(role.wireName()));
    }
    return true;
  }

  private boolean hasItsData() {
    Optional<History> now = dataOf(group);
    return data.isEmpty()
        || now.filter(at ->
                at.id().equals(data.get().id())
                    || at.heldOf(data.get().id()) >= data.get().offset())
            .isPresent();
  }
}
