package io.sentinelha.core.engine.context;

import io.sentinelha.core.engine.Archive;

/**
 * How far this supervisor is behind with what others say. On a machine that has too much to do,
 * answers wait in its own queues while their senders seem silent; whoever counts silence leaves
 * that time out.
 */
public final class EventLoopLag {

  /** So often it is reported how far everything has been heard. */
  public static final long REPORT_MILLIS = 100;

  private static final long USUAL_LAG_MILLIS = 5 * REPORT_MILLIS / 2;

  private long until = Times.NEVER;

  public void heard(long moment) {
    until = Math.max(until, moment);
  }

  /** For how long there may be news that has not been taken in; 0 when this is as it should be. */
  public long lag(long now) {
    return until == Times.NEVER || now - until <= USUAL_LAG_MILLIS ? 0 : now - until;
  }

  void pass(Archive archive) {
    until = archive.number(until);
  }
}
