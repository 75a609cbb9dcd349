package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;

/** Computes the ping, hello and reconnect intervals from down-after and the number of nodes. */
public final class PollIntervals {

  private static final long MIN_PING_MILLIS = 10;
  private static final long MIN_RECONNECT_MILLIS = 20;

  /** Pings are aligned to this many slots per period. */
  private static final long PING_SLOTS = 4;

  private static final int HELLO_MILLIS_PER_TARGET = 10;
  private static final int MAX_HELLO_PERIODS = 2;
  private static final int MAX_HELLO_PERIODS_TO_PEERS = 5;

  private PollIntervals() {}

  /**
   * The ping interval: the configured period or a fifth of down-after, whichever is shorter, since
   * a failure is noticed only from the next ping on. With hundreds of nodes pings are most of the
   * work, so the interval grows up to three quarters of down-after.
   *
   * @param count the number of nodes of this kind
   */
  public static long ping(EngineContext ctx, long downAfterMillis, int count) {
    long period = ctx.tuning.of(TunablePeriod.PING_PERIOD);
    long many = Math.min(3 * downAfterMillis, 3L * count) / 4;
    return Math.max(MIN_PING_MILLIS, Math.min(period, Math.max(downAfterMillis / 5, many)));
  }

  /**
   * The time of the next ping: up to a quarter period early, so that links share slots and one
   * wake-up serves many. Each supervisor has different slots, so they do not all detect a failure
   * at once.
   */
  static long nextPing(EngineContext ctx, long lastPing, long period) {
    long step = Math.max(1, period / PING_SLOTS);
    long shift = Math.floorMod(ctx.myId.hashCode(), step);
    return (lastPing + period + shift) / step * step - shift;
  }

  /**
   * The hello interval on a data node. Changes are announced at once, so periodic hellos can slow
   * down with hundreds of nodes, where they are most of the traffic.
   */
  public static long hello(EngineContext ctx, int nodes) {
    return hello(ctx, nodes, MAX_HELLO_PERIODS);
  }

  /** The hello interval to a peer, which also receives the hellos through the data nodes. */
  public static long helloToPeer(EngineContext ctx, int masters) {
    return hello(ctx, masters, MAX_HELLO_PERIODS_TO_PEERS);
  }

  private static long hello(EngineContext ctx, int addressees, int mostPeriods) {
    long usual = ctx.tuning.of(TunablePeriod.PUBLISH_PERIOD);
    long many = (long) addressees * HELLO_MILLIS_PER_TARGET;
    return Math.max(usual, Math.min(mostPeriods * usual, many));
  }

  /** The interval between connection attempts; a {@code refusedDownAfterMillis} of 0 is off. */
  public static long reconnect(
      EngineContext ctx, long downAfterMillis, long refusedDownAfterMillis) {
    long period = Math.min(ctx.tuning.of(TunablePeriod.PING_PERIOD), downAfterMillis / 5);
    if (refusedDownAfterMillis > 0) {
      period = Math.min(period, refusedDownAfterMillis / 5);
    }
    return ctx.throttle.stretch(Math.max(MIN_RECONNECT_MILLIS, period));
  }
}
