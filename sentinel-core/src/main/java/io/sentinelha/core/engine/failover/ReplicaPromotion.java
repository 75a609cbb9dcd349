package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice.Level;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.context.EngineTime;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.failover.ServerViews.Mode;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Promising;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NoticeFactory;
import io.sentinelha.core.engine.model.SwitchoverRequest;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The leader's stages after the election: selects a replica and promotes it. {@link
 * ReplicaReconfiguration} then reconfigures the other nodes.
 */
public final class ReplicaPromotion {

  private static final String LOADING = "LOADING";
  private static final String STALE = "STALEEPOCH";

  private ReplicaPromotion() {}

  public static void run(EngineContext ctx, MonitoredMaster master, NextDeadline deadline) {
    Failover before;
    do {
      before = master.failover();
      step(ctx, master, deadline);
    } while (master.failover() != before);
  }

  private static void step(EngineContext ctx, MonitoredMaster master, NextDeadline deadline) {
    if (master.failover() instanceof Selecting selecting) {
      if (selecting.switchover().isEmpty()) {
        select(ctx, master, selecting, deadline);
      } else {
        switchOver(ctx, master, selecting);
      }
    } else if (master.failover() instanceof Promising promising) {
      PromiseRound.run(ctx, master, promising, deadline);
    } else if (master.failover() instanceof SendingPromotion sending) {
      sendWhenConnected(ctx, master, sending, deadline);
    } else if (master.failover() instanceof AwaitingPromotion awaiting) {
      await(ctx, master, awaiting, deadline);
    } else if (master.failover() instanceof Reconfiguring reconfiguring) {
      ReplicaReconfiguration.run(ctx, master, reconfiguring, deadline);
    }
  }

  private static void switchOver(EngineContext ctx, MonitoredMaster master, Selecting selecting) {
    boolean keepsMaster = MasterReelection.isReelection(master, selecting.switchover());
    if (!keepsMaster && !PlannedFailover.isComplete(ctx, master)) {
      return;
    }
    // A promise interrupts the writes of a master that is serving, even if it stays the master.
    if (keepsMaster && isServing(master) && !ProxyCoordinator.areDrained(ctx, master)) {
      return;
    }
    Optional<DataNode> target =
        keepsMaster
            ? Optional.of(master.node()).filter(node -> node.role().reported() == Role.PRIMARY)
            : Switchover.target(ctx, master);
    if (ServerViews.mode(master) != Mode.NONE && (keepsMaster || target.isPresent())) {
      askForPromises(ctx, master, selecting, target);
    } else if (keepsMaster) {
      MasterReelection.won(ctx, master, selecting);
      RedisFences.lift(ctx, master);
    } else {
      promote(ctx, master, selecting, target);
    }
  }

  private static boolean isServing(MonitoredMaster master) {
    return !master.isDown() && ServerViews.ledBy(master.node()).isPresent();
  }

  private static void askForPromises(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, Optional<DataNode> wanted) {
    long nonce = 1 + (ctx.random.nextLong() >>> 33);
    master.nodes().forEach(node -> node.asked(EngineTime.NEVER));
    master.advance(selecting.toPromising(nonce, ServerViews.members(master), wanted, ctx.now));
  }

  private static void select(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, NextDeadline deadline) {
    if (!selecting.forced() && !master.isObjectivelyDown()) {
      // The master recovered after the election.
      abort(
          ctx,
          master,
          "-failover-abort-not-elected",
          "the quorum no longer agrees that the master is down");
      return;
    }

    if (ServerViews.mode(master) != Mode.NONE) {
      askForPromises(ctx, master, selecting, Optional.empty());
    } else {
      RedisPromotion.select(ctx, master, selecting, deadline);
    }
  }

  static void abortAsUnsafe(EngineContext ctx, MonitoredMaster master, String why) {
    abort(ctx, master, "-failover-abort-unsafe", why);
    master.candidacy.lackedReplica(ctx.now);
  }

