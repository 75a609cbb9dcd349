package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.StockView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import java.util.Comparator;
import java.util.List;

/** Finds the nodes among which an operator must choose, because any may have the last writes. */
public final class UnorderedCopies {

  private UnorderedCopies() {}

  /** Empty while the master works, or if one of the nodes that answer is known to be the best. */
  public static List<Endpoint> of(PrimaryView master) {
    if (master.stock().isPresent()) {
      return master.stock().get().outage().map(StockView.Wait::unordered).orElse(List.of());
    }
    // Bundled servers of a lossless group store their rank.
    if (!master.node().isDown() || master.settings().isLossless()) {
      return List.of();
    }
    List<NodeView> copies =
        master.replicas().stream()
            .filter(node -> !node.isDown() && node.info().keys().orElse(0) > 0)
            .filter(node -> master.leftAlone().get(node.address()) != LeftAlone.UNRELATED)
            .toList();
    boolean isOrdered =
        copies.stream()
            .anyMatch(node ->
                wasCurrent(node, master.eligibilityOf(node))
                    || copies.stream().allMatch(other -> covers(node, other)));
    return isOrdered
        ? List.of()
        : copies.stream()
            .map(NodeView::address)
            .sorted(Comparator.comparing(Endpoint::toString))
            .toList();
  }

  /** A replica without a position counts as lagging, unless the supervisors saw it in sync. */
  private static boolean wasCurrent(NodeView node, Eligibility verdict) {
    boolean hasReloaded = node.reportedRole() == Role.REPLICA && node.info().offset() <= 1;
    return verdict.exclusion().isEmpty()
        && (verdict.doubt().isEmpty() || (hasReloaded && !verdict.isLagging()));
  }

  /** A server that has loaded an append-only file makes up an ID, and starts at offset 0 or 1. */
  private static boolean covers(NodeView node, NodeView other) {
    if (node.address().equals(other.address())) {
      return true;
    }
    if (node.info().history().isEmpty() || other.info().history().isEmpty()) {
      return false;
    }
    History theirs = other.info().history().get();
    long held = node.info().history().get().heldOf(theirs.id());
    return held > 1 && held >= theirs.offset();
  }

  /** Adds one command for each copy. None is preferred, so a script gets none to run. */
  static Remedy withChoices(Remedy advice, List<Endpoint> copies, RemedyCommands commands) {
    Remedy remedy = advice;
    for (Endpoint copy : copies) {
      remedy =
          remedy
              .then(". To keep the data of " + copy + ", and erase the other copies: ")
              .then(commands.keep(copy));
    }
    return remedy;
  }
}
