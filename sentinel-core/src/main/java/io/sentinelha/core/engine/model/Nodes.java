package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The data nodes of all masters, indexed by link. */
public final class Nodes {

  private final Map<LinkId, DataNode> byLink = new HashMap<>();

  void add(DataNode node) {
    byLink.put(node.link.id, node);
  }

  void remove(DataNode node) {
    byLink.remove(node.link.id);
  }

  public Optional<DataNode> behind(LinkId link) {
    return Optional.ofNullable(byLink.get(link));
  }

  /**
   * Whether a node is the master of another monitored group, or replicates from one. Its address
   * was then reassigned, as happens with containers.
   */
  boolean servesAnother(DataNode node) {
    Optional<Endpoint> leader =
        node.role().reported() == Role.PRIMARY ? Optional.of(node.address) : node.info().follows();
    Endpoint own = node.primary.node().address;
    return leader.isPresent()
        && byLink.values().stream()
            .anyMatch(
                other ->
                    other == other.primary.node()
                        && other.address.equals(leader.get())
                        && other.primary != node.primary
                        && !other.primary.has(own));
  }

  public int count() {
    return byLink.size();
  }

  /** From now on, the checkpoint refers to a node by its link id. */
  void pass(Archive archive) {
    archive.references(
        DataNode.class,
        node -> node.link.id.value(),
        id -> Objects.requireNonNull(byLink.get(new LinkId(id))));
  }
}
