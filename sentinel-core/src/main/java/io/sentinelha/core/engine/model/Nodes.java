package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.LinkId;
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
