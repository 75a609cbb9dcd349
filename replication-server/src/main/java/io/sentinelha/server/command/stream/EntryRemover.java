package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Removes entries from the stream at the first key under a {@link ReferencePolicy}. The effects are
 * propagated as XACK, XDEL and XTRIM, which Redis 7.0 can run.
 */
final class EntryRemover {

  private final DataCall call;
  private final byte[] key;
  private final StreamValue stream;
  private final ReferencePolicy policy;
  private final List<Slice> groups = new ArrayList<>();

  /** The IDs to propagate, by group name. One command for all avoids repeating the key. */
  private final Map<Bytes, List<StreamId>> acknowledged = new LinkedHashMap<>();

  private final List<StreamId> deleted = new ArrayList<>();

  EntryRemover(DataCall call, StreamValue stream, ReferencePolicy policy) {
    this.call = call;
    this.key = call.args().bytes(1);
    this.stream = stream;
    this.policy = policy;
    if (policy != ReferencePolicy.KEEPREF) {
      stream.groups().forEach(group -> groups.add(group.name()));
    }
  }

  /** Acknowledges an entry in an existing group; returns whether it was pending. */
  boolean acknowledge(Slice group, StreamId id) {
    if (!Objects.requireNonNull(stream.groupToChange(group)).acknowledge(id)) {
      return false;
    }
    acknowledged.computeIfAbsent(Bytes.of(group.toArray()), name -> new ArrayList<>()).add(id);
    call.changed();
    return true;
  }

  /** Applies the policy to the references to an entry; returns whether it may be deleted. */
  boolean release(StreamId id) {
    for (Slice group : groups) {
      if (policy == ReferencePolicy.DELREF) {
        acknowledge(group, id);
      } else if (isNeededBy(group, id)) {
        return false;
      }
    }
    return true;
  }

  private boolean isNeededBy(Slice name, StreamId id) {
    ConsumerGroup group = Objects.requireNonNull(stream.group(name));
    return group.lastId().isBefore(id) || group.pending(id) != null;
  }

  /** Deletes a released entry; returns whether it existed. */
  boolean delete(StreamId id) {
    boolean existed = stream.delete(List.of(id)) > 0;
    if (existed) {
      deleted.add(id);
    }
    return existed;
  }

  /**
   * Trims the stream; returns the number of entries removed. Like Redis, stops after the first node
   * that the threshold does not cover entirely, even if the policy has kept entries.
   *
   * @param maxLength the length at which to stop
   * @param minId the ID at which to stop, or null
   * @param limit the maximum to remove; 0 for no limit
   */
  long trim(long maxLength, @Nullable StreamId minId, long limit) {
    long before = stream.size();
    StreamValue.NodeSpan node = stream.nodeFrom(StreamId.MIN);
    while (node != null
        && stream.size() > maxLength
        && (limit == 0 || before - stream.size() + node.count() <= limit)) {
      boolean isCovered =
          minId == null ? stream.size() - node.count() >= maxLength : node.last().isBefore(minId);
      trimNode(node, stream.size() - maxLength, minId);
      node = isCovered && mayRemoveAfter(node.last()) ? stream.nodeFrom(node.last().next()) : null;
    }
    return before - stream.size();
  }

  /** Spares each XADD a walk through the backlog of a slow group. */
  private boolean mayRemoveAfter(StreamId id) {
    return (policy == ReferencePolicy.ACKED && !groups.isEmpty())
        ? groups.stream()
            .allMatch(name -> Objects.requireNonNull(stream.group(name)).lastId().isAfter(id))
        : id.isBefore(StreamId.MAX);
  }

  private void trimNode(StreamValue.NodeSpan node, long excess, @Nullable StreamId minId) {
    // XTRIM can only remove the oldest entries; those after a kept one need XDEL.
    boolean isOldest = !stream.firstId().isBefore(node.first());
    long oldest = 0;
    List<StreamId> others = new ArrayList<>();
    StreamCursor cursor = stream.range(node.first(), node.last(), false);
    while (oldest + others.size() < excess
        && cursor.next()
        && (minId == null || cursor.id().isBefore(minId))) {
      if (!release(cursor.id())) {
        isOldest = false;
      } else if (isOldest) {
        oldest++;
      } else {
        others.add(cursor.id());
      }
    }
    if (oldest > 0) {
      stream.trimToLength(stream.size() - oldest, false, 0);
      call.propagate("XTRIM", key, "MAXLEN", stream.size());
    }
    others.forEach(this::delete);
    propagate();
  }

  /** Propagates the acknowledgements and deletions since the last call. */
  void propagate() {
    acknowledged.forEach((group, ids) -> call.propagate("XACK", key, group.toArray(), ids));
    acknowledged.clear();
    if (!deleted.isEmpty()) {
      call.propagate("XDEL", key, deleted);
      deleted.clear();
    }
  }
}
