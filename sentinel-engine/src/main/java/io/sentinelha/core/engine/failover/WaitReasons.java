package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.RestraintKind;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.Assessment;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.engine.model.SelectionContext;
import io.sentinelha.core.engine.model.WaitReason;
import java.util.List;
import java.util.Optional;

/** Finds out whether a failover would lose more than the master's last writes. */
record WaitReasons(EngineContext ctx, MonitoredMaster master) {

  /** Computes {@link Assessment#reasonToWait}, which does not depend on the deadline. */
  Optional<WaitReason> reason(SelectionContext selection, boolean hasLostData) {
    // A standby's head has no writes of its own, so nothing is gained by waiting for it.
    if (!master.isDown() || master.mode.followsSource()) {
      return Optional.empty();
    }

    boolean takesWrites = new ReplicatedWrites(ctx, master).areArriving();
    if (servesOthers()) {
      return Optional.of(new WaitReason(RestraintKind.LOGIN_REFUSED, "", !takesWrites));
    }
    if (takesWrites) {
      return Optional.of(new WaitReason(RestraintKind.REPLICAS_RECEIVE_WRITES, "", false));
    }
    if (master.node().info().isReplica() && master.answers()) {
      return master
          .topology
          .importer()
          .filter(n -> n.info().status().isUp() || n.info().inFullSync())
          .map(any -> new WaitReason(RestraintKind.IMPORTING));
    }
    if (!master.protocol().delaysForDoubtfulData()) {
      return Optional.empty();
    }
    SelectionContext c = selection.on(SelectionContext.Occasion.OUTAGE);
    List<NodeSnapshot> eligible =
        c.replicas().stream().filter(r -> ReplicaSelection.isEligible(r, c)).toList();
    if (eligible.stream().allMatch(r -> hasMastersData(r, c))) {
      return Optional.empty(); // The usual case, which needs no ranking.
    }
    return ReplicaSelection.best(eligible, c)
        .filter(best -> !hasLostData && mayDeliverTo(best) && isDoubtful(best, eligible, c))
        .map(best ->
            new WaitReason(
                RestraintKind.AWAITS_MASTER,
                " (%s: %s)"
                    .formatted(ctx.announced(best.address()), ReplicaData.doubt(best, c).text)));
  }

  /**
   * An absent master may return. One that answers with an error helps only a replica that it is
   * synchronizing.
   */
  private boolean mayDeliverTo(NodeSnapshot replica) {
    DataNode node = master.node();
    boolean answersWithError = node.link.view().isRefusing(ctx.now) && !node.link.isAuthRejected();
    return !answersWithError || node.info().replicas().synchronizing().contains(replica.address());
  }

  /**
   * Another replica vouches for the best one if it is in sync, their data can be compared, and it
   * has what the master last reported: a partitioned replica still reports its link as up.
   */
  private static boolean isDoubtful(
      NodeSnapshot best, List<NodeSnapshot> eligible, SelectionContext c) {
    return eligible.stream()
        .filter(r ->
            r.equals(best)
                || (r.isReplica() && ReplicaData.progress(r, c) >= c.groupData().offset()))
        .filter(r -> ReplicaData.lineage(r, c) == ReplicaData.lineage(best, c))
        .noneMatch(r -> hasMastersData(r, c));
  }

  /** A replica may have received that data from another server, as when the master has moved. */
  private static boolean hasMastersData(NodeSnapshot replica, SelectionContext c) {
    return switch (ReplicaData.doubt(replica, c)) {
      case NONE -> true;
      case OTHER_HISTORY ->
          c.groupData().continuesIn(replica.data()) && c.groupData().isContainedIn(replica.data());
      default -> false;
    };
  }

  /**
   * Whether the master rejects the supervisors' password but still works. It could not be demoted,
   * so a failover would cause a split brain. An unrelated server at the same address would have no
   * connected replica; one that rejects the login too is judged by its last INFO.
   */
  private boolean servesOthers() {
    MonitorLink link = master.node().link;
    return link.isAuthRejected()
        && !link.isRefused()
        && ctx.now < link.view().lastReply() + LinkView.LATELY_MILLIS
        && master.replicas().stream()
            .anyMatch(r ->
                (!r.isDown() || r.link.isAuthRejected())
                    && r.isReplicaOfMaster()
                    && r.info().status().isUp());
  }
}
