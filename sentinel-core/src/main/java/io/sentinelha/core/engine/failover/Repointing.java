package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.NodeTask.Reconfiguration;
import io.sentinelha.core.engine.model.Notices;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Optional;
import java.util.OptionalLong;

/** The last stage of a failover: makes the other nodes replicas of the new master. */
public final class Repointing {

  /** How long the peers get to learn of the new master before the former one drops its clients. */
  private static final long NEWS_MILLIS = 150;

  /** A redis-sentinel does not confirm the new master, but needs no longer than this. */
  private static final long PLAIN_NEWS_MILLIS = 40;

  private Repointing() {}

  static void run(Context ctx, WatchedPrimary primary, Reconfiguring stage, NextDeadline deadline) {
    if (!ctx.durability.isSafe(stage.moved())) {
      return; // Evaluated again after the save.
    }
    boolean timeIsUp =
        deadline.due(ctx.now, stage.since() + primary.settings.failoverTimeoutMillis() + 1);
    boolean isManaged = ServerViews.isManaged(primary);
    if (isManaged && (stage.promoted().isDown() || ServerViews.ledBy(stage.promoted()).isEmpty())) {
      primary.observer.saved();
      ctx.announce(Notices.primary(Level.WARNING, "+failover-end", primary));
      finish(ctx, primary, stage); // The next view change needs this supervisor's vote.
      primary.touch();
      return;
    }
    if (stage.promoted().isDown() && !timeIsUp) {
      return; // No node can sync from it now. If it stays down, the next failover replaces it.
    }
    if (stage.promoted().role().reported() == Role.REPLICA) {
      undone(ctx, primary, stage);
      return;
    }
    if (!stage.formerDemoted()) {
      if (isWorthTellingFirst(ctx, primary, stage, deadline)
          || (!timeIsUp && !isManaged && Standby.mayHaveUndone(ctx, primary, stage))) {
        return;
      }
      primary.observer.saved();
      demoteFormer(ctx, primary, stage);
      return; // The stage has changed, so it is evaluated again.
    }
    expire(ctx, primary, deadline);
    if (hasLostWrites(primary, stage)) {
      primary.touch(); // The new master needs a failover of its own.
    } else if (timeIsUp) {
      primary.observer.timeIsUp();
      pointTheRest(ctx, primary, stage);
      ctx.announce(Notices.primary(Level.WARNING, "+failover-end-for-timeout", primary));
    } else {
      pointMore(ctx, primary, stage);
      if (!isComplete(ctx, primary, stage)) {
        return;
      }
    }
    ctx.announce(Notices.primary(Level.WARNING, "+failover-end", primary));
    finish(ctx, primary, stage);
  }

  /**
   * Whether the new master restarted with less data than a replica has. That replica refuses to
   * sync, and another REPLICAOF would erase its data.
   */
  private static boolean hasLostWrites(WatchedPrimary primary, Reconfiguring stage) {
    return primary.replicas().stream()
        .anyMatch(
            r ->
                r.info().keepsMore()
                    && r.info().follows().equals(Optional.of(stage.promoted().address)));
  }

  /**
   * A paused former master is demoted only after all supervisors know the new one. Its clients are
   * disconnected just once, so one that was sent back to it would stay there.
   */
  private static boolean isWorthTellingFirst(
      Context ctx, WatchedPrimary primary, Reconfiguring stage, NextDeadline deadline) {
    return primary.drain() instanceof WriteDrain.Promoting
        && !primary.peerStates().stream().allMatch(o -> hasHeard(ctx, o, stage, deadline))
        && !deadline.due(ctx.now, stage.since() + NEWS_MILLIS);
  }

  private static boolean hasHeard(
      Context ctx, PeerState peerState, Reconfiguring stage, NextDeadline deadline) {
    return peerState.isDown()
        || (peerState.peer.isOurKind
            ? !stage.epoch().isAfter(peerState.configEpoch)
            : deadline.due(ctx.now, stage.since() + PLAIN_NEWS_MILLIS));
  }

