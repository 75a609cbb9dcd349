package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;

/**
 * This supervisor's failure detection state for one node. Each time may be {@link
 * EngineTime#NEVER}.
 */
public final class NodeHealth {
  /** Since when the node is subjectively down. */
  public long downSince = EngineTime.NEVER;

  public long lastDownAt = EngineTime.NEVER;
  public long upSince = EngineTime.NEVER;
  public boolean scriptKillSent;

  /** Starts the timer of master-reboot-down-after-period, until the node replies to a PING. */
  public long restartedAt = EngineTime.NEVER;

  public void wentDown(long now) {
    downSince = now;
    lastDownAt = now;
  }

  public void cameUp(long now) {
    downSince = EngineTime.NEVER;
    upSince = now;
    scriptKillSent = false;
  }

  /**
   * Restarts failure detection, but remembers an ongoing outage. Some failures count only for a
   * master, so the switch ends them, and the node must then be fenced like any that returns.
   */
  void masterMoved(long now) {
    lastDownAt = downSince == EngineTime.NEVER ? EngineTime.NEVER : now;
    downSince = EngineTime.NEVER;
    restartedAt = EngineTime.NEVER;
    scriptKillSent = false;
  }
}
