package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import java.util.List;
import java.util.Optional;

/** Asks a supervisor for a group's data nodes. */
public record GroupAddresses(SupervisorClient supervisor, String name) {

  /** Synchronized, because the client moves on to another supervisor when one fails. */
  public synchronized Endpoint master() {
    return supervisor.masterAddress(name);
  }

  /** Includes the nodes that are down. */
  public synchronized List<Endpoint> nodes() {
    return nodes(status());
  }

  synchronized List<Endpoint> nodes(Optional<GroupStatus> status) {
    // Unlike SENTINEL REPLICAS, the status lists replicas with "replica-announced no".
    if (status.isPresent()) {
      return status.get().nodeAddresses();
    }
    return supervisor.request("REPLICAS", name).instances().stream()
        .map(Instance::address)
        .toList();
  }

  /** The group's entry in SENTINEL STATUS; empty from a Redis Sentinel. */
  public synchronized Optional<GroupStatus> status() {
    try {
      // The first status is as slow as the first forecast, and no operator waits to retry a backup.
      return Optional.of(
          supervisor.status(SupervisorClient.FORECAST_TIMEOUT, Optional.of(name)).onlyGroup());
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.FAILED) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
