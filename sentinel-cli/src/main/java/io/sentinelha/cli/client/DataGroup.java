package io.sentinelha.cli.client;

import io.sentinelha.core.engine.Endpoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Open connections to the master and to every replica that can be reached. */
public final class DataGroup implements AutoCloseable {

  private final SupervisorClient supervisor;
  private final NodeConnection master;
  private final List<NodeConnection> replicas = new ArrayList<>();
  private final Map<Endpoint, String> missing = new LinkedHashMap<>();

  private Optional<GroupStatus> status = Optional.empty();

  private DataGroup(SupervisorClient supervisor, NodeConnection master) {
    this.supervisor = supervisor;
    this.master = master;
  }

  /**
   * Fails the command unless the node that the supervisor names is the master, or a standby's head.
   */
  public static DataGroup connect(GroupAddresses addresses) {
    Endpoint address = addresses.master();
    Optional<GroupStatus> status = addresses.status();
    List<Endpoint> all = addresses.nodes(status);
    DataGroup group;
    try {
      group = new DataGroup(addresses.supervisor(), addresses.supervisor().openDataNode(address));
    } catch (IOException e) {
      throw NodeConnection.failure("the master " + address, e);
    }
    group.status = status;
    List<Endpoint> otherMasters = new ArrayList<>();
    for (Endpoint node : all.stream().filter(node -> !node.equals(address)).toList()) {
      try {
        NodeConnection replica = addresses.supervisor().openDataNode(node);
        if (replica.isMaster()) { // It may be an unrelated server that has taken over the address.
          replica.close();
          otherMasters.add(node);
          group.missing.put(node, "it is not a replica");
        } else {
          group.replicas.add(replica);
        }
      } catch (IOException e) {
        group.missing.put(node, Connection.reason(e));
      }
    }
    boolean mayBeReplaced =
        !otherMasters.isEmpty() && group.master.info().replication().replicas() == 0;
    if (!group.master.isMasterOrHead(group.standbyLink()) || mayBeReplaced) {
      group.close();
      throw new CommandFailedException(
          "the supervisor names %s as the master, but %s. Try again when 'sentinel status' shows one master"
              .formatted(
                  address,
                  mayBeReplaced ? otherMasters.get(0) + " is a master too" : "it is a replica"));
    }
    return group;
  }

  /** Empty unless the group is a standby. */
  public Optional<Endpoint> standbyLink() {
    return status.flatMap(group -> Endpoint.parse(group.standby().link()));
  }

  /** The group's role, unless it is a primary. */
  public Optional<String> otherRole() {
    return status.filter(group -> !group.isPrimary()).map(GroupStatus::role);
  }

  public NodeConnection master() {
    return master;
  }

  public List<NodeConnection> replicas() {
    return List.copyOf(replicas);
  }

  /** The master, and then the replicas. */
  public List<NodeConnection> nodes() {
    return Stream.concat(Stream.of(master), replicas.stream()).toList();
  }

  /** Opens another connection to a node, with the same login. The caller closes it. */
  public NodeConnection reopen(NodeConnection node) throws IOException {
    return supervisor.openDataNode(node.address());
  }

  /** The nodes without a connection, each with the reason. */
  public Map<Endpoint, String> missing() {
    return new LinkedHashMap<>(missing);
  }

  @Override
  public void close() {
    nodes().forEach(NodeConnection::close);
  }
}
