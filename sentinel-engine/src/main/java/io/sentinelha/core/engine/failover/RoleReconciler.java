package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.CopyState;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.GroupCopies;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * Between failovers, brings the nodes of a group in line with the configuration: one is the master,
 * and the others replicate from it. It acts on a node only when its INFO has just arrived. If only
 * a leader may assign roles, it merely pauses the masters whose writes would be discarded.
 */
public record RoleReconciler(EngineContext ctx, MonitoredMaster master) {

  // Redis Sentinel's factors.
  private static final int HELLOS_BEFORE_CORRECTION = 4;
  private static final int INFOS_WHILE_SANE = 2;

  public void run() {

    DataNode current = master.node();
    boolean hasLostData =
        master.isDown() && !current.info().isReplica() && master.topology.hasLostData();
    if (hasLostData && isBeingReplaced()) {
      pause(current);
    } else if (!hasLostData
        && (master.isIdle() || master.failover() instanceof Failover.Electing)) {
      resume(current);
    }
    master.replicas().forEach(this::reconcileIfReported);
  }

  /** Corrects the role of a node other than the master, if its INFO has just arrived. */
  public void reconcileIfReported(DataNode node) {
    if (node.hasInfoSince(master.batchMillis())) {
      reconcile(node);
    }
  }

  /**
   * A master that lost its data must acknowledge nothing that its replacement would discard.
   * Without a failover, the pause would be an outage of its own, so it is then given only once.
   */
  private boolean isBeingReplaced() {
    boolean mayBeAgreed =
        master.isObjectivelyDown()
            || master.hasMajority(o -> o.peer.isSentinelHa && !o.isDown() && o.peer.link.isOpen());
    return !master.isIdle()
        || (mayBeAgreed
            && ctx.now < master.node().health.downSince + Timings.STALE_MASTER_PAUSE / 2
            && new FailoverInhibitors(ctx, master).restraint().isEmpty());
  }

  private void reconcile(DataNode node) {
    boolean isMaster = node.role.reported == Role.PRIMARY;
    Optional<LeftAlone> leftAlone =
        new RoleCommands(ctx, master).whyLeftAlone(node, master.current());
    boolean isJudged = !master.isDown() && !new CopyQueries(ctx, master).awaitsReports();
    if (master.isIdle() && isJudged && node.leaveAlone(leftAlone)) {
      String reason = " reason=" + TextValidator.quoted(leftAlone.orElseThrow().text());
      master.events.publish(EventName.SLAVE_LEFT_ALONE, node, reason);
    }
    boolean isOutside =
        master.topology.isUnrelated(node)
            || master.isDetached(node)
            || master.outvotedBy().isPresent()
            || leftAlone.equals(Optional.of(LeftAlone.SPLIT_OFF));
    if (!isMaster || isOutside) {
      resume(node);
    }
    if (!isMaster && (node.info().replicatesFrom().isEmpty() || node.followsMaster())) {
      node.roleRetry.reset();
    } else if (master.isIdle() && !isOutside) {
      if (!isMaster) {
        new RoleCommands(ctx, master).detachIfExposed(node);
        correct(node, isAstray(node), EventName.FIX_SLAVE_CONFIG);
      } else if (!node.task.beingPromoted && master.nodes().stream().noneMatch(node::isAliasOf)) {
        demote(node);
      }
    }
  }

  /**
   * A former master that returns is paused and demoted early, to end the split brain. This
   * supervisor may have been partitioned itself, so a majority must confirm the configuration
   * first. A node whose copy is spared stays paused, so that the two copies do not grow apart.
   */
  private void demote(DataNode node) {
    boolean isBack = node.role.returnedInRole && node.mayBeFormerMaster();
    long downAt = node.health.lastDownAt;
    boolean isSpared =
        node.leftAlone().equals(Optional.of(LeftAlone.ONLY_COPY)) && node.feed.isEmpty();
    if (((isBack && downAt != EngineTime.NEVER) || isSpared)
        && !master.isDown()
        && isConfirmedSince(downAt)) {
      pause(node);
    }
    long usualWait = helloWait();
    boolean isStable = node.noDownFor(usualWait) && ctx.now - node.role.since > usualWait;
    // The winner of a recent election may have promoted this very node.
    boolean expectsSwitch =
        master.votes.epoch().isAfter(master.configEpoch)
            && !EngineTime.passed(ctx.now, master.votedAt, usualWait);
    boolean isDue = isStable || (isBack && isConfirmedSince(node.role.since + Timings.ROLE_SEEN));
    correct(node, isDue && !expectsSwitch, EventName.CONVERT_TO_SLAVE);
  }

