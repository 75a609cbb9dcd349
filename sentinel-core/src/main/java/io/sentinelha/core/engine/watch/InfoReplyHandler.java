package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.failover.RedisFences;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.ReplicaReconfiguration;
import io.sentinelha.core.engine.failover.ServerViews;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NoticeFactory;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.view.Member;
import java.util.Map;
import java.util.Optional;

/**
 * Processes INFO replies: detects restarts, discovers replicas, and corrects roles that contradict
 * the configuration.
 */
public final class InfoReplyHandler {

  private static final int HELLOS_BEFORE_CORRECTION = 4;
  private static final int INFOS_WHILE_SANE = 2;

  /** An INFO this soon after an outage shows the role in which the node came back. */
  private static final long RETURNED_MILLIS = 1_000;

  /**
   * A leader polls the chosen replica at least once a second and announces a promotion at once, so
   * a hello this long after a role change would reflect it.
   */
  private static final long PROMOTION_WOULD_BE_KNOWN_MILLIS = 1_500;

  /** The stagger between supervisors: by then all have seen the effect of a correction. */
  private static final long TURN_MILLIS = 1_500;

  private InfoReplyHandler() {}

  public static void process(
      EngineContext ctx, MonitoredMaster master, DataNode node, NodeInfo info) {
    detectRestart(ctx, master, node, info);
    if (node == master.node()) {
      discoverReplicas(ctx, master, info);
    }
    if (ctx.names.isUnresolvable(node.address)) {
      // The node answers, so its name may resolve again.
      ctx.lookUp(node.address.host(), master.name);
    }
    node.applyInfo(info, ctx.now);
    trackRecovery(master, node);
    info.role().ifPresent(role -> updateRole(ctx, master, node, role));
    master.observer.infoReceived(node);
    if (node == master.node()) {
      node.logOffset(ctx.tuning.of(TunablePeriod.INFO_PERIOD));
      GuardEnforcer.infoReceived(ctx, master);
    }
    if (ServerViews.isManaged(master)
        && (master.isDown() || ServerViews.ledBy(master.node()).isEmpty())) {
      discoverMembers(ctx, master);
    }
    if (!ctx.tilt.isActive()) {
      correctRole(ctx, master, node);
    }
    if (node.blocksHellos() && !node.hello.isIdle()) {
      node.link.closeAll(ctx); // The hello blocks all later commands, even FAILOVER ABORT.
    }
    DuplicateNodes.removeByRunId(ctx, master, node);
  }

  private static void detectRestart(
      EngineContext ctx, MonitoredMaster master, DataNode node, NodeInfo info) {
    String known = node.info().runId();
    if (known.isEmpty() || info.runId().orElse(known).equals(known)) {
      return;
    }
    ctx.announce(NoticeFactory.node(Level.NOTICE, "+reboot", master, node));
    node.restartedAt(master.settings.rebootDownAfterMillis() > 0 ? ctx.now : EngineTime.NEVER);
    if (node == master.node()) {
      node.restartTracker.begin(node, info);
      // The replicas' INFO shows whether the master has lost data.
      master.replicas().forEach(DataNode::scheduleInfo);
    } else {
      node.recovery.begin(ctx.now);
      master.node().scheduleInfo();
    }
  }

  private static void discoverReplicas(EngineContext ctx, MonitoredMaster master, NodeInfo info) {
    Map<Endpoint, Endpoint> places = DuplicateNodes.byResolvedAddress(ctx, master);
    DuplicateNodes.removeByAddress(ctx, master, places);
    if (info.role().equals(Optional.of(Role.PRIMARY))) {
      RemovalTracker.masterLists(ctx, master, info.replicas());
    }
    for (Endpoint listed : info.replicas()) {
      Endpoint there = places.getOrDefault(ctx.names.resolve(listed), listed);
      addReplica(ctx, master, ctx.names.mayReferTo(listed, there) ? there : listed);
    }
  }

