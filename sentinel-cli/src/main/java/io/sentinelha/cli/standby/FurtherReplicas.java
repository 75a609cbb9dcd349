package io.sentinelha.cli.standby;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicas of a source that no Sentinel lists: those of a lone server, those that are not
 * announced, and their own. Each could be promoted, so a switchover stops them too.
 *
 * @param missed those that it cannot stop from here
 */
record FurtherReplicas(List<NodeConnection> reached, List<Endpoint> missed) {

  static final FurtherReplicas NONE = new FurtherReplicas(List.of(), List.of());

  static FurtherReplicas of(SupervisorClient client, Nodes listed) {
    FurtherReplicas further = new FurtherReplicas(new ArrayList<>(), new ArrayList<>());
    List<NodeConnection> known = listed.all();
    for (int i = 0; i < known.size(); i++) {
      NodeConnection parent = known.get(i);
      // Sentinels may know a replica under another address than its master does.
      if (parent == listed.master()
          && parent.info().replication().attached().all().size() <= listed.replicas().size()) {
        continue;
      }
      for (Endpoint address : parent.info().replication().attached().all()) {
        if (address.isReachable() && known.stream().noneMatch(n -> n.address().equals(address))) {
          further.visit(client, address, parent, known);
        }
      }
    }
    return further;
  }

  private void visit(
      SupervisorClient client,
      Endpoint address,
      NodeConnection parent,
      List<NodeConnection> known) {
    try {
      NodeConnection node = client.openDataNode(address);
      if (known.stream().anyMatch(other -> other.info().runId().equals(node.info().runId()))) {
        node.close();
      } else if (isStoppableCopy(node, parent)) {
        known.add(node);
        reached.add(node);
      } else {
        node.close();
        missed.add(address);
      }
    } catch (IOException e) {
      missed.add(address);
    }
  }

  /** From here, the address that a replica has announced may lead to an unrelated server. */
  private static boolean isStoppableCopy(NodeConnection node, NodeConnection parent) {
    if (node.isMaster()
        || !node.info()
            .history()
            .map(History::id)
            .equals(parent.info().history().map(History::id))) {
      return false;
    }
    try {
      new ServerStop(node).rehearseCommands();
      new ServerStop(node).rehearseScripts();
      return true;
    } catch (CommandFailedException e) {
      return false;
    }
  }
}
