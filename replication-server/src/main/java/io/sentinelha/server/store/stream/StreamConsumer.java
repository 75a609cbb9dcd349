package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;
import java.util.Comparator;

/** A member of a {@link ConsumerGroup}, with its own pending entries. */
public final class StreamConsumer {

  final Slice name;
  final CopyOnWriteSortedMap<StreamId, PendingEntry> pending;
  final Object owner;
  private long seenAt;

  StreamConsumer(
      Slice name, long seenAt, CopyOnWriteSortedMap<StreamId, PendingEntry> pending, Object owner) {
    this.name = name;
    this.seenAt = seenAt;
    this.pending = pending;
    this.owner = owner;
  }

  StreamConsumer(Slice name, long seenAt, Object owner) {
    this(name, seenAt, new CopyOnWriteSortedMap<>(Comparator.<StreamId>naturalOrder()), owner);
  }

  public Slice name() {
    return name;
  }

  /** The time of its last activity, in Unix milliseconds. */
  public long seenAt() {
    return seenAt;
  }

  void seen(long at) {
    seenAt = at;
  }

  public int pendingCount() {
    return pending.size();
  }

  public Iterable<PendingEntry> pendingEntries() {
    return pending.values();
  }
}
