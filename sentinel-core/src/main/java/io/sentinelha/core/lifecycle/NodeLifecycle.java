package io.sentinelha.core.lifecycle;

import static io.sentinelha.core.lifecycle.NodeAnswer.tryAgain;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.lifecycle.NodeAnswer.Kind;
import io.sentinelha.core.whatif.Confirmations;
import java.util.Optional;

/**
 * Decides whether a running data node is usable. See also {@link NodeStart} and {@link NodeStop}.
 */
public record NodeLifecycle(Confirmations group, NodeAddress node) {

  /** Whether the node has seen another master in an epoch that this supervisor does not know. */
  public Optional<NodeAnswer> outdated(long lastEpoch, NodeAddress lastMaster) {
    if (lastEpoch > master().configEpoch().value() && !lastMaster.matches(master().address())) {
      return Optional.of(NodeAnswer.of(Kind.OUTDATED));
    }
    return Optional.empty();
  }

  /** The role of a running node, once this supervisor and the master can rely on this process. */
  public NodeAnswer ready(String runId) {
    Optional<NodeView> known = node.in(master()).filter(n -> n.info().runId().equals(runId));
    if (known.filter(group::answers).isEmpty()) {
      return tryAgain("the supervisor does not reach this process");
    }
    NodeView self = known.get();
    if (self.isPrimary()) {
      return self.reportedRole() == Role.PRIMARY && !self.info().isLoading()
          ? NodeAnswer.of(Kind.MASTER)
          : tryAgain("this master is loading its data, or runs as a replica");
    }
    if (master().node().isDown()) {
      return tryAgain("the master is down");
    }
    return group
        .obstacle(self)
        .map(why -> tryAgain("this replica " + why))
        .orElse(NodeAnswer.of(Kind.REPLICA));
  }

  /** The node's address, if it is known and its zone differs from this one. */
  public Optional<Endpoint> ifNotIn(String zone) {
    return node.in(master()).map(NodeView::address).filter(at -> !master().zoneOf(at).equals(zone));
  }

  private PrimaryView master() {
    return group.master();
  }
}
