package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.failover.Promotion;
import io.sentinelha.core.engine.failover.Removals;
import io.sentinelha.core.engine.failover.Repointing;
import io.sentinelha.core.engine.failover.ServerViews;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.quorum.Ballot;
import io.sentinelha.quorum.view.Member;
import java.util.Map;
import java.util.Optional;

/**
 * Processes INFO replies: detects restarts, discovers replicas, and corrects roles that contradict
 * the configuration.
 */
public final class Reports {

  private static final int HELLOS_BEFORE_MENDING = 4;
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

  private Reports() {}

  public static void take(Context ctx, WatchedPrimary primary, DataNode node, NodeInfo info) {
    detectRestart(ctx, primary, node, info);
    if (node == primary.node()) {
      takeReplicas(ctx, primary, info);
    }
    if (ctx.names.isGone(node.address)) {
      // The node answers, so its name may resolve again.
      ctx.lookUp(node.address.host(), primary.name);
    }
    node.reported(info, ctx.now);
    takeProgress(primary, node);
    info.role().ifPresent(role -> takeRole(ctx, primary, node, role));
    primary.observer.reported(node);
    if (node == primary.node()) {
      node.logOffset(ctx.tuning.of(Period.INFO_PERIOD));
      GuardKeeper.reported(ctx, primary);
    }
    if (ServerViews.isManaged(primary)
        && (primary.isDown() || ServerViews.ledBy(primary.node()).isEmpty())) {
      takeMembers(ctx, primary);
    }
    if (!ctx.tilt.isActive()) {
      act(ctx, primary, node);
    }
    if (node.blocksHellos() && !node.hello.isFree()) {
      node.link.closeAll(ctx); // The hello blocks all later commands, even FAILOVER ABORT.
    }
    DuplicateNodes.removeByRunId(ctx, primary, node);
  }

  private static void detectRestart(
      Context ctx, WatchedPrimary primary, DataNode node, NodeInfo info) {
    String known = node.info().runId();
    if (known.isEmpty() || info.runId().orElse(known).equals(known)) {
      return;
    }
    ctx.announce(Notices.node(Level.NOTICE, "+reboot", primary, node));
    node.restartedAt(primary.settings.rebootDownAfterMillis() > 0 ? ctx.now : Times.NEVER);
    if (node == primary.node()) {
      node.restartTracker.begin(node, info);
      // The replicas' INFO shows whether the master has lost data.
      primary.replicas().forEach(DataNode::wantInfo);
    } else {
      node.recovery.begin(ctx.now);
      primary.node().wantInfo();
    }
  }

  private static void takeReplicas(Context ctx, WatchedPrimary primary, NodeInfo info) {
    Map<Endpoint, Endpoint> places = DuplicateNodes.byResolvedAddress(ctx, primary);
    DuplicateNodes.removeByAddress(ctx, primary, places);
    if (info.role().equals(Optional.of(Role.PRIMARY))) {
      Removals.masterLists(ctx, primary, info.replicas());
    }
    for (Endpoint said : info.replicas()) {
      Endpoint there = places.getOrDefault(ctx.names.place(said), said);
      addReplica(ctx, primary, ctx.names.mayMean(said, there) ? there : said);
    }
  }

  /** A view change needs the members that this supervisor has never seen attached, too. */
  private static void takeMembers(Context ctx, WatchedPrimary primary) {
    for (Member member : ServerViews.members(primary)) {
      Endpoint.parse(member.address())
          .map(primary::known)
          .ifPresent(address -> addReplica(ctx, primary, address));
    }
  }

  private static void addReplica(Context ctx, WatchedPrimary primary, Endpoint address) {
    if (!primary.has(address)
        && ctx.isClear(address.host(), primary.name)
        && !Removals.excludes(ctx, primary, address)) {
      primary.addReplica(address);
      primary
          .replica(address)
          .ifPresent(added -> ctx.announce(Notices.node(Level.NOTICE, "+slave", primary, added)));
    }
  }

