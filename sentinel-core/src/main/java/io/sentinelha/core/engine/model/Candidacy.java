package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import java.util.Optional;

/**
 * When this supervisor stands for election for one primary. Whoever voted for another leaves it the
 * time to finish, but not longer than one failover may take; whoever failed tries again after a
 * delay that doubles up to a bound.
 */
public final class Candidacy {

  private static final long VIEW_CHANGE_MILLIS = 1_500;
  private static final long RETRY_BASE_MILLIS = 500;
  private static final long RETRY_MAX_MILLIS = 30_000;
  private static final long FAILOVER_TIMEOUTS_WITHOUT_REPLICA = 2;

  private long plannedAt = Times.NEVER;
  private long notBefore = Times.NEVER;
  private int splits;
  private int failures;

  /** How often a view change was given up or interrupted because it took too long. */
  private int timeouts;

  /** When the last attempt found no replica fit to be promoted. */
  private long lackedReplicaAt = Times.NEVER;

  private Optional<String> votedFor = Optional.empty();
  private long votedAt = Times.NEVER;

  /**
   * Whether to stand now.
   *
   * @param leaderIsDown whether the candidate last voted for is itself down
   * @param othersFirst for how long others are let go first
   */
  public boolean isTime(
      Context ctx,
      long failoverTimeout,
      boolean leaderIsDown,
      long othersFirst,
      NextDeadline deadline) {
    if (votedFor.isPresent()
        && !leaderIsDown
        && !deadline.due(ctx.now, votedAt + failoverTimeout)) {
      return false;
    }
    if (plannedAt == Times.NEVER) {
      plannedAt = Math.max(ctx.now, notBefore);
    }
    return deadline.due(ctx.now, plannedAt + othersFirst);
  }

  /** How many votes in a row were split. */
  public int splits() {
    return splits;
  }

  /**
   * Whether the last attempt found no replica that could be promoted, so that another one needs
   * news of one. After a while it is made all the same.
   */
  public boolean lacksReplica(long now, long failoverTimeout, NextDeadline deadline) {
    return lackedReplicaAt != Times.NEVER
        && !deadline.due(
            now, lackedReplicaAt + FAILOVER_TIMEOUTS_WITHOUT_REPLICA * failoverTimeout);
  }

  /** Whether no attempt has failed since the primary went down. */
  public boolean isFirstAttempt() {
    return failures == 0;
  }

  /** How many attempts have failed since the primary went down. */
  public int failures() {
    return failures;
  }

  /** An attempt failed because no replica was fit. */
  public void lackedReplica(long now) {
    lackedReplicaAt = now;
  }

  /** Whom this supervisor voted for and now waits for, if anybody. */
  public Optional<String> votedFor() {
    return votedFor;
  }

  /** Another has this supervisor's vote, or has won without it. */
  public void leaveTo(String leader, long now) {
    votedFor = Optional.of(leader);
    votedAt = now;
    plannedAt = Times.NEVER;
  }

  /**
   * How long a view change may take before another one replaces it. Competing leaders cost no
   * write, so this starts short; it doubles, so that a slow one completes in the end.
   */
  public long viewChangeMillis(long failoverTimeout) {
    return Math.min(failoverTimeout, VIEW_CHANGE_MILLIS << Math.min(timeouts, 10));
  }

  public void timedOut() {
    timeouts++;
  }

  /** No attempt could succeed now, so the first one that can is not delayed by earlier failures. */
  public void blocked() {
    failures = 0;
    notBefore = Times.NEVER;
    plannedAt = Times.NEVER;
  }

  public void started() {
    timeouts += votedFor.isPresent() ? 1 : 0;
    plannedAt = Times.NEVER;
    votedFor = Optional.empty();
  }

  /** The votes were split: the next election may start at once, subject to the usual stagger. */
  public void split(long now) {
    notBefore = now;
    plannedAt = Times.NEVER;
    splits++;
  }

  /** An attempt failed: again after a while, longer each time. */
  public void failed(Context ctx, long failoverTimeout) {
    long longest = Math.min(failoverTimeout, RETRY_MAX_MILLIS);
    long delay = Math.min(longest, RETRY_BASE_MILLIS << Math.min(failures, 10));
    failures++;
    notBefore = ctx.now + delay + ctx.random.nextLong(delay / 2 + 1);
  }

  /** The primary is up again, or has moved, or an operator wants a fresh start. */
  public void crisisOver() {
    plannedAt = Times.NEVER;
    notBefore = Times.NEVER;
    splits = 0;
    failures = 0;
    timeouts = 0;
    lackedReplicaAt = Times.NEVER;
    votedFor = Optional.empty();
  }

  void pass(Archive archive) {
    plannedAt = archive.number(plannedAt);
    notBefore = archive.number(notBefore);
    splits = archive.small(splits);
    failures = archive.small(failures);
    timeouts = archive.small(timeouts);
    votedFor = archive.optional(String.class, votedFor);
    votedAt = archive.number(votedAt);
    lackedReplicaAt = archive.number(lackedReplicaAt);
  }

  /** The primary is not objectively down any more: plans are void, what was learnt is not. */
  public void standDown() {
    plannedAt = Times.NEVER;
  }
}
