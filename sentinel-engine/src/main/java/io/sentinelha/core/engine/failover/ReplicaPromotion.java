package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.AwaitingPromotion;
import io.sentinelha.core.engine.model.Failover.Committing;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import java.util.List;
import java.util.Optional;

/** The leader's stage after the choice: promotes the replica, and waits until it confirms that. */
public record ReplicaPromotion(EngineContext ctx, MonitoredMaster master) {

  private static final String LOADING = "LOADING";

  /** How a server refuses a command of an earlier epoch than it has promised. */
  public static final String STALE = "STALEEPOCH";

  public void warnUnsafe(DataNode chosen, int answered, int needed) {
    master.observer.assessed(
        "acknowledged writes may be lost: forced by an operator (+failover-unsafe)");
    String figures = " cut-off " + answered + "/" + needed;
    master.events.publish(EventName.FAILOVER_UNSAFE, chosen, figures);
  }

  public void begin(Selecting selecting, DataNode chosen) {
    announceChoice(chosen);
    master.advance(selecting.toSendingPromotion(chosen, ctx.now));
  }

  public void announceChoice(DataNode chosen) {
    new PreferredSwitchover(ctx, master).chosen(chosen);
    chosen.task.provesLoss = master.topology.provesLoss(chosen);
    chosen.beingPromoted(true);
    master.observer.selected(chosen);
    master.events.publish(EventName.SELECTED_SLAVE, chosen);
    master.events.publish(EventName.STATE_SEND_SLAVEOF_NOONE, chosen);
  }

  /**
   * Aborts for lack of an eligible replica. A running master that was made a replica gets its role
   * back, since the group would otherwise have no master.
   */
  public void abortWithoutReplica(Selecting stage) {
    String why = "no replica is eligible for promotion";
    DemotedMaster demoted = new DemotedMaster(ctx, master);
    if (stage.acceptsLoss() ? demoted.canBeForced() : demoted.canBeRestored()) {
      restore(why + "; the demoted master is promoted again");
    } else if (demoted.runsAsReplica() && demoted.replicatesFromOutside()) {
      Endpoint other = ctx.announced(master.node().info().replicatesFrom().orElseThrow());
      new FailoverAbort(ctx, master)
          .abort(EventName.ABORT_NO_GOOD_SLAVE, why + "; it is a replica of " + other);
      master.events.publish(EventName.MONITORS_SLAVE, " of " + other.hostAndPort());
    } else {
      new FailoverAbort(ctx, master).abort(EventName.ABORT_NO_GOOD_SLAVE, why);
    }
    master.electionTimer.lackedReplica(ctx.now);
  }

  public void restore(String why) {
    new FailoverAbort(ctx, master).abort(EventName.ABORT_NO_GOOD_SLAVE, why);
    master.events.publish(EventName.RESTORE_MASTER);
    new RoleCommands(ctx, master).promote(master.node(), false);
  }

  void sendWhenConnected(SendingPromotion sending) {
    DataNode chosen = sending.chosen();
    if (!chosen.link.isOpen() && !master.protocol().choiceOutlastsConnection()) {
      giveUp("the connection to the chosen replica broke, so it may have restarted");
    } else if (chosen.link.canSend(1)) {
      new RoleCommands(ctx, master).promote(chosen, false);
      master.events.publish(EventName.STATE_WAIT_PROMOTION, chosen);
      master.advance(sending.toAwaitingPromotion(ctx.now));
    } else if (isLost(chosen, sending.since())) {
      giveUp("the chosen replica could not be promoted: no connection to it");
    }
  }

  /**
   * Retries a rejected role change without the transaction, which one forbidden command may have
   * aborted. A node that is loading or has a later epoch would reject that too.
   */
  public void refused(DataNode node, String error) {
    boolean again = !error.startsWith(LOADING) && !error.startsWith(STALE);
    if (master.failover() instanceof AwaitingPromotion a && a.chosen() == node && !a.plain()) {
      master.observer.note(What.PROMOTION_REFUSED, node.address.toString(), error);
      if (!again) {
        return;
      }
      new RoleCommands(ctx, master).promote(node, true);
      master.advance(a.retriedPlain());
      return;
    }
    if (master.failover() instanceof AwaitingPromotion a
        && a.chosen() == node
        && (error.startsWith("ERR") || error.startsWith("NOPERM"))) {
      tryAnother(node);
      return;
    }
    if (again
        && master.failover() instanceof Committing c
        && c.promoted() == node
        && c.promotion() == Committing.Promotion.SENT) {
      new RoleCommands(ctx, master).promote(node, true);
      master.advance(c.to(Committing.Promotion.REPEATED));
    } else if (again) {
      new RoleCommands(ctx, master).repeatPlain(node);
    }
    node.task.replicaOfTarget = Optional.empty();
  }