  /** A restarted replica has caught up when it reaches the master's offset at its return. */
  private static void takeProgress(WatchedPrimary primary, DataNode node) {
    DataNode leading = primary.node();
    if (node == leading) {
      for (DataNode replica : primary.replicas()) {
        if (replica.recovery.takeTarget(node.info().history(), node.infoAskedAt())) {
          replica.wantInfo();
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

  private static void takeRole(Context ctx, WatchedPrimary primary, DataNode node, Role role) {
    if (node == primary.node() && role == Role.PRIMARY) {
      node.confirmedAsMaster();
    }
    if (role == node.role().reported()) {
      return;
    }
    boolean returned =
        node.isDown() || !Times.passed(ctx.now, node.health().upSince(), RETURNED_MILLIS);
    node.changedRole(role, returned, ctx.now);
    Role assumed = node == primary.node() ? Role.PRIMARY : Role.REPLICA;
    String event = role == assumed ? "+role-change" : "-role-change";
    String words = " new reported role is " + role.wireName();
    ctx.announce(Notices.node(Level.VERBOSE, event, primary, node, words));
  }

  private static void act(Context ctx, WatchedPrimary primary, DataNode node) {
    if (primary.failover() instanceof AwaitingPromotion a && a.chosen() == node) {
      Promotion.reported(ctx, primary, a);
      return;
    }
    if (ServerViews.isManaged(primary) && !(primary.failover() instanceof Reconfiguring)) {
      return; // In a lossless group, LosslessMaintenance corrects the roles.
    }
    if (node == primary.node() || node.isDetached(ctx.now)) {
      StaleMasterPause.lower(ctx, primary, node);
      return;
    }
    if (node.role().reported() == Role.PRIMARY) {
      if (primary.nodes().stream().noneMatch(node::isAliasOf) && !primary.hasLostToAnother(node)) {
        StaleMasterPause.raise(ctx, primary, node);
        demote(ctx, primary, node);
      }
      return;
    }
    StaleMasterPause.lower(ctx, primary, node);
    if (primary.failover() instanceof Reconfiguring r) {
      Repointing.replicaReported(ctx, primary, r, node);
    } else {
      repoint(ctx, primary, node);
    }
  }

  /** Turns a replica that unexpectedly reports the master role back into a replica. */
  private static void demote(Context ctx, WatchedPrimary primary, DataNode node) {
    long usualWait = HELLOS_BEFORE_MENDING * ctx.tuning.of(Period.PUBLISH_PERIOD);
    long claimedFor = ctx.now - node.role().since();
    boolean stable = node.noDownFor(ctx.now, usualWait) && claimedFor > usualWait;
    boolean mayMend =
        primary.isIdle()
            && !node.task().beingPromoted()
            && looksSane(ctx, primary)
            && !expectsSwitch(ctx, primary)
            && (stable || cameBackOutdated(primary, node))
            && isMyTurn(ctx, primary, node);
    if (mayMend && node.link.canSend(1)) {
      Repointing.point(ctx, primary, node, primary.node().address);
      node.roleRetry.told(ctx.now);
      ctx.announce(Notices.node(Level.NOTICE, "+convert-to-slave", primary, node));
    }
  }

  /**
   * Whether the node came back from an outage as a master, and a majority has since confirmed the
   * current configuration. It then cannot be an unannounced promotion, so the usual wait is skipped
   * to end the split brain sooner.
   */
  private static boolean cameBackOutdated(WatchedPrimary primary, DataNode node) {
    int confirming = 1;
    long since = node.role().since() + PROMOTION_WOULD_BE_KNOWN_MILLIS;
    for (PeerState peerState : primary.peerStates()) {
      boolean fresh = peerState.heardAt != Times.NEVER && peerState.heardAt > since;
      if (fresh && peerState.configEpoch.equals(primary.configEpoch)) {
        confirming++;
      }
    }
    return node.role().returnedInRole()
        && primary.voters() > 1
        && confirming >= Ballot.majority(primary.voters());
  }

  /**
   * Reconfigures a replica that has replicated from the wrong master for a failover timeout; sooner
   * if the leader is down or an old fence was left behind.
   */
  private static void repoint(Context ctx, WatchedPrimary primary, DataNode node) {

    if (node.info().follows().isEmpty() || node.followsPrimary()) {
      node.roleRetry.over();
      return;
    }
    long usualWait = primary.settings.failoverTimeoutMillis();
    long fencedIn = node.info().fencedIn();
    boolean isLeftOver = fencedIn != 0 && fencedIn < primary.configEpoch.value();
    long wait = primary.isAbandoned() || isLeftOver ? Math.min(usualWait, TURN_MILLIS) : usualWait;
    boolean isOld = node.noDownFor(ctx.now, wait) && ctx.now - node.role().followsSince() > wait;
    if (isOld && mayMend(ctx, primary, node) && !primary.hasLostToAnother(node)) {
      Repointing.point(ctx, primary, node, primary.node().address);
      node.roleRetry.told(ctx.now);
      ctx.announce(Notices.node(Level.NOTICE, "+fix-slave-config", primary, node));
    }
  }

  private static boolean mayMend(Context ctx, WatchedPrimary primary, DataNode node) {
    return primary.isIdle()
        && looksSane(ctx, primary)
        && isMyTurn(ctx, primary, node)
        && node.link.canSend(1);
  }

  /** Staggers role corrections by supervisor id, since one REPLICAOF is enough. */
  private static boolean isMyTurn(Context ctx, WatchedPrimary primary, DataNode node) {

    long needed = node.roleRetry.neededSince(ctx.now);
    long from = Math.max(needed, node.info().lastLoadingAt()) + primary.peersAhead() * TURN_MILLIS;
    return !node.info().isLoading() && ctx.now >= from && node.roleRetry.isDue(ctx.now);
  }

  /**
   * Whether this supervisor recently voted and has not learned the result. The winner may have
   * promoted the node that seems to have the wrong role.
   */
  private static boolean expectsSwitch(Context ctx, WatchedPrimary primary) {
    long promotionTakes = HELLOS_BEFORE_MENDING * ctx.tuning.of(Period.PUBLISH_PERIOD);
    return primary.votes.epoch().isAfter(primary.configEpoch)
        && !Times.passed(ctx.now, primary.votedAt, promotionTakes);
  }

  private static boolean looksSane(Context ctx, WatchedPrimary primary) {
    DataNode node = primary.node();
    return node.role().reported() == Role.PRIMARY
        && !primary.isDown()
        && !primary.isObjectivelyDown()
        && node.hasInfoSince(ctx.now, INFOS_WHILE_SANE * ctx.tuning.of(Period.INFO_PERIOD));
  }
}
