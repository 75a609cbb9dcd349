package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.NodeData;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the selection asks about all replicas that are up. It is computed once, because a pass for
 * each replica would be quadratic.
 *
 * @param furthest the replica with the most data in each replication history
 * @param hasCurrentPosition whether a replica that was current can be placed in the group's history
 */
public record ReplicaSummary(
    boolean hasKeys, List<NodeSnapshot> furthest, boolean hasCurrentPosition) {

  private record HistoryKey(Optional<String> id, boolean continuesGroup) {}

  public static ReplicaSummary of(List<NodeSnapshot> replicas, NodeData groupData, boolean byRank) {
    boolean hasKeys = false;
    boolean hasCurrentPosition = false;
    Map<HistoryKey, NodeSnapshot> furthest = new LinkedHashMap<>();
    for (NodeSnapshot r : replicas) {
      if (!r.isDown()) {
        hasKeys |= r.data().hasKeys();
        hasCurrentPosition |=
            r.wasCurrent() && r.info().priority() > 0 && r.data().progressIn(groupData).isPresent();
        furthest.merge(
            new HistoryKey(
                r.data().history().map(History::id), r.data().progressIn(groupData).isPresent()),
            r,
            (a, b) -> b.progress(groupData, byRank) > a.progress(groupData, byRank) ? b : a);
      }
    }
    return new ReplicaSummary(hasKeys, List.copyOf(furthest.values()), hasCurrentPosition);
  }
}
