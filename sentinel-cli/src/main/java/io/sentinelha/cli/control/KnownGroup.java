package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.HostAddresses;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import java.util.List;
import java.util.Optional;

/** The nodes and the quorum that one supervisor has for a master's name. */
record KnownGroup(Endpoint master, List<Endpoint> replicas, long quorum, long epoch) {

  static KnownGroup read(SupervisorClient supervisor, String name) {
    while (true) {
      Instance master = supervisor.request("MASTER", name).instance();
      List<Endpoint> replicas =
          supervisor.request("REPLICAS", name).instances().stream().map(Instance::address).toList();
      // After a switch between the two requests, the new master would be missing.
      if (supervisor.request("MASTER", name).instance().address().equals(master.address())) {
        return new KnownGroup(master.address(), replicas, master.quorum(), master.configEpoch());
      }
    }
  }

  /** Empty if the supervisor does not monitor that name. */
  static Optional<KnownGroup> find(SupervisorClient supervisor, String name) {
    try {
      return Optional.of(read(supervisor, name));
    } catch (CommandFailedException e) {
      if (e.status() != CommandFailedException.NO_SUCH_MASTER) {
        throw e;
      }
      return Optional.empty();
    }
  }

  boolean isMaster(Endpoint node) {
    return areSame(master, node);
  }

  boolean has(Endpoint node) {
    return isMaster(node) || replicas.stream().anyMatch(replica -> areSame(replica, node));
  }

  /** Without announce-hostnames, a supervisor reports the address of a name that it was given. */
  private static boolean areSame(Endpoint known, Endpoint given) {
    return known.port() == given.port() && HostAddresses.areSame(known.host(), given.host());
  }
}
