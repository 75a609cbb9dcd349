package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;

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

  public Iterable<PendingEntry> pendingFrom(StreamId id) {
    return pending.valuesFrom(id);
  }
}