  /** The time in which a peer with a newer configuration would have announced it. */
  private long helloWait() {
    return HELLOS_BEFORE_CORRECTION * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD);
  }

  private boolean isConfirmedSince(long moment) {
    return master.voters() > 1
        && master.hasMajority(o -> o.lastHelloAt > moment && master.names(o, master.node()));
  }

  /**
   * Whether a replica has named another master for a failover timeout, in which a leader may still
   * reconfigure it; sooner if there was no leader, if it is down, or if it has left this node
   * behind: with an old fence, without a role, or for an operator to decide.
   */
  private boolean isAstray(DataNode node) {
    long timeout = master.settings().failoverTimeoutMillis();
    long usualWait = master.isMovedByLine() ? Math.min(timeout, helloWait()) : timeout;
    long fencedIn = node.info().lossless().fencedIn();
    boolean isLeftOver =
        (fencedIn != 0 && fencedIn < master.configEpoch.value())
            || new GroupCopies(master).stateOf(node) == CopyState.GIVEN_UP
            || (node.isFenced()
                && node.info().wasNeverSynced()
                && isConfirmedSince(node.role.followsSince));
    long wait =
        master.isLastLeaderDown() || isLeftOver
            ? Math.min(usualWait, Timings.ROLE_SEEN)
            : usualWait;
    return node.noDownFor(wait) && ctx.now - node.role.followsSince > wait;
  }

  private void correct(DataNode node, boolean isDue, EventName event) {
    if (isDue
        && !master.protocol().onlyLeaderAssignsRoles()
        && looksSane()
        && isMyTurn(node)
        && node.link.canSend(1)
        && new RoleCommands(ctx, master).replicaOf(node, master.node())) {
      node.roleRetry.sent(ctx.now);
      new RoleCommands(ctx, master).announce(node, event);
    }
  }

  /** Staggers role corrections by supervisor id, since one REPLICAOF is enough. */
  private boolean isMyTurn(DataNode node) {
    long needed = Math.max(node.roleRetry.neededSince(ctx.now), node.info().lastLoadingAt());
    return !node.info().isLoading()
        && ctx.now >= needed + master.peersAhead() * Timings.ROLE_SEEN
        && node.roleRetry.isDue(ctx.now);
  }

  /** While the master loads, nothing shows which nodes are related to it. */
  private boolean looksSane() {
    return master.node().role.reported == Role.PRIMARY
        && !master.node().info().isLoading()
        && !master.isDown()
        && master.node().hasInfoSince(INFOS_WHILE_SANE * ctx.tuning.of(TunablePeriod.INFO_PERIOD));
  }

  /** Starts or renews the pause of a node whose writes would be discarded. */
  private void pause(DataNode node) {
    if (EngineTime.passed(
            ctx.now, node.pause.until - Timings.STALE_MASTER_PAUSE, Timings.STALE_MASTER_PAUSE / 2)
        && node.link.canSend(1)) {
      boolean isFirst = node.pause.until == EngineTime.NEVER;
      node.pause.until = ctx.now + Timings.STALE_MASTER_PAUSE;
      // Clients are disconnected only once, and only when there is another master to find.
      boolean disconnectsClients = isFirst && master.peersAhead() == 0 && node != master.node();
      node.send(new LinkRequest.PauseWrites(Timings.STALE_MASTER_PAUSE, disconnectsClients));
      if (isFirst) {
        master.events.publish(EventName.FENCE, node);
      }
    }
  }

  private void resume(DataNode node) {
    if (node.pause.until != EngineTime.NEVER && node.link.canSend(1)) {
      node.pause.until = EngineTime.NEVER;
      node.send(new LinkRequest.PauseWrites(0, false));
    }
  }
}
