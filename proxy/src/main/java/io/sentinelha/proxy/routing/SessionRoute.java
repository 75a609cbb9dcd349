package io.sentinelha.proxy.routing;

import java.util.List;
import java.util.Map;

/**
 * Where the sessions of one port belong. A connection to a backend that is not listed is dropped at
 * once, as after a crash.
 *
 * @param held whether requests wait for a switchover
 * @param toMaster whether new connections lead to the master
 * @param overdue whether no server has been found for a whole hold-timeout, so that waiting is
 *     pointless
 */
public record SessionRoute(
    Map<Backend, Use> backends, boolean held, boolean toMaster, boolean overdue) {
  public static final SessionRoute NOWHERE = new SessionRoute(Map.of(), false, true, false);

  public enum Use {
    /** Takes new connections. */
    OPEN,
    /** Keeps its connections, but takes no new ones. */
    KEEP,
    /** Like {@link #KEEP}, but takes subscribers: a new master that waits for its replicas. */
    SUBSCRIBERS_ONLY,
    /** Its connections end after their outstanding replies. */
    LEAVE,
    /** Like {@link #LEAVE}, but healthy: a SCAN that has begun there may continue there. */
    SPARE,
    /** Has stopped answering. Its connections end at once if no request fails by that. */
    STALLED
  }

  public SessionRoute {
    backends = Map.copyOf(backends);
  }

  public List<Backend> open() {
    return with(Use.OPEN);
  }

  public List<Backend> with(Use use) {
    return backends.keySet().stream().filter(b -> backends.get(b) == use).toList();
  }
}
