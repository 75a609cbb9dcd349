package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;

/**
 * One outage of a master, from when this supervisor marks it as down until it is up or replaced. It
 * is then dropped whole, so nothing of it can reach the next one.
 */
public final class Outage {

  /** What the quorum says about the outage. */
  private enum Agreement {
    NONE,
    OBJECTIVELY_DOWN,
    /** Objectively down, and {@code +failover-held-back} was published. */
    HELD_BACK
  }

  private Agreement agreement = Agreement.NONE;
  private long agreedAt = EngineTime.NEVER;
  private long delayedSince = EngineTime.NEVER;

  Outage() {}

  /** Since when the master is objectively down; {@link EngineTime#NEVER} if it is not. */
  public long agreedAt() {
    return agreedAt;
  }

  public void agree(long now) {
    agreement = Agreement.OBJECTIVELY_DOWN;
    agreedAt = now;
  }

  /** The quorum is lost. A protective wait keeps its deadline. */
  public void disagree() {
    agreement = Agreement.NONE;
    agreedAt = EngineTime.NEVER;
  }

  /** Notes that the failover is held back, and returns whether that is news. */
  public boolean holdBack() {
    boolean isNews = agreement != Agreement.HELD_BACK;
    agreement = Agreement.HELD_BACK;
    return isNews;
  }

  /** Since when max-failover-delay runs; {@link EngineTime#NEVER} if no wait has begun. */
  public long delayedSince() {
    return delayedSince;
  }

  public void beginDelay(long now) {
    delayedSince = now;
  }

  void checkInvariants(DataNode master) {
    Invariants.require(
        (agreement == Agreement.NONE) == (agreedAt == EngineTime.NEVER),
        "only an agreed outage holds back a failover",
        master);
    Invariants.require(
        delayedSince == EngineTime.NEVER || delayedSince >= master.health.downSince,
        "a delay begins within its outage",
        master);
  }
}
