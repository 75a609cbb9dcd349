package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The data nodes of all masters, indexed by link. */
public final class NodeIndex {

  private final Map<LinkId, DataNode> byLink = new HashMap<>();

  private final Map<Long, GroupHandle> groups = new HashMap<>();

  void add(DataNode node) {
    groups.put(node.group.id, node.group);
    byLink.put(node.link.id, node);
  }

  void remove(DataNode node) {
    byLink.remove(node.link.id);
  }

  void remove(GroupHandle group) {
    groups.remove(group.id);
  }

  public Optional<DataNode> find(LinkId link) {
    return Optional.ofNullable(byLink.get(link));
  }

  /**
   * Whether a node is the master of another monitored group, or replicates from one. Its address
   * was then reassigned, as happens with containers.
   */
  boolean belongsToOtherGroup(DataNode node) {
    Optional<Endpoint> leader =
        node.role.reported == Role.PRIMARY
            ? Optional.of(node.address)
            : node.info().replicatesFrom();
    for (GroupHandle other : groups.values()) {
      if (other != node.group
          && other.master.equals(leader.orElse(null))
          && !hasNode(other, node.group.master)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasNode(GroupHandle group, Endpoint address) {
    return byLink.values().stream().anyMatch(n -> n.group == group && n.address.equals(address));
  }

  public int count() {
    return byLink.size();
  }
}