  static void warnUnsafe(EngineContext ctx, DataNode chosen, int answered, int needed) {
    chosen.master.observer.assessed(
        "acknowledged writes may be lost: forced by an operator (+failover-unsafe)");
    String figures = " cut-off " + answered + "/" + needed;
    ctx.announce(
        NoticeFactory.node(Level.WARNING, "+failover-unsafe", chosen.master, chosen, figures));
  }

  static void promote(
      EngineContext ctx, MonitoredMaster master, Selecting selecting, Optional<DataNode> best) {
    if (best.isEmpty()) {
      abortWithoutReplica(ctx, master, selecting.forced());
      return;
    }
    announceChoice(ctx, master, best.get());
    master.advance(selecting.toSendingPromotion(best.get(), ctx.now));
  }

  /** Makes the winner of a view change the master; it may be the master already. */
  static void promote(EngineContext ctx, Promising stage, DataNode chosen, Optional<View> view) {
    MonitoredMaster master = chosen.master;
    Optional<LinkRequest.Lead> lead = view.map(v -> new LinkRequest.Lead(v, chosen.info().runId()));
    if (chosen != master.node()) {
      announceChoice(ctx, master, chosen);
      ctx.announce(
          NoticeFactory.node(Level.NOTICE, "+failover-state-wait-promotion", master, chosen));
    }
    master.advance(stage.toAwaitingPromotion(chosen, lead, ctx.now));
    sendPromotion(ctx, master, chosen, false);
  }

  private static void announceChoice(EngineContext ctx, MonitoredMaster master, DataNode chosen) {
    chosen.beingPromoted(true);
    master.observer.selected(chosen);
    ctx.announce(NoticeFactory.node(Level.WARNING, "+selected-slave", master, chosen));
    ctx.announce(
        NoticeFactory.node(Level.NOTICE, "+failover-state-send-slaveof-noone", master, chosen));
  }

  /** Whether a leader could promote a replica or restore the master now. */
  static boolean isPossible(EngineContext ctx, MonitoredMaster master) {
    if (ServerViews.mode(master) != Mode.NONE) {
      return ServerViews.hasQuorum(master)
          && (SelectionContextFactory.bestReplica(ctx, master).isPresent()
              || DemotedMaster.runsAsReplica(ctx, master));
    }
    return RedisPromotion.isPossible(ctx, master);
  }

  /**
   * Aborts for lack of an eligible replica. A running master that was made a replica gets its role
   * back, since the group would otherwise have no master.
   */
  private static void abortWithoutReplica(
      EngineContext ctx, MonitoredMaster master, boolean isForced) {
    String why = "no replica is eligible for promotion";
    boolean runsAsReplica = DemotedMaster.runsAsReplica(ctx, master);
    if (DemotedMaster.canBeRestored(ctx, master) || (isForced && runsAsReplica)) {
      restore(ctx, master, why + "; the demoted master is promoted again");
    } else if (runsAsReplica && DemotedMaster.replicatesFromOutside(master)) {
      Endpoint other = ctx.announced(master.node().info().replicatesFrom().orElseThrow());
      abort(ctx, master, "-failover-abort-no-good-slave", why + "; it is a replica of " + other);
      ctx.announce(
          NoticeFactory.master(
              Level.WARNING, "+monitors-slave", master, " of " + NoticeFactory.hostAndPort(other)));
    } else {
      abort(ctx, master, "-failover-abort-no-good-slave", why);
    }
    master.candidacy.lackedReplica(ctx.now);
  }

  static void restore(EngineContext ctx, MonitoredMaster master, String why) {
    abort(ctx, master, "-failover-abort-no-good-slave", why);
    ctx.announce(NoticeFactory.master(Level.WARNING, "+restore-master", master));
    sendPromotion(ctx, master, master.node(), false);
  }

  private static void sendWhenConnected(
      EngineContext ctx, MonitoredMaster master, SendingPromotion sending, NextDeadline deadline) {
    DataNode chosen = sending.chosen();
    if (chosen.link.canSend(1)) {
      sendPromotion(ctx, master, chosen, false);
      ctx.announce(
          NoticeFactory.node(Level.NOTICE, "+failover-state-wait-promotion", master, chosen));
      master.advance(sending.toAwaitingPromotion(ctx.now));
    } else if (isLost(ctx, master, chosen, sending.since(), deadline)) {
      abort(
          ctx,
          master,
          "-failover-abort-slave-timeout",
          "the chosen replica could not be promoted: no connection to it");
    }
  }

