package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.context.EngineContext;

/** The state of one of a link's connections, and when to reconnect it. */
final class ConnectionState {

  private enum State {
    CLOSED,
    OPENING,
    OPEN
  }

  /**
   * A connection that closes sooner than this is not replaced at once; a server that accepts and
   * closes would otherwise cause a busy loop.
   */
  private static final long SHORT_LIFE_MILLIS = 1_000;

  final ChannelKind kind;
  private State state = State.CLOSED;
  private long attempt;
  private long openedAt = EngineTime.NEVER;
  private long retryAt = EngineTime.NEVER;
  private long lastReceived = EngineTime.NEVER;

  ConnectionState(ChannelKind kind) {
    this.kind = kind;
  }

  boolean isOpen() {
    return state == State.OPEN;
  }

  long attempt() {
    return attempt;
  }

  /** Whether an event with this attempt number concerns the current connection. */
  boolean isCurrent(long eventAttempt) {
    return attempt == eventAttempt && state != State.CLOSED;
  }

  /** Whether to connect now; if it is too early, registers the deadline. */
  boolean shouldConnect(EngineContext ctx) {
    return state == State.CLOSED && ctx.isDue(retryAt);
  }

  void retryBy(long moment) {
    retryAt = Math.min(retryAt, moment);
  }

  void opening(long now, long retryMillis) {
    state = State.OPENING;
    attempt++;
    retryAt = now + retryMillis;
  }

  void opened(long now) {
    state = State.OPEN;
    openedAt = now;
    lastReceived = now;
  }

  /** Allows an immediate reconnect if the connection had lasted long enough. */
  void closed(long now) {
    boolean hadLasted = state == State.OPEN && now - openedAt >= SHORT_LIFE_MILLIS;
    state = State.CLOSED;
    if (hadLasted) {
      retryAt = now;
    }
  }

  void received(long now) {
    lastReceived = now;
  }

  /** Whether this connection is open, at least {@code age} old, and silent for {@code silence}. */
  boolean isStale(EngineContext ctx, long age, long silence) {
    return state == State.OPEN && ctx.isDue(openedAt + age) && ctx.isDue(lastReceived + silence);
  }

  /** When the connection was opened; meaningless unless it is open. */
  long openedAt() {
    return openedAt;
  }
}
