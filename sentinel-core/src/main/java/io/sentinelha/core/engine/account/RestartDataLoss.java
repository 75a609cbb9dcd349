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
 * Writes down that the primary was restarted without data that it had, while nobody took its place.
 * It is a loss as soon as the replicas have taken the primary's data for their own; one that still
 * has more may yet be promoted.
 */
final class RestartDataLoss {

  /** By then replicas have found the primary again, if they can. */
  private static final long SETTLED_MILLIS = 5_000;

  private final Context ctx;
  private final WatchedPrimary primary;
  private final Aftermath aftermath;

  /** What the primary had before; empty when it has not come back without it. */
  private Optional<Life> before = Optional.empty();

  private long since = Times.NEVER;

  RestartDataLoss(Context ctx, WatchedPrimary primary, LossNews news) {
    this.ctx = ctx;
    this.primary = primary;
    this.aftermath = new Aftermath(ctx, news);
  }

  /** The primary has begun another life, and has said what it has now. */
  void restarted(Life ended) {
    if (before.isEmpty()) {
      before = Optional.of(ended);
    }
    since = ctx.now;
  }

  /**
   * Another takes its place: with what there was before, or with no more than the primary came back
   * with.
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

  /** Whether nobody is left who has the old data, or whoever has them will not be promoted. */
  private boolean isSettled(Life had) {
    boolean isHeld =
        primary.replicas().stream()
            .anyMatch(r -> !r.isDown() && r.info().history().map(History::id).equals(had.stream()));
    boolean isKept =
        primary.replicas().stream().anyMatch(r -> r.info().refusesEmpty() || r.info().keepsMore());
    boolean isQuiet = !primary.isDown() && primary.isIdle();
    return !isHeld || (isQuiet && !isKept && Times.passed(ctx.now, since, SETTLED_MILLIS));
  }

  /** Up to where the primary has again what it had; empty when nothing tells that. */
  private OptionalLong kept(Life had) {
    OptionalLong continued = LossCount.continuedFrom(primary.node(), had.stream());
    return continued.isEmpty() && isEmptied(had) ? OptionalLong.of(0) : continued;
  }

  /**
   * Whether it began without data. It may have taken writes since, but a server that has read its
   * data from a log of commands, and does not know from which stream they were, has about as many
   * keys as before.
   */
  private boolean isEmptied(Life had) {
    OptionalLong keys = primary.node().info().keys();
    return keys.isPresent() && keys.getAsLong() < (had.keys().orElse(0) + 1) / 2;
  }

  /** Whether it has less than it had, or nothing tells that it has not. */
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