  /** A view change needs the members that this supervisor has never seen attached, too. */
  private static void discoverMembers(EngineContext ctx, MonitoredMaster master) {
    for (Member member : ServerViews.members(master)) {
      Endpoint.parse(member.address())
          .map(master::canonicalAddress)
          .ifPresent(address -> addReplica(ctx, master, address));
    }
  }

  private static void addReplica(EngineContext ctx, MonitoredMaster master, Endpoint address) {
    if (!master.has(address)
        && ctx.resolveIfNeeded(address.host(), master.name)
        && !RemovalTracker.excludes(ctx, master, address)) {
      master.addReplica(address);
      master
          .replica(address)
          .ifPresent(
              added -> ctx.announce(NoticeFactory.node(Level.NOTICE, "+slave", master, added)));
    }
  }

  /** A restarted replica has caught up when it reaches the master's offset at its return. */
  private static void trackRecovery(MonitoredMaster master, DataNode node) {
    DataNode leading = master.node();
    if (node == leading) {
      for (DataNode replica : master.replicas()) {
        if (replica.recovery.setTarget(node.info().history(), node.infoRequestedAt())) {
          replica.scheduleInfo();
        }
      }
    } else if (isSameStream(leading, node)) {
      node.recovery.replicaReported(node.info().offset());
    }
  }

  private static boolean isSameStream(DataNode leading, DataNode node) {
    return node.info().replicationUp()
        && leading
            .info()
            .history()
            .flatMap(l -> node.info().history().map(h -> h.id().equals(l.id())))
            .orElse(false);
  }

  private static void updateRole(
      EngineContext ctx, MonitoredMaster master, DataNode node, Role role) {
    if (node == master.node() && role == Role.PRIMARY) {
      node.confirmedAsMaster();
    }
    if (role == node.role().reported()) {
      return;
    }
    boolean returned =
        node.isDown()
            || !node.noDownFor(ctx.now, RETURNED_MILLIS)
            || !EngineTime.passed(ctx.now, node.health().upSince(), RETURNED_MILLIS);
    node.changedRole(role, returned, ctx.now);
    Role assumed = node == master.node() ? Role.PRIMARY : Role.REPLICA;
    String event = role == assumed ? "+role-change" : "-role-change";
    String details = " new reported role is " + role.wireName();
    ctx.announce(NoticeFactory.node(Level.VERBOSE, event, master, node, details));
  }

  private static void correctRole(EngineContext ctx, MonitoredMaster master, DataNode node) {
    if (master.failover() instanceof AwaitingPromotion a && a.chosen() == node) {
      ReplicaPromotion.infoReceived(ctx, master, a);
      return;
    }
    if (ServerViews.isManaged(master) && !(master.failover() instanceof Reconfiguring)) {
      return; // In a lossless group, LosslessMaintenance corrects the roles.
    }
    if (node == master.node() || node.isDetached(ctx.now)) {
      StaleMasterPause.resume(ctx, master, node);
      return;
    }
    if (node.role().reported() == Role.PRIMARY) {
      if (master.nodes().stream().noneMatch(node::isAliasOf) && !master.isAddressReassigned(node)) {
        StaleMasterPause.pause(ctx, master, node);
        demote(ctx, master, node);
      }
      return;
    }
    StaleMasterPause.resume(ctx, master, node);
    if (master.failover() instanceof Reconfiguring r) {
      ReplicaReconfiguration.replicaReported(ctx, master, r, node);
    } else {
      repoint(ctx, master, node);
    }
  }

