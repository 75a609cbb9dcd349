package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EventLoopLag;
import io.sentinelha.core.engine.failover.IsolatedMaster;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitorLink;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.DownCount;
import java.util.Optional;

/**
 * Failure detection: marks nodes and peers as subjectively down, and a master as objectively down
 * once the quorum agrees.
 */
public record DownDetection(EngineContext ctx, MonitoredMaster master) {

  /** A peer's down report is valid for this many ask periods. */
  private static final int REPORT_VALID_PERIODS = 5;

  private static final int INFOS_AS_REPLICA = 2;
  private static final int MAX_POLLED_EARLY = 100;

  public void run() {
    for (DataNode node : master.nodes()) {
      check(node);
    }
    for (PeerState peerState : master.peerStates()) {
      check(peerState);
    }
    count();
    if (!master.isDown()) {
      master.endOutage(); // After the count, which publishes that the agreement has ended.
    }
  }

  /** Marks one node as down, or as up again. */
  public void check(DataNode node) {
    Optional<Cause> cause = whyDown(node);
    boolean down = cause.isPresent();
    if (down && !node.isDown()) {
      node.health.wentDown(ctx.now);
      master.reassess();
      if (cause.get() == Cause.ISOLATED) { // Explains +sdown for a master that answers pings.
        master.events.publish(EventName.MASTER_ISOLATED);
      }
      master.events.publish(EventName.SDOWN, node);
      if (node == master.node()) {
        master.beginOutage();
        cause.ifPresent(master.observer::down);
        ctx.throttle.masterFailed();
        onMasterDown();
      }
    } else if (!down && node.isDown()) {
      node.health.cameUp(ctx.now);
      master.reassess();
      if (node == master.node()) {
        master.electionTimer.masterIsUp();
        master.observer.up();
      }
      master.events.publish(EventName.SDOWN_CLEARED, node);
    }
  }

  /**
   * Queries the peers at once and refreshes the replicas' INFO for the selection. With hundreds of
   * replicas only a candidate does that, or the traffic would delay the agreement.
   */
  private void onMasterDown() {
    master.peerStates().forEach(PeerState::scheduleQuery);
    if (master.replicas().size() <= MAX_POLLED_EARLY) {
      master.replicas().forEach(DataNode::scheduleInfo);
    }
  }

  private Optional<Cause> whyDown(DataNode node) {
    PrimarySettings settings = master.settings();
    long downAfter = settings.downAfterMillis();
    if (isSilent(node.link, downAfter, node.isDown()) || node.occupant.isForeign()) {
      return Optional.of(Cause.SILENCE);
    }
    // A replaced master must stay down until it replies, or its return would not be fenced.
    if ((node == master.node() || node.awaitsRepointing()) && isRefused(node, settings)) {
      return Optional.of(Cause.REFUSED);
    }
    if (node != master.node()) {
      return Optional.empty();
    }
    boolean isReplaced = master.current() != master.node();
    if (!isReplaced && actsAsReplica(downAfter)) {
      return Optional.of(Cause.ACTS_AS_REPLICA);
    }
    if (cameBackEmpty() || master.topology.hasLostData() || master.protocol().isMasterInDoubt()) {
      return Optional.of(Cause.CAME_BACK_EMPTY);
    }
    if (new IsolatedMaster(ctx, master).needsFailover()) {
      return Optional.of(Cause.ISOLATED);
    }
    return restartTakesTooLong(node, settings)
        ? Optional.of(Cause.RESTART_TOO_LONG)
        : Optional.empty();
  }

  /**
   * Whether a valid reply is overdue, not counting this supervisor's own lag. A node that is down
   * stays down until it replies, whatever the lag.
   */
  private boolean isSilent(MonitorLink link, long downAfter, boolean wasDown) {
    if (!link.isSilent()) {
      return false;
    }
    long lag = wasDown ? 0 : ctx.loopLag.lag(ctx.now);
    if (link.silence(ctx.now - lag) > downAfter) {
      return true;
    }
    long due = ctx.now - link.silence(ctx.now) + downAfter + 1;
    ctx.wakeAt(lag > 0 ? Math.max(due, ctx.now + EventLoopLag.REPORT_MILLIS) : due);
    return false;
  }

