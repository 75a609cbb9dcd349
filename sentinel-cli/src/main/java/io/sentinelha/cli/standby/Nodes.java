package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Connections to the data nodes of a group whose master may be a standby's head. */
record Nodes(NodeConnection master, List<NodeConnection> replicas) implements AutoCloseable {

  /** The master, and the replicas that the supervisor reaches. */
  static Nodes of(SupervisorClient supervisor, String name) {
    return of(
        supervisor,
        supervisor.masterAddress(name),
        supervisor.request("REPLICAS", name).instances().stream()
            .filter(replica -> replica.isRunning() && replica.address().isReachable())
            .map(replica -> replica.address())
            .toList());
  }

  static Nodes of(SupervisorClient supervisor, Endpoint master, List<Endpoint> replicas) {
    List<NodeConnection> open = new ArrayList<>();
    Endpoint next = master;
    try {
      open.add(supervisor.openDataNode(master));
      for (Endpoint replica : replicas) {
        next = replica;
        open.add(supervisor.openDataNode(replica));
      }
      return new Nodes(open.get(0), open.subList(1, open.size()));
    } catch (IOException e) {
      open.forEach(NodeConnection::close);
      throw NodeConnection.failure(next.toString(), e);
    }
  }

  /** The master comes last. */
  List<NodeConnection> all() {
    List<NodeConnection> all = new ArrayList<>(replicas);
    all.add(master);
    return all;
  }

  /** Reads a node's INFO again. */
  static NodeConnection refreshed(NodeConnection node) {
    try {
      node.refresh();
      return node;
    } catch (IOException e) {
      throw NodeConnection.failure(node.address().toString(), e);
    }
  }

  @Override
  public void close() {
    all().forEach(NodeConnection::close);
  }
}
