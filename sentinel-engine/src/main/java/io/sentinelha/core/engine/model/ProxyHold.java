package io.sentinelha.core.engine.model;

import java.util.List;

/**
 * The leader's request that proxies hold their clients during a planned switch.
 *
 * @param fromEpoch the config epoch when the hold began
 * @param since when the stage began
 * @param drained the ids of the proxies that have drained
 */
public record ProxyHold(long id, long fromEpoch, Stage stage, long since, List<String> drained) {
  public enum Stage {
    /** Proxies collect their outstanding replies. The master is not paused yet. */
    DRAINING,
    /** The switch itself is under way. */
    SWITCHING,
    /** Proxies move subscribers and scripts. No proxy may publish before all have done so. */
    MOVING
  }

  public ProxyHold to(Stage next, long now) {
    return new ProxyHold(id, fromEpoch, next, now, drained);
  }

  public ProxyHold withDrained(List<String> ids) {
    return new ProxyHold(id, fromEpoch, stage, since, ids);
  }
}
