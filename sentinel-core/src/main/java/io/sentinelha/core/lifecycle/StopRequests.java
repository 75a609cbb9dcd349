package io.sentinelha.core.lifecycle;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes of one group that have recently asked this supervisor whether they may stop. A node
 * needs the permission of a majority, so of two that ask at once, one meets the other's permission.
 */
public record StopRequests(Map<Endpoint, Request> asked, Map<Endpoint, Request> allowed) {

  public static final StopRequests NONE = new StopRequests(Map.of(), Map.of());

  /** A hook repeats its question within this time, or lets its server stop. */
  private static final long VALID_MILLIS = 10_000;

  /** A server that was allowed to stop may be restarting for this long. */
  private static final long RESTART_MILLIS = 20_000;

  /** Which process asked, and when. */
  public record Request(String runId, long at) {}

  /** A permission is not extended, so that two nodes with one vote each do not block each other. */
  public StopRequests with(NodeView node, boolean mayStop, long now) {
    Request request = new Request(node.info().runId(), now);
    boolean isNewPermission = mayStop && !isAllowed(node, now);
    return new StopRequests(
        put(asked, node, request), isNewPermission ? put(allowed, node, request) : allowed);
  }

  private static Map<Endpoint, Request> put(
      Map<Endpoint, Request> requests, NodeView node, Request request) {
    Map<Endpoint, Request> next = new HashMap<>(requests);
    next.values().removeIf(old -> request.at - old.at >= RESTART_MILLIS);
    next.put(node.address(), request);
    return Map.copyOf(next);
  }

  /** Whether this process wants to stop, with or without a permission. */
  boolean isLeaving(NodeView node, long now) {
    return isValid(asked, node, now);
  }

  /** Whether this process may stop at any moment. */
  boolean isAllowed(NodeView node, long now) {
    return isValid(allowed, node, now);
  }

  boolean mayBeRestarting(NodeView node, long now) {
    return find(allowed, node).filter(last -> now - last.at < RESTART_MILLIS).isPresent();
  }

  private static boolean isValid(Map<Endpoint, Request> requests, NodeView node, long now) {
    return find(requests, node)
        .filter(last -> last.runId.equals(node.info().runId()) && now - last.at < VALID_MILLIS)
        .isPresent();
  }

  private static Optional<Request> find(Map<Endpoint, Request> requests, NodeView node) {
    return Optional.ofNullable(requests.get(node.address()));
  }
}
