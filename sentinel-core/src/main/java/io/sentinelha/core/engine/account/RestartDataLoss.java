package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.Outcome;
import io.sentinelha.core.engine.Account.Standing;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WatchedPrimary;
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

  private final Context ctx;
  private final WatchedPrimary primary;
  private final Aftermath aftermath;

  /** The master's progress before a restart that is still being assessed. */
  private Optional<Life> before = Optional.empty();

  private long since = Times.NEVER;

  RestartDataLoss(Context ctx, WatchedPrimary primary, LossNews news) {
    this.ctx = ctx;
    this.primary = primary;
    this.aftermath = new Aftermath(ctx, news);
  }

  /** The master has restarted and finished loading. */
  void restarted(Life ended) {
    if (before.isEmpty()) {
      before = Optional.of(ended);
    }
    since = ctx.now;
  }

  /**
   * A failover replaces the master; records a loss if the new master lacks the earlier data too.
   */
  void replacedBy(Endpoint successor) {
    Optional<Life> had = before;
    before = Optional.empty();
    aftermath.forget();
    had.filter(life -> primary.replica(successor).filter(r -> !life.isContinuedBy(r)).isPresent())
        .ifPresent(this::tellIfLacking);
  }

  void reported(DataNode node) {
    aftermath.reported(node);
    if (before.isPresent() && isSettled(before.get())) {
      Life had = before.get();
      before = Optional.empty();
      tellIfLacking(had);
    }
  }

  /** Whether no replica has the old data any more, or none that has it will be promoted. */
  private boolean isSettled(Life had) {
    boolean isHeld =
        primary.replicas().stream()
            .anyMatch(r -> !r.isDown() && r.info().history().map(History::id).equals(had.stream()));
    boolean isKept =
        primary.replicas().stream().anyMatch(r -> r.info().refusesEmpty() || r.info().keepsMore());
    boolean isQuiet = !primary.isDown() && primary.isIdle();
    return !isHeld || (isQuiet && !isKept && Times.passed(ctx.now, since, SETTLED_MILLIS));
  }

  /** Up to which offset the master still has its former data; empty if unknown. */
  private OptionalLong kept(Life had) {
    OptionalLong continued = LossCount.continuedFrom(primary.node(), had.stream());
    return continued.isEmpty() && isEmptied(had) ? OptionalLong.of(0) : continued;
  }

  /**
   * Whether the master restarted empty. It may have new keys by now, but after loading an AOF,
   * which has no replication ID, it would have about as many as before.
   */
  private boolean isEmptied(Life had) {
    OptionalLong keys = primary.node().info().keys();
    return keys.isPresent() && keys.getAsLong() < (had.keys().orElse(0) + 1) / 2;
  }

  /** Whether the master has less than before, or that cannot be ruled out. */
  private boolean lacks(Life had) {
    boolean hadNothing = had.keys().equals(OptionalLong.of(0));
    OptionalLong kept = kept(had);
    return !hadNothing
        && (isEmptied(had) || kept.isEmpty() || kept.getAsLong() < had.offset().orElse(0));
  }

  private void tellIfLacking(Life had) {
    if (!lacks(had)) {
      return;
    }
    DataNode node = primary.node();
    LossCount count = LossCount.afterRestart(node, had, kept(had));
    String details = keys(had.keys()) + " before, " + keys(node.info().keys()) + " now";
    Account account =
        new Account(
            primary.name,
            primary.configEpoch.value(),
            ctx.myId,
            Standing.OBSERVER,
            Cause.WENT_BACK,
            Outcome.STAYED,
            "",
            node.address,
            Optional.empty(),
            Optional.empty(),
            primary.settings.quorum(),
            primary.voters(),
            0,
            Times.NEVER,
            List.of(new Moment(since, What.RESTARTED, node.address.toString(), details)),
            0,
            List.of(),
            List.of(),
            Map.of(),
            Optional.of(count.loss()),
            node.info().runId());
    aftermath.count(count);
    ctx.emit(new Effect.Chronicle(account));
    aftermath.ended(account);
  }

  private static String keys(OptionalLong count) {
    return count.isEmpty() ? "an unknown number of keys" : count.getAsLong() + " keys";
  }

  void pass(Archive archive) {
    before = archive.optional(Life.class, before);
    since = archive.number(since);
    aftermath.pass(archive);
  }
}