  private static boolean isRefused(DataNode node, PrimarySettings settings) {
    long period = settings.refusedDownAfterMillis();
    return period > 0 && node.link.refusedMillis() >= period;
  }

  /**
   * Whether the master has been turned into a replica. If it names a node of the group, and was
   * seen as a master or has a working link to one, this is accepted quickly, since writes fail
   * meanwhile. Otherwise it gets as long as from Redis Sentinel: an operator may be importing data,
   * or a newer configuration may arrive.
   */
  private boolean actsAsReplica(long downAfter) {
    DataNode node = master.node();
    if (node.role.reported != Role.REPLICA) {
      return false;
    }
    if (node.isFenced() && master.protocol().onlyLeaderAssignsRoles()) {
      // Only a leader can give it a role, so waiting gains nothing unless one is about to.
      return !node.isDrained() && !master.protocol().expectsPromotion();
    }
    long infoPeriod = ctx.tuning.of(TunablePeriod.INFO_PERIOD);
    // Adopting a node closes its connections, which must not bring the master up again.
    boolean isCertain =
        node.role.wasMaster
            || (node.info().status().isUp()
                && (node.isDown() || master.followedNode().isPresent()));
    long wait =
        isCertain && master.topology.importer().isEmpty()
            ? Timings.WATCH_POLL
            : downAfter + INFOS_AS_REPLICA * infoPeriod + 1;
    return ctx.isDue(node.role.since + wait) && node.info().receivedAt() > node.role.since;
  }

  /**
   * Whether the master restarted without data that its replicas have: all reachable replicas refuse
   * to sync from an empty master, or one reports that the master lost writes. They report this
   * until they sync again or an operator sends REPLICAOF.
   */
  private boolean cameBackEmpty() {
    if (master.replicas().stream()
        .anyMatch(r -> r.info().masterLostWrites() && !r.isDown() && r.followsMaster())) {
      return true;
    }
    boolean refused = false;
    for (DataNode replica : master.replicas()) {
      boolean reachable = !replica.isDown() && replica.link.view().connected();

      if (reachable && replica.isReplicaOfMaster()) {
        if (!replica.info().upstream().link().refusesEmptyMaster()) {
          return false;
        }
        refused = true;
      }
    }
    // A replica that was unreachable may still report an old refusal.
    return refused
        && !(master.node().info().server().isSettled()
            && master.node().info().keys().orElse(0) > 0);
  }

  private boolean restartTakesTooLong(DataNode node, PrimarySettings settings) {
    return settings.rebootDownAfterMillis() > 0
        && node.health.restartedAt != EngineTime.NEVER
        && ctx.isDue(node.health.restartedAt + settings.rebootDownAfterMillis() + 1);
  }

  private void check(PeerState peerState) {
    long downAfter = master.settings().downAfterMillis();
    boolean down = isSilent(peerState.peer.link, downAfter, peerState.isDown());
    if (down != peerState.isDown()) {
      peerState.downSince = down ? ctx.now : EngineTime.NEVER;
      EventName event = down ? EventName.SDOWN : EventName.SDOWN_CLEARED;
      master.events.publish(event, peerState.peer);
    }
  }

  private void count() {
    long valid = REPORT_VALID_PERIODS * ctx.tuning.of(TunablePeriod.ASK_PERIOD);
    int agreeing = 0;
    for (PeerState peerState : master.peerStates()) {
      if (peerState.reportsDown(ctx, valid) && ctx.isVoter(peerState.peer.runId)) {
        agreeing++;
      }
    }
    DownCount count = DownCount.of(master.isDown(), agreeing, master.settings().quorum());
    if (count.reached() && !master.isObjectivelyDown()) {
      master.outage().agree(ctx.now);
      master.observer.agreed(count.agreeing(), count.quorum());
      String figures = " #quorum " + count.agreeing() + "/" + count.quorum();
      master.events.publish(EventName.ODOWN, figures);
    } else if (!count.reached() && master.isObjectivelyDown()) {
      master.outage().disagree();
      master.electionTimer.cancel();
      master.observer.notAgreed();
      master.events.publish(EventName.ODOWN_CLEARED);
    }
  }
}
