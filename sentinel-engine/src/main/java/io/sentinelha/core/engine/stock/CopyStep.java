package io.sentinelha.core.engine.stock;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.EvictionSuspension;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.FencingServers;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.stock.Decision;
import io.sentinelha.quorum.stock.Facts;
import io.sentinelha.quorum.stock.Successor;
import java.util.List;
import java.util.Optional;

/**
 * Carries out a {@link Decision.Copy}. The leader only starts it, because a full sync can take
 * longer than any attempt. Every supervisor sees the copy in INFO, and the next election follows
 * its end.
 */
record CopyStep(EngineContext ctx, MonitoredMaster master) {

  /** No group has this many replicas, so the source takes no write. */
  private static final int UNREACHABLE_REPLICAS = 9_999;

  void start(FencingServers stage, DataNode source, DataNode target) {
    MajorityCheck check = new MajorityCheck(ctx, master, stage.epoch(), false);
    check.ask();
    if (check.isHopeless() || ctx.isDue(stage.since() + master.protocol().leaderTimeout())) {
      new FailoverAbort(ctx, master)
          .abort(EventName.ABORT_NOT_ELECTED, "no majority has confirmed this leader");
    } else if (check.mayAssignRole(source) && check.mayAssignRole(target)) {
      Guard closed =
          new Guard(UNREACHABLE_REPLICAS, master.settings().enforcedGuard().maxLagSeconds());
      LinkRequest.ChangeRole promotion = new LinkRequest.ChangeRole(Optional.empty(), closed, true);
      source.send(new EvictionSuspension(ctx, master).protect(source, promotion));
      target.send(
          new LinkRequest.ChangeRole(Optional.of(ctx.announced(source.address)), Guard.OFF, true));
      List.of(source, target).forEach(DataNode::requestInfo);
      master.events.publish(
          EventName.SLAVE_COPIES, target, " from " + master.events.words(source.address));
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_NO_GOOD_SLAVE,
              ctx.announced(source.address)
                  + " has later writes, but "
                  + (source.file.isFailing()
                      ? "cannot rewrite its append-only file"
                      : "is not allowed to be the master")
                  + ", so "
                  + ctx.announced(target.address)
                  + " copies them first");
    }
  }

  /** Whether a server still copies from one that has a proof, and no other could take over. */
  boolean isUnderWay() {
    List<DataNode> sources = master.replicas().stream().filter(this::feedsAnother).toList();
    if (sources.isEmpty()) {
      return false;
    }
    Facts facts = new Forecast(ctx, master).facts();
    boolean isNeeded =
        !(new Successor(facts).decide() instanceof Decision.Promote)
            && sources.stream()
                .anyMatch(
                    s -> s.file.isFailing() || !facts.eligible().contains(ReplicaSets.name(s)));
    if (isNeeded) {
      master.nodes().forEach(node -> node.pollInfo(Timings.DECISION_POLL));
    }
    return isNeeded;
  }

  private boolean feedsAnother(DataNode source) {
    return source.isReachable()
        && !source.info().isReplica()
        && (hasFollower(source) || awaitsInfoSincePromotion(source));
  }

  /** The source's INFO can arrive before that of the server which copies it. */
  private boolean awaitsInfoSincePromotion(DataNode source) {
    return !ctx.isDue(source.role.since + Timings.UNATTENDED_SWITCH)
        && master.nodes().stream()
            .anyMatch(n -> n.link.isOpen() && n.info().receivedAt() < source.role.since);
  }

  private boolean hasFollower(DataNode source) {
    return master.nodes().stream()
        .filter(
            n -> n.link.isOpen() && n.info().isReplica() && n.info().replicatesFrom(source.address))
        .filter(n -> !(n.info().isLinked() && n.data().hasIdOf(source.data())))
        .anyMatch(n ->
            source.info().attached().contains(n.address)
                || ctx.now < n.role.followsSince + Timings.UNATTENDED_SWITCH);
  }
}
