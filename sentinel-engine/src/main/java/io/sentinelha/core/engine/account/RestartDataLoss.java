package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Account.Standing;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.DataOrder;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Records that the master restarted with less data and was not failed over. The data counts as lost
 * once the replicas have synced from it; until then one of them may still be promoted.
 */
final class RestartDataLoss {

  /** By then the replicas have reconnected, if they can. */
  private static final long SETTLED_MILLIS = 5_000;

  private final EngineContext ctx;
  private final MonitoredMaster master;
  private final LossTracker lossTracker;

  /** The master's progress before a restart that is still being assessed. */
  private Optional<MasterProgress> before = Optional.empty();

  private long since = EngineTime.NEVER;

  /** The last process of the master that had no role. Only a leader can have promoted it. */
  private String runIdWithoutRole = "";

  RestartDataLoss(EngineContext ctx, MonitoredMaster master, LossPublisher publisher) {
    this.ctx = ctx;
    this.master = master;
    this.lossTracker = new LossTracker(ctx, publisher);
  }

  /** The master has restarted and finished loading. */
  void restarted(MasterProgress ended) {
    if (before.isEmpty()) {
      before = Optional.of(ended);
    }
    since = ctx.now;
  }

  /**
   * A failover replaces the master; records a loss if the new master lacks the earlier data too.
   */
  void replacedBy(Endpoint successor) {
    Optional<MasterProgress> had = before;
    before = Optional.empty();
    lossTracker.reset();
    had.filter(life -> master.replica(successor).filter(r -> !life.isContinuedBy(r)).isPresent())
        .ifPresent(this::recordIfLost);
  }

  void infoReceived(DataNode node) {
    lossTracker.infoReceived(node);
    if (node == master.node() && node.isFenced()) {
      runIdWithoutRole = node.info().runId();
    }
    if (before.isPresent() && isSettled(before.get())) {
      MasterProgress had = before.get();
      before = Optional.empty();
      recordIfLost(had);
    }
  }

  /** Whether no replica has the old data any more, or none that has it will be promoted. */
  private boolean isSettled(MasterProgress had) {
    boolean isHeld =
        master.replicas().stream()
            .anyMatch(r -> !r.isDown() && r.info().history().map(History::id).equals(had.stream()));
    boolean isKept =
        master.replicas().stream()
            .anyMatch(r ->
                r.info().upstream().link().refusesEmptyMaster() || r.info().masterLostWrites());
    boolean isQuiet = !master.isDown() && master.isIdle();
    return !isHeld || (isQuiet && !isKept && EngineTime.passed(ctx.now, since, SETTLED_MILLIS));
  }

  /** Up to which offset the master still has its former data; empty if unknown. */
  private OptionalLong kept(MasterProgress had) {
    OptionalLong continued = LossEstimate.continuedFrom(master.node(), had.stream());
    return continued.isEmpty() && isEmptied() ? OptionalLong.of(0) : continued;
  }

  private boolean isEmptied() {
    DataNode node = master.node();
    return DataOrder.isEmptyBeside(node.data(), node.restartTracker.before(), 0);
  }

  /** Whether the master has less than before, or that cannot be ruled out. */
  private boolean lacks(MasterProgress had) {
    boolean hadNothing = had.keys().equals(OptionalLong.of(0));
    OptionalLong kept = kept(had);
    return !hadNothing
        && (isEmptied() || kept.isEmpty() || kept.getAsLong() < had.offset().orElse(0));
  }

  /**
   * In a lossless group, the record of the next election says whether writes were lost. For stock
   * servers, a loss that the offsets show is recorded here too.
   */
  private boolean isJudgedByLeader(MasterProgress had) {
    boolean wasElected = runIdWithoutRole.equals(master.node().info().runId());
    return master.protocol().needsTerm()
        || (master.settings().isLossless() && wasElected && kept(had).isEmpty());
  }

  private void recordIfLost(MasterProgress had) {
    // A standby's head fetches what it lacks from the source.
    if (!lacks(had) || isJudgedByLeader(had) || master.mode.followsSource()) {
      return;
    }
    DataNode node = master.node();
    LossEstimate count = LossEstimate.afterRestart(node, had, kept(had));
    String details = keys(had.keys()) + " before, " + keys(node.info().keys()) + " now";
    Account account =
        new Account(
            master.name,
            master.configEpoch.value(),
            ctx.myId,
            Standing.OBSERVER,
            Cause.WENT_BACK,
            Outcome.STAYED,
            "",
            node.address,
            Optional.empty(),
            Optional.empty(),
            master.settings().quorum(),
            master.voters(),
            0,
            EngineTime.NEVER,
            List.of(new Moment(since, What.RESTARTED, node.address.toString(), details)),
            0,
            List.of(),
            List.of(),
            Map.of(),
            Optional.of(count.loss()),
            node.info().runId());
    lossTracker.count(count);
    ctx.emit(new Effect.RecordFailover(account));
    lossTracker.ended(account);
  }

  private static String keys(OptionalLong count) {
    return count.isEmpty() ? "an unknown number of keys" : count.getAsLong() + " keys";
  }
}