  /**
   * A supervisor that missed the promotion has made the new master a replica again. The failover
   * ends without reconfiguring any node, which could create a replication cycle, and failure
   * detection takes over. If the node's new master is down, its data is intact and it is promoted
   * again at once.
   */
  private static void undone(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    DataNode promoted = stage.promoted();
    boolean restorable =
        DemotedPrimary.followsNobody(primary, promoted) && promoted.link.canSend(1);
    primary.observer.saved();
    ctx.announce(Notices.primary(Level.WARNING, "+failover-end-undone", primary));
    finish(ctx, primary, stage);
    if (restorable) {
      ctx.announce(Notices.primary(Level.WARNING, "+restore-master", primary));
      Promotion.sendPromotion(ctx, primary, promoted, false);
    }
  }

  /**
   * Demotes the former master first, because every write that it still accepts is lost. If it
   * hangs, it reads the command from its socket when it resumes.
   */
  private static void demoteFormer(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    DataNode former = primary.node();
    if (former.link.canSend(1)) {
      point(ctx, primary, former, stage.promoted().address);
      primary.observer.noteNode(What.FORMER_TOLD, former);
      Endpoint from = ctx.spoken(former.address);
      String subject = "slave " + from + " " + Notices.words(from);
      String at = " @ " + primary.name + " " + Notices.words(ctx.spoken(stage.promoted().address));
      ctx.announce(new Notice(Level.NOTICE, "+convert-to-slave", subject + at));
    }
    primary.advance(stage.withFormerDemoted());
  }

  /** A replica that makes no progress counts as done, so that the others can proceed. */
  private static void expire(Context ctx, WatchedPrimary primary, NextDeadline deadline) {
    long timeout = ctx.tuning.of(Period.SLAVE_RECONF_TIMEOUT);
    for (DataNode replica : primary.replicas()) {
      if (replica.task().reconfiguration() == Reconfiguration.SENT
          && deadline.due(ctx.now, replica.task().since() + timeout + 1)) {
        ctx.announce(Notices.node(Level.NOTICE, "-slave-reconf-sent-timeout", primary, replica));
        primary.observer.noteNode(What.REPLICA_TIMED_OUT, replica);
        replica.reconfigure(Reconfiguration.DONE, ctx.now);
      }
    }
  }

  private static void pointMore(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    // After a switchover none needs a full sync, and in a lossless group writes wait for them.
    boolean allAtOnce = stage.switchover().isPresent() || ServerViews.isManaged(primary);
    long underWay =
        allAtOnce
            ? Long.MIN_VALUE
            : primary.replicas().stream()
                .filter(r -> r.task().reconfiguration().isUnderWay())
                .count();
    for (DataNode replica : primary.replicas()) {
      boolean open =
          replica != stage.promoted()
              && !replica.isAliasOf(stage.promoted())
              && !replica.isDetached(ctx.now)
              && replica.task().reconfiguration() == Reconfiguration.NONE;
      if (underWay < primary.settings.parallelSyncs() && open && replica.link.canSend(1)) {
        point(ctx, primary, replica, stage.promoted().address);
        replica.reconfigure(Reconfiguration.SENT, ctx.now);
        ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-sent", primary, replica));
        primary.observer.noteNode(What.REPLICA_TOLD, replica);
        underWay++;
      }
    }
  }

  private static void pointTheRest(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    for (DataNode replica : primary.replicas()) {
      boolean untold =
          replica != stage.promoted()
              && (replica.task().reconfiguration() == Reconfiguration.NONE
                  || replica.task().reconfiguration() == Reconfiguration.IN_PROGRESS);
      if (untold && !replica.isDetached(ctx.now) && replica.link.canSend(1)) {
        point(ctx, primary, replica, stage.promoted().address);
        ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-sent-be", primary, replica));
        primary.observer.noteNode(What.REPLICA_TOLD, replica);
      }
    }
  }

  /** Sends REPLICAOF; the node's next INFO shows the result. */
  public static void point(Context ctx, WatchedPrimary primary, DataNode node, Endpoint at) {
    node.pointedAt(Optional.of(at));
    sendPointer(ctx, primary, node, at, false);
  }

