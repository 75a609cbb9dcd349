package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Every data node, found by the link that news comes from. */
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
   * Whether a node leads another group that is watched here, or follows the primary of one: its
   * address has gone to somebody else, as those of containers do.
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

  /** From here on, a node in an archive is named by its link. */
  void pass(Archive archive) {
    archive.references(
        DataNode.class,
        node -> node.link.id.value(),
        id -> Objects.requireNonNull(byLink.get(new LinkId(id))));
  }
}
