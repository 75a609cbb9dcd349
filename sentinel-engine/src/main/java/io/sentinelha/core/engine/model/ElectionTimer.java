package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when this supervisor may start an election for one master. After voting for a peer it
 * waits up to the failover timeout; after a failed attempt it backs off exponentially.
 */
public final class ElectionTimer {

  private static final long VIEW_CHANGE_MILLIS = 1_500;
  private static final long FAILOVER_TIMEOUTS_WITHOUT_REPLICA = 2;

  private long plannedAt = EngineTime.NEVER;
  private long notBefore = EngineTime.NEVER;
  private OptionalLong splitMillis = OptionalLong.empty();
  private int failures;

  /** How often a view change was given up or interrupted because it took too long. */
  private int timeouts;

  /** When the last attempt found no eligible replica. */
  private long lackedReplicaAt = EngineTime.NEVER;

  private Optional<String> votedFor = Optional.empty();
  private long votedAt = EngineTime.NEVER;
  private long promisedEpoch;

  /**
   * Whether to start an election now.
   *
   * @param leaderIsDown whether the candidate last voted for is down
   * @param stagger the delay that lets the peers ahead in the stagger go first
   */
  public boolean isDue(
      EngineContext ctx, long failoverTimeout, boolean leaderIsDown, long stagger) {
    if (votedFor.isPresent() && !leaderIsDown && !ctx.isDue(votedAt + failoverTimeout)) {
      return false;
    }
    if (plannedAt == EngineTime.NEVER) {
      plannedAt = Math.max(ctx.now, notBefore);
    }
    return ctx.isDue(plannedAt + stagger);
  }

  /** How long the last election took whose votes were split; empty if this outage had none. */
  public OptionalLong splitMillis() {
    return splitMillis;
  }

  /**
   * Whether the last attempt found no eligible replica, so that a retry should wait for one.
   * Expires after two failover timeouts.
   */
  public boolean lacksReplica(EngineContext ctx, long failoverTimeout) {
    return lackedReplicaAt != EngineTime.NEVER
        && !ctx.isDue(lackedReplicaAt + FAILOVER_TIMEOUTS_WITHOUT_REPLICA * failoverTimeout);
  }

  /** How many attempts have failed since the master went down. */
  public int failures() {
    return failures;
  }

  public void lackedReplica(long now) {
    lackedReplicaAt = now;
  }

  /** The candidate that this supervisor waits for, if any. */
  public Optional<String> votedFor() {
    return votedFor;
  }

  /** Waits for a peer that has this supervisor's vote or has won without it. */
  public void deferTo(String leader, long now) {
    votedFor = Optional.of(leader);
    votedAt = now;
    plannedAt = EngineTime.NEVER;
  }

  /** The leader's time begins again with its view change, which a switchover's drain precedes. */
  public void masterPromised(long epoch, long now) {
    if (epoch > promisedEpoch) {
      promisedEpoch = epoch;
      votedAt = now;
    }
  }

  /**
   * How long a view change may take before another one replaces it. Competing leaders cost no
   * write, so this starts short; it doubles, so that a slow one completes in the end.
   */
  public long viewChangeMillis(long failoverTimeout) {
    return Math.min(failoverTimeout, VIEW_CHANGE_MILLIS << Math.min(timeouts, 10));
  }

  /** How long a re-election may take. It doubles, so that a slow one completes in the end. */
  public long reelectionMillis() {
    return Timings.backoff(Timings.UNATTENDED_SWITCH, failures + timeouts);
  }

  public void timedOut() {
    timeouts++;
  }

  /**
   * No attempt can succeed now; resets the backoff so that the first possible one is not delayed.
   */
  public void blocked() {
    failures = 0;
    notBefore = EngineTime.NEVER;
    plannedAt = EngineTime.NEVER;
  }

  public void started() {
    timeouts += votedFor.isPresent() ? 1 : 0;
    plannedAt = EngineTime.NEVER;
    votedFor = Optional.empty();
  }

  /** The votes were split: the next election may start at once, subject to the usual stagger. */
  public void split(long began, long now) {
    notBefore = now;
    plannedAt = EngineTime.NEVER;
    splitMillis = OptionalLong.of(now - began);
  }

  /** Backs off after a failed attempt. */
  public void failed(EngineContext ctx, long failoverTimeout) {
    long delay = Math.min(failoverTimeout, Timings.backoff(Timings.FIRST_RETRY, failures));
    failures++;
    notBefore = ctx.now + delay + ctx.random.nextLong(delay / 2 + 1);
  }

  /** Resets everything: the attempt has a known result, or an operator reset the master. */
  public void reset() {
    masterIsUp();
    votedFor = Optional.empty();
  }

  /** Ends the backoff. The wait for a leader stays, since that leader may still be promoting. */
  public void masterIsUp() {
    plannedAt = EngineTime.NEVER;
    notBefore = EngineTime.NEVER;
    splitMillis = OptionalLong.empty();
    failures = 0;
    timeouts = 0;
    lackedReplicaAt = EngineTime.NEVER;
  }

  /** Cancels the planned election but keeps the backoff. */
  public void cancel() {
    plannedAt = EngineTime.NEVER;
  }
}
