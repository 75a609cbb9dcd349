package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.TunablePeriod;
import java.util.function.Consumer;

/**
 * Detects a stalled process and tracks tilt mode, as in Redis Sentinel. The engine runs at least
 * ten times a second; after a gap of seconds its timeouts are unreliable, so for a while it
 * observes and votes, starts only an operator's failover, and completes the last failover's
 * demotions.
 */
public final class TiltDetector {

  /**
   * A stall this soon after the start does not trigger tilt mode: the JVM is loading classes, and
   * there are no observations yet that could be wrong.
   */
  private static final long STARTING_MILLIS = 10_000;

  /** The result of checking the time since the last step. */
  public enum TiltResult {
    NOTHING,
    /** Tilt mode has ended, so all masters must be evaluated again. */
    ENDED,
    /** A stall during startup, which must not count against the nodes' timeouts. */
    SLOW_START
  }

  private long startedAt = EngineTime.NEVER;
  private long lastStep = EngineTime.NEVER;
  private long since = EngineTime.NEVER;
  private long count;

  public boolean isActive() {
    return since != EngineTime.NEVER;
  }

  /** When tilt mode was last triggered; {@link EngineTime#NEVER} outside tilt mode. */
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
  public TiltResult observe(long now, PeriodSettings tuning, Consumer<Notice> events) {
    boolean gap =
        lastStep != EngineTime.NEVER && now - lastStep > tuning.of(TunablePeriod.TILT_TRIGGER);
    lastStep = now;
    if (gap && !EngineTime.passed(now, startedAt, STARTING_MILLIS)) {
      return TiltResult.SLOW_START;
    }
    if (gap) {
      since = now;
      count++;
      events.accept(EventName.TILT.with("#tilt mode entered"));
    } else if (isActive() && now - since > tuning.of(TunablePeriod.TILT_PERIOD)) {
      since = EngineTime.NEVER;
      events.accept(EventName.TILT_CLEARED.with("#tilt mode exited"));
      return TiltResult.ENDED;
    }
    return TiltResult.NOTHING;
  }
}
