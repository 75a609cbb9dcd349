package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.whatif.Confirmations;
import java.util.Optional;

/** Finds the nodes that take writes besides the master, and says how to keep those writes. */
public final class SecondMasters {

  private SecondMasters() {}

  /** A leader's own promotion does not count, and neither does a server of another group. */
  public static boolean includes(Confirmations group, NodeView node) {
    PrimaryView master = group.master();
    boolean isMaster =
        node.isPrimary()
            || node.address().equals(master.address())
            || (!node.info().runId().isEmpty()
                && node.info().runId().equals(master.node().info().runId()));
    return !isMaster
        && !node.flags().beingPromoted()
        && master.leftAlone().get(node.address()) != LeftAlone.UNRELATED
        && group.takesWrites(node);
  }

  /** For a node that reports the master role while the master is up. */
  static Finding besideMaster(MasterFacts facts, NodeView node) {
    if (!includes(facts.confirmations(), node)) {
      return FindingCode.SECOND_MASTER.warning(
          node.address() + " also reports the master role, but takes no writes",
          "wait for the supervisors to make it a replica");
    }
    String text = node.address() + " takes writes besides the master " + facts.master().address();
    String stop =
        "stop writing to it: within seconds, or when a pause ends, it becomes a"
            + " replica and loses those writes";
    return facts.observed().isRedisSentinel()
        ? FindingCode.SECOND_MASTER.critical(text, stop)
        : FindingCode.SECOND_MASTER.critical(
            text,
            Remedy.of(stop + ". To keep them, take it out of the group")
                .withLastResort(facts.commands().remove("remove-replica", node.address())));
  }

  /** For a node that takes writes while the master is down, but does not continue its data. */
  static Finding withoutData(NodeView node) {
    return FindingCode.SECOND_MASTER.critical(
        node.address() + " takes writes as a master, and may lack the group's data",
        "stop writing to it, and copy what you need: it loses its data when it "
            + "is made a replica");
  }

  /** The replica that an operator has promoted by hand, while the master is down. */
  static Optional<NodeView> promotedByHand(MasterFacts facts) {
    if (facts.master().standby().isStandby()) {
      return Optional.empty(); // A failover would attach it to the link, and not keep its writes.
    }
    Optional<History> former = facts.master().node().info().history();
    return facts.master().replicas().stream()
        .filter(node -> includes(facts.confirmations(), node))
        .filter(node ->
            node.info()
                .history()
                .filter(own -> own.forkedAt() > 0)
                .filter(own -> former.map(f -> f.id().equals(own.previousId())).orElse(true))
                .isPresent())
        .findFirst();
  }

  /**
   * The finding about an outage in which such a replica takes writes. The supervisors would make it
   * a replica of the master as soon as that returns.
   *
   * @param canForce whether SENTINEL FAILOVER works on this supervisor now
   */
  static Finding outage(MasterFacts facts, NodeView promoted, boolean canForce) {
    Endpoint master = facts.master().node().address();
    Endpoint at = promoted.address();
    String text =
        "master %s is DOWN, and %s takes writes in its place without the supervisors having promoted it"
            .formatted(master, at);
    String remedy =
        "do not let %s return yet: %s would become its replica and lose those writes. To keep them, and give up any that only the other nodes have, "
            .formatted(master, at);
    if (!canForce || facts.observed().isRedisSentinel()) {
      return FindingCode.OUTAGE.critical(
          text, remedy + "remove the master from every supervisor, and monitor " + at + " instead");
    }
    return FindingCode.OUTAGE.critical(
        text,
        Remedy.of(remedy + "make it the group's master").withLastResort(facts.commands().keep(at)));
  }
}
