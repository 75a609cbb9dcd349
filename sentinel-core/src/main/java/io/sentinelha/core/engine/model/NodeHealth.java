package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.context.EngineTime;

/**
 * This supervisor's failure detection state for one node. Each time may be {@link
 * EngineTime#NEVER}.
 *
 * @param downSince since when the node is subjectively down
 * @param restartedAt when a restart was detected, until the node replies to a PING
 */
public record NodeHealth(
    long downSince, long lastDownAt, long upSince, long restartedAt, boolean scriptKillSent) {

  static final NodeHealth UNKNOWN =
      new NodeHealth(EngineTime.NEVER, EngineTime.NEVER, EngineTime.NEVER, EngineTime.NEVER, false);

  NodeHealth down(long now) {
    return new NodeHealth(now, now, upSince, restartedAt, scriptKillSent);
  }

  NodeHealth up(long now) {
    return new NodeHealth(EngineTime.NEVER, lastDownAt, now, restartedAt, false);
  }

  NodeHealth withRestartedAt(long at) {
    return new NodeHealth(downSince, lastDownAt, upSince, at, scriptKillSent);
  }

  NodeHealth withScriptKillSent() {
    return new NodeHealth(downSince, lastDownAt, upSince, restartedAt, true);
  }

  /**
   * Restarts failure detection, but remembers an ongoing outage. Some failures count only for a
   * master, so the switch ends them, and the node must then be fenced like any that returns.
   */
  NodeHealth afterSwitch(long now) {
    long outage = downSince == EngineTime.NEVER ? EngineTime.NEVER : now;
    return new NodeHealth(EngineTime.NEVER, outage, upSince, EngineTime.NEVER, false);
  }
}