  static void sendPointer(
      Context ctx, WatchedPrimary primary, DataNode node, Endpoint at, boolean plain) {
    if (ctx.names.place(at).equals(ctx.names.place(node.address))
        || primary.nodes().stream().anyMatch(to -> to.address.equals(at) && to.isAliasOf(node))) {
      return; // Two addresses of one node: it would replicate from itself.
    }
    if (node != primary.node() && primary.hasLostToAnother(node)) {
      return;
    }
    OptionalLong epoch =
        ServerViews.mode(primary) == ServerViews.Mode.NONE
            ? OptionalLong.empty()
            : OptionalLong.of(epochOf(primary, at));
    node.link.send(
        ctx,
        new Request.ChangeRole(
            Optional.of(ctx.spoken(at)), Guard.OFF, plain, epoch, abortsFailover(ctx, node)),
        primary.settings.renamedCommands());
    if (epoch.isPresent()) {
      resume(ctx, node, at);
    }
    if (node.role().reported() == Role.PRIMARY) {
      node.askInfoNow(ctx, primary.settings); // Read its last offset before the sync replaces it.
    } else {
      node.wantInfo();
    }
  }

  /** Whether a role change must begin with FAILOVER ABORT, which is then announced. */
  static boolean abortsFailover(Context ctx, DataNode node) {
    if (node.info().isFailingOver()) {
      ctx.announce(Notices.node(Level.WARNING, "+abort-pending-failover", node.primary, node));
    }
    return node.info().isFailingOver();
  }

  /** Makes a replica that already has this master connect now; REPLICAOF would do nothing. */
  static void resume(Context ctx, DataNode node, Endpoint master) {
    if (node.role().reported() == Role.REPLICA
        && node.info().follows().equals(Optional.of(master))
        && node.link.canSend(1)) {
      Request resume = new Request.FenceReplica(epochOf(node.primary, master), false);
      node.link.send(ctx, resume, node.primary.settings.renamedCommands());
      node.wantInfo();
    }
  }

  /** Servers refuse a command whose epoch is lower than one that they have promised. */
  private static long epochOf(WatchedPrimary primary, Endpoint master) {
    DataNode node = primary.replica(master).orElse(primary.node());
    return Math.max(primary.configEpoch.value(), ServerViews.promised(node).epoch());
  }

  private static boolean isComplete(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    return primary.replicas().stream()
        .filter(r -> r != stage.promoted() && !r.isDown() && !r.isAliasOf(stage.promoted()))
        .allMatch(r -> r.task().reconfiguration() == Reconfiguration.DONE || r.isDetached(ctx.now));
  }

  private static void finish(Context ctx, WatchedPrimary primary, Reconfiguring stage) {
    Endpoint from = primary.node().address;
    Endpoint to = stage.promoted().address;
    ctx.announce(Notices.switched(primary, from, to));
    primary.observer.switched(to);
    Switchover.ended(ctx, stage);
    primary.advance(stage.finish());
    primary.moveTo(to);
    primary.node().confirmedAsMaster(); // It reported the role when it was promoted.
  }

  /** Advances a replica's reconfiguration by its latest INFO. */
  public static void replicaReported(
      Context ctx, WatchedPrimary primary, Reconfiguring stage, DataNode replica) {
    if (replica.task().reconfiguration() == Reconfiguration.SENT
        && replica.info().follows().equals(Optional.of(stage.promoted().address))) {
      replica.reconfigure(Reconfiguration.IN_PROGRESS, ctx.now);
      ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-inprog", primary, replica));
      primary.observer.noteNode(What.REPLICA_FOLLOWS, replica);
    }
    if (replica.task().reconfiguration() == Reconfiguration.IN_PROGRESS
        && replica.info().replicationUp()) {
      replica.reconfigure(Reconfiguration.DONE, ctx.now);
      ctx.announce(Notices.node(Level.NOTICE, "+slave-reconf-done", primary, replica));
      primary.observer.noteNode(What.REPLICA_LINKED, replica);
    }
  }
}