  /** Turns a replica that unexpectedly reports the master role back into a replica. */
  private static void demote(EngineContext ctx, MonitoredMaster master, DataNode node) {
    long usualWait = HELLOS_BEFORE_CORRECTION * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD);
    long claimedFor = ctx.now - node.role().since();
    boolean stable = node.noDownFor(ctx.now, usualWait) && claimedFor > usualWait;
    boolean mayCorrect =
        master.isIdle()
            && !node.task().beingPromoted()
            && looksSane(ctx, master)
            && !expectsSwitch(ctx, master)
            && (stable || cameBackOutdated(master, node))
            && isMyTurn(ctx, master, node);
    if (mayCorrect && node.link.canSend(1)) {
      ReplicaReconfiguration.replicaOf(ctx, master, node, master.node().address);
      node.roleRetry.sent(ctx.now);
      ctx.announce(NoticeFactory.node(Level.NOTICE, "+convert-to-slave", master, node));
    }
  }

  /**
   * Whether the node came back from an outage as a master, and a majority has since confirmed the
   * current configuration. It then cannot be an unannounced promotion, so the usual wait is skipped
   * to end the split brain sooner.
   */
  private static boolean cameBackOutdated(MonitoredMaster master, DataNode node) {
    int confirming = 1;
    long since = node.role().since() + PROMOTION_WOULD_BE_KNOWN_MILLIS;
    for (PeerState peerState : master.peerStates()) {
      boolean fresh = peerState.lastHelloAt != EngineTime.NEVER && peerState.lastHelloAt > since;
      if (fresh && peerState.configEpoch.equals(master.configEpoch)) {
        confirming++;
      }
    }
    return node.role().returnedInRole()
        && master.voters() > 1
        && confirming >= Ballot.majority(master.voters());
  }

  /**
   * Reconfigures a replica that has replicated from the wrong master for a failover timeout; sooner
   * if the leader is down or an old fence was left behind.
   */
  private static void repoint(EngineContext ctx, MonitoredMaster master, DataNode node) {

    if (node.info().replicatesFrom().isEmpty() || node.followsMaster() || RedisFences.holds(node)) {
      node.roleRetry.reset();
      return;
    }
    long usualWait = master.settings.failoverTimeoutMillis();
    long fencedIn = node.info().fencedIn();
    boolean isLeftOver = fencedIn != 0 && fencedIn < master.configEpoch.value();
    long wait =
        master.isLastLeaderDown() || isLeftOver ? Math.min(usualWait, TURN_MILLIS) : usualWait;
    boolean isOld = node.noDownFor(ctx.now, wait) && ctx.now - node.role().followsSince() > wait;
    if (isOld && mayCorrect(ctx, master, node) && !master.isAddressReassigned(node)) {
      ReplicaReconfiguration.replicaOf(ctx, master, node, master.node().address);
      node.roleRetry.sent(ctx.now);
      ctx.announce(NoticeFactory.node(Level.NOTICE, "+fix-slave-config", master, node));
    }
  }

  private static boolean mayCorrect(EngineContext ctx, MonitoredMaster master, DataNode node) {
    return master.isIdle()
        && looksSane(ctx, master)
        && isMyTurn(ctx, master, node)
        && node.link.canSend(1);
  }

  /** Staggers role corrections by supervisor id, since one REPLICAOF is enough. */
  private static boolean isMyTurn(EngineContext ctx, MonitoredMaster master, DataNode node) {

    long needed = node.roleRetry.neededSince(ctx.now);
    long from = Math.max(needed, node.info().lastLoadingAt()) + master.peersAhead() * TURN_MILLIS;
    return !node.info().isLoading() && ctx.now >= from && node.roleRetry.isDue(ctx.now);
  }

  /**
   * Whether this supervisor recently voted and has not learned the result. The winner may have
   * promoted the node that seems to have the wrong role.
   */
  private static boolean expectsSwitch(EngineContext ctx, MonitoredMaster master) {
    long promotionTakes = HELLOS_BEFORE_CORRECTION * ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD);
    return master.votes.epoch().isAfter(master.configEpoch)
        && !EngineTime.passed(ctx.now, master.votedAt, promotionTakes);
  }

  private static boolean looksSane(EngineContext ctx, MonitoredMaster master) {
    DataNode node = master.node();
    return node.role().reported() == Role.PRIMARY
        && !master.isDown()
        && !master.isObjectivelyDown()
        && node.hasInfoSince(ctx.now, INFOS_WHILE_SANE * ctx.tuning.of(TunablePeriod.INFO_PERIOD));
  }
}