  /** The replica rejected both forms of the command, so abort at once if another is eligible. */
  private void tryAnother(DataNode refusing) {
    refusing.task.refusedPromotion = true;
    if (master.activeFailover().flatMap(own -> own.reason().keep()).isPresent()
        || Assessor.assess(ctx, master)
            .best()
            .filter(next -> !next.task.refusedPromotion)
            .isPresent()) {
      giveUp("the chosen replica refuses to be promoted");
      master.scheduleEvaluation();
    }
  }

  void await(AwaitingPromotion awaiting) {
    if (awaiting.hasRestarted()) {
      giveUp("the chosen replica has restarted");
    } else if (hasTakenOver(awaiting)) {
      confirm(awaiting);
    } else if (master.protocol().awaitsSilentReplica(awaiting) && !isLate(awaiting.since())) {
      if (awaiting.chosen().isDown()) {
        new WritePause(ctx, master).lift(); // The wait is too long to hold the clients.
      }
    } else if (isLost(awaiting.chosen(), awaiting.since())) {
      master.protocol().promotionFailed(awaiting);
      giveUp(
          awaiting.chosen().isDown()
              ? "the chosen replica went down"
              : "the chosen replica did not become a master in time");
    }
  }

  public void giveUp(String why) {
    new FailoverAbort(ctx, master).abort(EventName.ABORT_SLAVE_TIMEOUT, why);
  }

  /** Whether the chosen replica went down or has timed out. */
  private boolean isLost(DataNode chosen, long since) {
    if (chosen == master.node()
        && chosen.info().isReplica()
        && chosen.link.isOpen()
        && master.answers()) {
      return isLate(since); // It is marked as down only because of its role.
    }
    return isLate(since) || (chosen.isDown() && chosen.link.isSilent());
  }

  private boolean isLate(long since) {
    long timeout = master.protocol().leaderTimeout();
    long most = master.failover().planned().map(s -> Math.min(timeout, s.millis())).orElse(timeout);
    return ctx.isDue(since + most + 1);
  }

  private boolean hasTakenOver(AwaitingPromotion awaiting) {
    DataNode promoted = awaiting.chosen();
    Optional<Term> led = promoted.info().report().filter(Report::leading).map(Report::promised);
    return awaiting.lead().isPresent()
        ? led.equals(awaiting.lead().map(lead -> lead.view().term()))
        : promoted.role.reported == Role.PRIMARY
            && new GroupMode(master).isInMode(promoted)
            && !promoted.isInfoPending()
            && promoted.info().receivedAt() >= awaiting.since();
  }

  /** From here on, the failover cannot abort. */
  private void confirm(AwaitingPromotion awaiting) {
    DataNode promoted = awaiting.chosen();
    ctx.wakeAt(ctx.now); // The rules that have already run depend on the outcome.
    if (master.protocol().beginCommit(awaiting)) {
      return;
    }
    if (promoted == master.node()) {
      new MasterReelection(ctx, master).won(awaiting);
      master.protocol().promotionConfirmed(awaiting);
      return;
    }
    new Takeover(ctx, master).byOwnAttempt(awaiting, promoted);
    master.configEpoch = awaiting.epoch();
    Failover.Announced stage =
        master.advance(awaiting.toReconfiguring(master.scheduleSave(), ctx.now));
    master.protocol().promotionConfirmed(awaiting);
    announce(stage);
  }

  /** Publishes that a replica has taken over. */
  public void announce(Failover.Announced stage) {
    DataNode promoted = stage.promoted();
    master.events.publish(EventName.PROMOTED_SLAVE, promoted);
    runScript(stage);
    master.observer.promoted(promoted);
    if (ctx.crashAfterPromotion) {
      ctx.emit(Effect.Exit.SIMULATED_CRASH);
      return;
    }
    master.events.publish(EventName.STATE_RECONF_SLAVES);
  }

  /** Runs the client-reconfig-script once the new address is saved. */
  public void runScript(Failover.Announced stage) {
    Optional<Effect> script =
        master
            .events
            .reconfiguration(true, master.node().address, stage.promoted().address)
            .map(Effect.class::cast);
    if (ctx.durability.isSaved(stage.moved())) {
      script.ifPresent(ctx::emit);
    } else {
      script.ifPresent(run -> ctx.durability.whenSaved(stage.moved(), List.of(run)));
    }
  }
}
