package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The data nodes that this supervisor makes wait before they start. Thread-safe. */
public final class StartWaits {

  /** The remedy is empty if the cause has it, or if there is none. */
  public record Wait(String cause, String remedy) {}

  /** A node asks every few seconds, and in an ordinary start it waits for a moment. */
  private static final long USUAL_MILLIS = 10_000;

  private static final long VALID_MILLIS = 20_000;
  private static final int MAX_NODES = 10_000;

  private record Key(String group, Endpoint node) {}

  public record WaitingNode(Endpoint node, Wait answer, long firstAt, long lastAt) {}

  private final Map<Key, WaitingNode> entries = new LinkedHashMap<>();

  public synchronized void add(String group, Endpoint node, Wait answer, long now) {
    entries.values().removeIf(entry -> now - entry.lastAt > VALID_MILLIS);
    Key key = new Key(group, node);
    WaitingNode earlier = entries.get(key);
    if (earlier != null || entries.size() < MAX_NODES) {
      entries.put(key, new WaitingNode(node, answer, earlier == null ? now : earlier.firstAt, now));
    }
  }

  /** A majority may have let a node start that this supervisor told to wait. */
  public synchronized List<WaitingNode> waiting(PrimaryView group, long now) {
    return entries.entrySet().stream()
        .filter(entry -> entry.getKey().group.equals(group.name()))
        .map(Map.Entry::getValue)
        .filter(entry ->
            entry.lastAt - entry.firstAt >= USUAL_MILLIS && now - entry.lastAt <= VALID_MILLIS)
        .filter(entry ->
            group.nodes().noneMatch(n -> n.address().equals(entry.node) && n.isRunning(now)))
        .sorted(Comparator.comparing(entry -> entry.node.toString()))
        .toList();
  }
}
