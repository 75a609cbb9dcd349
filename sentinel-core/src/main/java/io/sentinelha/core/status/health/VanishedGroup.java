package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import java.util.Optional;

/**
 * Finds a group that may have been deleted without {@code sentinel remove}. A partition looks the
 * same, so only the operator removes it.
 */
final class VanishedGroup {

  /** Longer than the restart of a group's machines. */
  private static final long SILENCE_MILLIS = 600_000;

  private VanishedGroup() {}

  static Optional<Finding> of(MasterFacts facts) {
    PrimaryView group = facts.master();
    if (!group.nodes().allMatch(node -> isGone(facts, node)) || !isConfirmed(group)) {
      return Optional.empty();
    }
    long since = group.nodes().mapToLong(NodeView::downSince).max().orElseThrow();
    if (facts.now() - since < SILENCE_MILLIS) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.GROUP_VANISHED
            .warning(
                "no node of this group answers; it may have been deleted",
                Remedy.of("start its servers, or repair the network. If the group is gone for good")
                    .withLastResort(facts.commands().sentinel("remove --all")))
            .from(since));
  }

  private static boolean isGone(MasterFacts facts, NodeView node) {
    return node.isDown() && !node.isRunning(facts.now()) && Rejections.of(facts, node).isEmpty();
  }

  /** A supervisor that is partitioned itself must not advise the removal of every group. */
  private static boolean isConfirmed(PrimaryView group) {
    return group.peers().isEmpty()
        || group.peers().stream().anyMatch(peer -> !peer.isDown() && peer.saysPrimaryIsDown());
  }
}
