package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.context.Context;

/** How often things are done, where that follows from how soon a failure must be noticed. */
public final class Pace {

  private static final long MIN_PING_MILLIS = 10;
  private static final long MIN_RECONNECT_MILLIS = 20;

  /** In so many moments of a period pings are sent. */
  private static final long PINGS_ALIGNED = 4;

  private static final int HELLO_MILLIS_FOR_EACH = 10;
  private static final int MOST_HELLO_PERIODS = 2;
  private static final int MOST_HELLO_PERIODS_TO_PEERS = 5;

  private Pace() {}

  /**
   * Time between pings: the configured period, or a fifth of the time after which silence counts,
   * whichever is shorter. A node can fall silent right after it answered; the next ping, which is
   * the first to stay unanswered, must not come late. Where hundreds are pinged, that is most of
   * the work, and they are pinged up to three quarters of that time apart.
   *
   * @param count how many there are of the kind that is pinged
   */
  public static long ping(Context ctx, long downAfterMillis, int count) {
    long period = ctx.tuning.of(Period.PING_PERIOD);
    long many = Math.min(3 * downAfterMillis, 3L * count) / 4;
    return Math.max(MIN_PING_MILLIS, Math.min(period, Math.max(downAfterMillis / 5, many)));
  }

  /**
   * When to ping after a ping: a period later, or up to a quarter of it earlier, so that links that
   * were opened at different moments are pinged at the same ones and one look serves many of them.
   * The moments differ from supervisor to supervisor: not all of them shall notice a death at once.
   */
  static long nextPing(Context ctx, long lastPing, long period) {
    long step = Math.max(1, period / PINGS_ALIGNED);
    long shift = Math.floorMod(ctx.myId.hashCode(), step);
    return (lastPing + period + shift) / step * step - shift;
  }

  /**
   * Time between hellos through a data node. Changes are told at once; what comes between them
   * keeps up the acquaintance, and makes most of the traffic where hundreds of nodes are watched.
   *
   * @param nodes how many there are
   */
  public static long hello(Context ctx, int nodes) {
    return hello(ctx, nodes, MOST_HELLO_PERIODS);
  }

  /**
   * Time between hellos to a peer, which hears the same through the data nodes.
   *
   * @param primaries about how many it is told
   */
  public static long helloToPeer(Context ctx, int primaries) {
    return hello(ctx, primaries, MOST_HELLO_PERIODS_TO_PEERS);
  }

  private static long hello(Context ctx, int addressees, int mostPeriods) {
    long usual = ctx.tuning.of(Period.PUBLISH_PERIOD);
    long many = (long) addressees * HELLO_MILLIS_FOR_EACH;
    return Math.max(usual, Math.min(mostPeriods * usual, many));
  }

  /**
   * Time between attempts to connect.
   *
   * @param refusedDownAfterMillis after how long of being refused the node counts as down; 0 for
   *     never
   */
  public static long reconnect(Context ctx, long downAfterMillis, long refusedDownAfterMillis) {
    long period = Math.min(ctx.tuning.of(Period.PING_PERIOD), downAfterMillis / 5);
    if (refusedDownAfterMillis > 0) {
      period = Math.min(period, refusedDownAfterMillis / 5);
    }
    return ctx.throttle.stretch(Math.max(MIN_RECONNECT_MILLIS, period));
  }
}
