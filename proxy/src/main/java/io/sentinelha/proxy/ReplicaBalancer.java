package io.sentinelha.proxy;

import io.sentinelha.proxy.routing.Backend;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Spreads one I/O thread's connections evenly over the servers of the replica port. */
final class ReplicaBalancer {
  /** So many connections should leave a server now. */
  record Surplus(Backend server, int connections) {}

  /** Each step closes this part of the gap, so that a cold replica gets its load gradually. */
  private static final int STEPS = 10;

  private final Map<Backend, Integer> connections = new HashMap<>();
  private int rotation;

  void onOpened(Backend server) {
    connections.merge(server, 1, Integer::sum);
  }

  void onClosed(Backend server) {
    connections.computeIfPresent(server, (key, count) -> count == 1 ? null : count - 1);
  }

  private int load(Backend server) {
    return connections.getOrDefault(server, 0);
  }

  /** One of the least used servers. They take turns, so that short connections spread too. */
  Backend pick(List<Backend> open) {
    int least = open.stream().mapToInt(this::load).min().orElseThrow();
    List<Backend> best = open.stream().filter(server -> load(server) == least).toList();
    return best.get(Math.floorMod(rotation++, best.size()));
  }

  Optional<Surplus> surplus(List<Backend> open) {
    int least = open.stream().mapToInt(this::load).min().orElse(0);
    return open.stream()
        .max(Comparator.comparingInt(this::load))
        .filter(server -> load(server) - least >= 2)
        .map(server -> new Surplus(server, Math.max(1, (load(server) - least) / STEPS)));
  }
}
