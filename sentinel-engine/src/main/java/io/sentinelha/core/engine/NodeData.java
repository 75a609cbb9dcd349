package io.sentinelha.core.engine;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What INFO shows of the data that a node holds. {@link DataOrder} compares two of them.
 *
 * @param history empty if it is unknown, or says nothing about the data
 * @param wasEmptied the process was seen as a replica without any data, and has not synced since
 */
public record NodeData(
    Optional<History> history, OptionalLong keys, KeyStats stats, boolean wasEmptied) {

  public static final NodeData UNKNOWN =
      new NodeData(Optional.empty(), OptionalLong.empty(), KeyStats.UNKNOWN, false);

  /** Data of which only the replication ID is known. */
  public static NodeData inHistory(String replicationId) {
    History history = new History(replicationId, "", History.NO_OFFSET, -1);
    return new NodeData(Optional.of(history), OptionalLong.empty(), KeyStats.UNKNOWN, false);
  }

  /** The data after an INFO reply. One from a node that is loading says nothing about it. */
  public NodeData updatedBy(NodeInfo reply, boolean isSameProcess) {
    if (reply.isLoading()) {
      return isSameProcess ? this : new NodeData(history, keys, stats, false);
    }
    Optional<History> reported = reply.history();
    if (!reply.isReplica()) {
      boolean isEmptied = wasEmptied && isSameProcess;
      return new NodeData(
          isEmptied ? reported.map(h -> new History(h.id(), "", h.offset(), 1)) : reported,
          reply.keys(),
          reply.keyStats(),
          isEmptied);
    }
    // After flushing for a full sync, Redis resets slave_repl_offset, but still reports the
    // replication ID and master_repl_offset of the data that it dropped.
    long offset = reply.upstream().offset().orElse(Long.MAX_VALUE);
    boolean hasFlushed = reported.filter(h -> offset < h.offset()).isPresent();
    boolean neverSynced = reply.upstream().link().downSeconds() < 0;
    boolean isEmptied =
        reply.keys().equals(OptionalLong.of(0))
            && !reply.upstream().link().isUp()
            && (hasFlushed || neverSynced);
    // An append-only file has no replication ID, so the server makes one up. A replica that is
    // pointed elsewhere looks the same, but keeps the ID that it had.
    boolean hasKeptId = isSameProcess && reported.filter(h -> hasId(h.id())).isPresent();
    boolean isMadeUp = neverSynced && offset <= 1 && !hasKeptId;
    return new NodeData(
        reported.filter(h -> !isEmptied && !isMadeUp), reply.keys(), reply.keyStats(), isEmptied);
  }

  /**
   * The same for a server of a lossless group that has not synced since its start or its promotion.
   * If its offset or its file shows writes, then clients have deleted its keys.
   */
  public NodeData trustingWrites(NodeInfo reply) {
    long offset = reply.upstream().offset().orElse(0);
    Optional<History> written = reply.history().filter(h -> offset > 1 && offset >= h.offset());
    if (written.isPresent() && reply.report().isEmpty() && !reply.isLoading()) {
      return new NodeData(written, keys, stats, false);
    }
    return history.isEmpty() && stats.aof().content() == AofState.Content.WRITES
        ? new NodeData(history, keys, stats, false)
        : this;
  }

  public boolean hasKeys() {
    return keys.orElse(0) > 0;
  }

  public boolean isEmpty() {
    return keys.equals(OptionalLong.of(0));
  }

  /** The offset in its own history; 0 without one. */
  public long offset() {
    return Math.max(0, history.map(History::offset).orElse(0L));
  }

  /** How much it took over from an earlier history, by a promotion or from a snapshot. */
  public long inheritedOffset() {
    return history.map(h -> Math.max(0, h.forkedAt() - 1)).orElse(0L);
  }

  /** Whether its history began with a promotion, or with a start from a snapshot. */
  public boolean hasForked() {
    return history.filter(h -> h.forkedAt() >= 0).isPresent();
  }

  /** Whether the two have a replication ID in common, even one with no writes. */
  public boolean sharesIdWith(NodeData other) {
    return ids().anyMatch(other::hasId);
  }

  /** Whether this is its current or its previous replication ID. */
  public boolean hasId(String id) {
    return ids().anyMatch(id::equals);
  }

  private Stream<String> ids() {
    return history.stream()
        .flatMap(h -> hasForked() ? Stream.of(h.id(), h.previousId()) : Stream.of(h.id()))
        .filter(id -> !id.isEmpty());
  }

  /** Whether nothing shows that the process ever had data other than its own clients' writes. */
  public boolean startedEmpty() {
    return wasEmptied || (stats.load() != KeyStats.Load.DATA && inheritedOffset() == 0);
  }

  /** Whether both are in the same replication history now. */
  public boolean hasIdOf(NodeData other) {
    return history.isPresent() && history.map(History::id).equals(other.history.map(History::id));
  }

  /**
   * Up to which offset this node has the writes of the other's history; empty if the two have no
   * replication ID in common. It can exceed the other's offset, which may have been read earlier.
   */
  public OptionalLong progressIn(NodeData other) {
    if (history.isEmpty() || other.history.isEmpty()) {
      return OptionalLong.empty();
    }
    History own = history.get();
    History theirs = other.history.get();
    if (has(theirs.id())) {
      return OptionalLong.of(own.heldOf(theirs.id()));
    }
    return other.inheritedOffset() > 0 && has(theirs.previousId())
        ? OptionalLong.of(Math.min(own.heldOf(theirs.previousId()), other.inheritedOffset()))
        : OptionalLong.empty();
  }

  /** Whether the other has all of this data. Within one history, its offset may just be older. */
  public boolean isContainedIn(NodeData other) {
    return hasIdOf(other) || other.progressIn(this).orElse(-1) >= offset();
  }

  /** Whether the other's history was forked from this one, by a promotion or a restart. */
  public boolean continuesIn(NodeData other) {
    return history.isPresent()
        && other.history.map(History::previousId).equals(history.map(History::id));
  }

  private boolean has(String id) {
    return history
        .filter(h -> h.id().equals(id) || (inheritedOffset() > 0 && h.previousId().equals(id)))
        .isPresent();
  }
}
