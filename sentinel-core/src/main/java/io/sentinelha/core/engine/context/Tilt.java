package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Period;

/**
 * Detects a stalled process and tracks tilt mode, as in Redis Sentinel. The engine runs at least
 * ten times a second; after a gap of seconds its timeouts are unreliable, so for a while it
 * observes and votes but starts nothing.
 */
public final class Tilt {

  /**
   * A stall this soon after the start does not trigger tilt mode: the JVM is loading classes, and
   * there are no observations yet that could be wrong.
   */
  private static final long STARTING_MILLIS = 10_000;

  /** The result of checking the time since the last step. */
  public enum Finding {
    NOTHING,
    /** Tilt mode has ended, so all masters must be evaluated again. */
    ENDED,
    /** A stall during startup, which must not count against the nodes' timeouts. */
    SLOW_START
  }

  private long startedAt = Times.NEVER;
  private long lastStep = Times.NEVER;
  private long since = Times.NEVER;
  private long count;

  public boolean isActive() {
    return since != Times.NEVER;
  }

  /** When tilt mode was last triggered; {@link Times#NEVER} outside tilt mode. */
  public long since() {
    return since;
  }

  /** How often tilt mode was triggered since the start. */
  public long count() {
    return count;
  }

  public void started(long now) {
    startedAt = now;
  }

  /** Called first in every step. */
  public Finding observe(Context ctx) {
    long now = ctx.now;
    boolean gap = lastStep != Times.NEVER && now - lastStep > trigger(ctx);
    lastStep = now;
    if (gap && !Times.passed(now, startedAt, STARTING_MILLIS)) {
      return Finding.SLOW_START;
    }
    if (gap) {
      since = now;
      count++;
      ctx.announce(new Notice(Notice.Level.WARNING, "+tilt", "#tilt mode entered"));
    } else if (isActive() && now - since > ctx.tuning.of(Period.TILT_PERIOD)) {
      since = Times.NEVER;
      ctx.announce(new Notice(Notice.Level.WARNING, "-tilt", "#tilt mode exited"));
      return Finding.ENDED;
    }
    return Finding.NOTHING;
  }

  void pass(Archive archive) {
    startedAt = archive.number(startedAt);
    lastStep = archive.number(lastStep);
    since = archive.number(since);
    count = archive.number(count);
  }

  private static long trigger(Context ctx) {
    return ctx.tuning.of(Period.TILT_TRIGGER);
  }
}