  /** Sends the promotion command, followed by INFO to confirm it. */
  static void sendPromotion(
      EngineContext ctx, MonitoredMaster master, DataNode chosen, boolean withoutTransaction) {
    PrimarySettings settings = master.settings;
    Optional<LinkRequest.Lead> lead =
        master.failover() instanceof AwaitingPromotion a ? a.lead() : Optional.empty();
    // A master that only starts a new term keeps its clients.
    if (lead.isEmpty() || chosen != master.node() || chosen.role().reported() != Role.PRIMARY) {
      OptionalLong epoch = lead.stream().mapToLong(l -> l.view().term().epoch()).findAny();
      master.observer.promotionSent(chosen);
      chosen.link.send(
          ctx,
          new LinkRequest.ChangeRole(
              Optional.empty(),
              settings.enforcedGuard(),
              withoutTransaction,
              epoch,
              RoleCommands.abortsFailover(ctx, chosen)),
          settings.renamedCommands());
    }
    lead.ifPresent(request -> chosen.link.send(ctx, request, settings.renamedCommands()));
    chosen.requestInfo(ctx, settings);
  }

  /**
   * Retries a rejected role change without the transaction, which one forbidden command may have
   * aborted. A node that is loading or has a later epoch would reject that too.
   */
  public static void refused(
      EngineContext ctx, MonitoredMaster master, DataNode node, String error) {
    boolean again = !error.startsWith(LOADING) && !error.startsWith(STALE);
    if (master.failover() instanceof AwaitingPromotion a && a.chosen() == node && !a.plain()) {
      master.observer.promotionRefused(node, error);
      if (!again) {
        return;
      }
      sendPromotion(ctx, master, node, true);
      master.advance(a.retriedPlain());
      return;
    }
    if (master.failover() instanceof AwaitingPromotion a
        && a.chosen() == node
        && (error.startsWith("ERR") || error.startsWith("NOPERM"))) {
      tryAnother(ctx, master, node);
      return;
    }
    if (again) {
      RoleCommands.repeatPlain(ctx, node);
    }
    node.pointedAt(Optional.empty());
  }

  /** A server refused to lead. If it is still a replica, the role change is being retried. */
  static void leadRefused(EngineContext ctx, DataNode node, String error) {
    if (node.master.failover() instanceof AwaitingPromotion a
        && a.chosen() == node
        && a.lead().isPresent()
        && error.startsWith(STALE)) {
      abort(
          ctx,
          node.master,
          "-failover-abort-slave-timeout",
          "the chosen server refused to lead: " + error);
    }
  }

  /** The replica rejected both forms of the command, so abort at once if another is eligible. */
  private static void tryAnother(EngineContext ctx, MonitoredMaster master, DataNode refusing) {
    refusing.refusedPromotion();
    if (SelectionContextFactory.bestReplica(ctx, master)
        .filter(next -> !next.task().refusedPromotion())
        .isPresent()) {
      abort(
          ctx,
          master,
          "-failover-abort-slave-timeout",
          "the chosen replica refuses to be promoted");
      master.scheduleEvaluation();
    }
  }

  private static void await(
      EngineContext ctx,
      MonitoredMaster master,
      AwaitingPromotion awaiting,
      NextDeadline deadline) {
    if (isLost(ctx, master, awaiting.chosen(), awaiting.since(), deadline)) {
      if (ServerViews.mode(master) != Mode.NONE) {
        master.candidacy.timedOut();
      } else if (awaiting.switchover().isPresent() && awaiting.chosen().link.canSend(1)) {
        RoleCommands.replicaOf(ctx, awaiting.chosen(), master.node());
      }
      abort(
          ctx,
          master,
          "-failover-abort-slave-timeout",
          awaiting.chosen().isDown()
              ? "the chosen replica went down"
              : "the chosen replica did not become a master in time");
    }
  }

