package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Candidacy;
import io.sentinelha.core.engine.failover.FailoverAbort;
import io.sentinelha.core.engine.failover.MasterReelection;
import io.sentinelha.core.engine.failover.ModeSteps;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.Takeover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.FailoverReason.ModeRequest;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.Optional;

/**
 * Changes a group's mode, and brings its master in line with it. Both take a re-election, so any
 * supervisor can finish what a failed leader began.
 */
public record ModeChange(EngineContext ctx, MonitoredMaster master) implements ModeSteps {

  /** Starts an operator's change. No failover may be in progress. */
  public void begin(Event.ChangeGroupRole command) {
    Optional<String> refusal = refusal(command);
    if (refusal.isPresent()) {
      ctx.refuse(command.requestId(), refusal.get());
      return;
    }
    new MasterReelection(ctx, master)
        .start(Optional.of(new ModeRequest(command.kind(), command.version())));
    ctx.answer(command.requestId(), EngineReply.OK);
    master.scheduleEvaluation();
  }

  private Optional<String> refusal(Event.ChangeGroupRole command) {
    if (command.kind().followsSource() && master.settings().standbyLink().isEmpty()) {
      return Optional.of("ERR A standby needs the setting standby-link");
    }
    if (command.kind().followsSource() && !master.protocol().allowsStandby()) {
      return Optional.of("ERR A lossless group cannot be a standby: lower write-safety first");
    }
    if (command.version() != new GroupMode(master).modeVersion(master.mode.record)) {
      return Optional.of("CHANGED The group has changed since its role was read");
    }
    if (ctx.tilt.isActive()) {
      return Optional.of("TILT This supervisor is in tilt mode after a stall");
    }
    return new FailoverAbort(ctx, master).isUnreachable()
        ? Optional.of("NOGOODPRIMARY The master is down; it must return or be replaced first")
        : Optional.empty();
  }

  /** Spreads the record, and starts a re-election if a change is unfinished. */
  public void run() {
    if (!new GroupMode(master).mayBeStandby() && master.mode.record.equals(RoleRecord.NONE)) {
      return;
    }
    new ModeRecords(ctx, master).exchange(ctx.tuning.of(TunablePeriod.INFO_PERIOD));
    DataNode head = master.node();
    if (!master.isIdle() || master.isDown()) {
      return;
    }
    // During a pause, an operator may have changed the master by hand.
    if (master.mode.record.isSettled() && (!isOutOfLine() || master.pause.isActive(ctx.now))) {
      master.electionTimer.cancel();
      return;
    }
    // Until then, the leader that has changed the mode or the master may still be at work.
    long settled = Math.max(master.mode.changedAt, master.movedAt) + Timings.ROLE_SEEN;
    if (!ctx.isDue(settled)) {
      return;
    }
    if (head.info().receivedAt() < settled) {
      head.pollInfo(Timings.DECISION_POLL);
    } else if (new Candidacy(ctx, master).isDue(0)) {
      new MasterReelection(ctx, master).start();
    }
  }

  private boolean isOutOfLine() {
    DataNode head = master.node();
    return head.countsAsMaster()
        && !head.info().isLoading()
        && !new GroupMode(master).isInMode(head)
        && master.settings().standbyLink().isPresent();
  }

  @Override
  public boolean isAgreed(Selecting stage) {
    return new ModeAgreement(ctx, master).isReached(stage);
  }

  @Override
  public boolean alignMaster(Selecting stage) {
    if (!isOutOfLine()) {
      return false;
    }
    Optional<DataNode> ahead =
        master.mode.followsSource()
            ? Optional.empty()
            : new CopyRanking(ctx, master).replicaWithMoreData();
    if (ahead.isEmpty()) {
      recordPromotion(master.node());
      master.advance(stage.toSendingPromotion(master.node(), ctx.now));
    } else if (master.node().infoRequestedAt() < ahead.get().info().receivedAt()) {
      // Since its INFO, the head may have received more, or an earlier leader may have promoted it.
      master.node().pollInfo(0);
    } else {
      recordPromotion(ahead.get());
      new ReplicaPromotion(ctx, master).begin(stage, ahead.get());
    }
    return true;
  }

  /** The operator has seen and accepted which of the copies that could be compared are erased. */
  private void recordPromotion(DataNode chosen) {
    if (master.mode.followsSource()) {
      return;
    }
    Takeover takeover = new Takeover(ctx, master);
    boolean hasAll = new CopyRanking(ctx, master).hasAllReceived(chosen);
    takeover.onOperatorsWord(chosen);
    if (!hasAll) {
      takeover.spareAbsentNodes();
    }
  }
}