  /** Whether the chosen replica went down or has timed out. */
  private static boolean isLost(
      EngineContext ctx,
      MonitoredMaster master,
      DataNode chosen,
      long since,
      NextDeadline deadline) {
    long timeout = LeaderElection.leaderTimeout(master);
    long most =
        master.failover().switchover().map(s -> Math.min(timeout, s.millis())).orElse(timeout);
    boolean tooLong = deadline.due(ctx.now, since + most + 1);
    return (chosen.isDown() && chosen.link.isSilent()) || tooLong;
  }

  static void abort(EngineContext ctx, MonitoredMaster master, String event, String why) {
    ctx.announce(NoticeFactory.master(Level.WARNING, event, master));
    master.nodes().forEach(node -> node.beingPromoted(false));
    Optional<SwitchoverRequest> switchover = master.abortFailover();
    master.observer.aborted(why);
    master.candidacy.failed(ctx, master.settings.failoverTimeoutMillis());
    Switchover.failed(ctx, master, switchover, why);
  }

  /** Aborts a switchover whose pause has expired, and undoes the promotion. */
  static void undo(EngineContext ctx, MonitoredMaster master) {
    if (master.failover() instanceof AwaitingPromotion a && a.chosen().link.canSend(1)) {
      RoleCommands.replicaOf(ctx, a.chosen(), master.node());
    }
    abort(
        ctx,
        master,
        "-failover-abort-master-timeout",
        "the pause of writes expired before the promotion was confirmed");
  }

  /** Advances a failover in progress by a node's INFO. */
  public static void infoReceived(EngineContext ctx, DataNode node) {
    MonitoredMaster master = node.master;
    if (master.failover() instanceof AwaitingPromotion awaiting && awaiting.chosen() == node) {
      confirm(ctx, master, awaiting);
    } else if (master.failover() instanceof Reconfiguring stage
        && node != master.node()
        && node.role().reported() == Role.REPLICA) {
      ReplicaReconfiguration.replicaReported(ctx, master, stage, node);
    }
  }

  /** The chosen server has sent INFO. Once it confirms the promotion, the failover cannot abort. */
  private static void confirm(
      EngineContext ctx, MonitoredMaster master, AwaitingPromotion awaiting) {
    DataNode promoted = awaiting.chosen();
    Optional<Term> led = promoted.info().report().filter(Report::leading).map(Report::promised);
    boolean hasTakenOver =
        awaiting.lead().isPresent()
            ? led.equals(awaiting.lead().map(lead -> lead.view().term()))
            : promoted.role().reported() == Role.PRIMARY && !promoted.isInfoPending();
    if (!hasTakenOver) {
      return;
    }
    if (promoted == master.node()) {
      MasterReelection.won(ctx, master, awaiting);
      for (DataNode replica : master.replicas()) {
        if (replica.info().fencedIn() == awaiting.epoch().value() && !replica.followsMaster()) {
          RoleCommands.replicaOf(ctx, replica, promoted);
        } else {
          RoleCommands.resume(ctx, replica, promoted);
        }
      }
      return;
    }
    if (PlannedFailover.hasPauseExpired(ctx, master)) {
      undo(ctx, master);
      return;
    }
    master.configEpoch = awaiting.epoch();
    long version = master.scheduleSave();
    master.advance(awaiting.toReconfiguring(version, ctx.now));
    ctx.announce(NoticeFactory.node(Level.WARNING, "+promoted-slave", master, promoted));
    NoticeFactory.reconfiguration(ctx, master, true, master.node().address, promoted.address)
        .ifPresent(script -> ctx.durability.whenSaved(version, List.of(script)));
    master.observer.promoted(promoted);
    if (ctx.crashAfterPromotion) {
      ctx.emit(Effect.Exit.SIMULATED_CRASH);
      return;
    }
    ctx.announce(NoticeFactory.master(Level.WARNING, "+failover-state-reconf-slaves", master));
  }
}
