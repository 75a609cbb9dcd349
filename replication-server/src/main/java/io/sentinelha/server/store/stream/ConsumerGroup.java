package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A stream's consumer group: its last delivered ID, its consumers and its pending entries list.
 * Modify only an instance returned by {@link StreamValue#groupToChange}.
 */
public final class ConsumerGroup {

  /** The value of {@link #entriesRead()} when it cannot be determined. */
  public static final long UNKNOWN = -1;

  /** Owns the entries that XNACK has released. In Redis, XPENDING shows this name for them. */
  public static final Slice NO_CONSUMER = Slice.of(new byte[0]);

  static final Comparator<Slice> BY_BYTES =
      (a, b) ->
          Arrays.compareUnsigned(
              a.array(),
              a.start(),
              a.start() + a.length(),
              b.array(),
              b.start(),
              b.start() + b.length());

  /** Approximate bytes per pending entry, including its slots in two maps. */
  private static final int PENDING_BYTES = 112;

  private static final int CONSUMER_BYTES = 200;

  private final Slice name;
  private final CopyOnWriteSortedMap<StreamId, PendingEntry> pending;
  private final CopyOnWriteSortedMap<Slice, StreamConsumer> consumers;
  final Object owner;
  private final MemoryTally tally;
  private StreamId lastId;
  private long entriesRead;

  ConsumerGroup(Slice name, StreamId lastId, long entriesRead, Object owner, MemoryTally tally) {
    this.name = name;
    this.pending = new CopyOnWriteSortedMap<>(StreamId::compareTo);
    this.consumers = new CopyOnWriteSortedMap<>(BY_BYTES);
    this.owner = owner;
    this.tally = tally;
    this.lastId = lastId;
    this.entriesRead = entriesRead;
    tally.bytes += name.length();
    tally.noteName(name);
  }

  /** A copy-on-write copy for a new owner. */
  ConsumerGroup(ConsumerGroup other, Object owner, MemoryTally tally) {
    this.name = other.name;
    this.pending = other.pending.snapshot();
    this.consumers = other.consumers.snapshot();
    this.owner = owner;
    this.tally = tally;
    this.lastId = other.lastId;
    this.entriesRead = other.entriesRead;
  }

  long memory() {
    long bytes = name.length() + (long) PENDING_BYTES * pending.size();
    for (StreamConsumer consumer : consumers()) {
      bytes += CONSUMER_BYTES + consumer.name.length();
    }
    return bytes;
  }

  public Slice name() {
    return name;
  }

  /** The last entry that was delivered. */
  public StreamId lastId() {
    return lastId;
  }

  public void lastId(StreamId id) {
    lastId = id;
  }

  /** How many entries the stream had ever received up to the last ID, or {@link #UNKNOWN}. */
  public long entriesRead() {
    return entriesRead;
  }

  public void entriesRead(long count) {
    entriesRead = count;
  }

  // --- Consumers ---

  public int consumerCount() {
    return consumers.size();
  }

  public @Nullable StreamConsumer consumer(Slice consumerName) {
    return consumers.get(consumerName);
  }

  /** In name order. */
  public Iterable<StreamConsumer> consumers() {
    return consumers.values();
  }

  /** Adds a consumer; the name is copied. */
  public StreamConsumer addConsumer(Slice consumerName, long seenAt) {
    StreamConsumer consumer =
        new StreamConsumer(
            Slice.of(consumerName.toArray()),
            seenAt,
            new CopyOnWriteSortedMap<>(StreamId::compareTo),
            owner);
    consumers.put(consumer.name, consumer);
    tally.bytes += CONSUMER_BYTES + consumerName.length();
    tally.noteName(consumerName);
    return consumer;
  }

  /** Updates a consumer's seen time. */
  public void seen(Slice consumerName, long at) {
    StreamConsumer consumer = consumerToChange(consumerName);
    if (consumer != null) {
      consumer.seen(at);
    }
  }

  @SuppressWarnings("ReferenceEquality") // An owner token has only an identity.
  private @Nullable StreamConsumer consumerToChange(Slice consumerName) {
    StreamConsumer consumer = consumers.get(consumerName);
    if (consumer == null || consumer.owner == owner) {
      return consumer;
    }
    StreamConsumer owned =
        new StreamConsumer(consumer.name, consumer.seenAt(), consumer.pending.snapshot(), owner);
    consumers.put(owned.name, owned);
    return owned;
  }

  /** Removes a consumer; returns how many entries it had pending, or -1 if it does not exist. */
  public long removeConsumer(Slice consumerName) {
    StreamConsumer consumer = consumers.remove(consumerName);
    if (consumer == null) {
      return -1;
    }
    consumer.pending.values().forEach(entry -> pending.remove(entry.id()));
    int count = consumer.pending.size();
    tally.bytes -= CONSUMER_BYTES + consumerName.length() + (long) PENDING_BYTES * count;
    return count;
  }

  // --- Pending entries ---

  public Iterable<PendingEntry> pendingFrom(StreamId id) {
    return pending.valuesFrom(id);
  }

  public int pendingCount() {
    return pending.size();
  }

  public @Nullable PendingEntry pending(StreamId id) {
    return pending.get(id);
  }

  public @Nullable PendingEntry firstPending() {
    return pending.isEmpty() ? null : pending.first().value();
  }

  public @Nullable PendingEntry lastPending() {
    return pending.isEmpty() ? null : pending.last().value();
  }

  /** Assigns a pending entry to its consumer, which must exist, removing it from any other. */
  public void putPending(PendingEntry entry) {
    StreamConsumer consumer = consumerToChange(entry.consumer());
    if (consumer == null) {
      throw new IllegalArgumentException("no consumer " + entry.consumer());
    }
    Allocations.count(PENDING_BYTES);
    PendingEntry owned =
        new PendingEntry(entry.id(), consumer.name, entry.deliveredAt(), entry.count());
    PendingEntry before = pending.put(owned.id(), owned);
    if (before == null) {
      tally.bytes += PENDING_BYTES;
    } else if (!before.consumer().equals(owned.consumer())) {
      removeFromConsumer(before);
    }
    consumer.pending.put(owned.id(), owned);
  }

  /** Removes a pending entry; returns whether it was pending. */
  public boolean acknowledge(StreamId id) {
    PendingEntry entry = pending.remove(id);
    if (entry == null) {
      return false;
    }
    removeFromConsumer(entry);
    tally.bytes -= PENDING_BYTES;
    return true;
  }

  private void removeFromConsumer(PendingEntry entry) {
    StreamConsumer consumer = consumerToChange(entry.consumer());
    if (consumer != null) {
      consumer.pending.remove(entry.id());
    }
  }

  /** Approximate bytes used by the consumers and pending entries of one stream. */
  static final class MemoryTally {
    long bytes;
    int longestName;

    void noteName(Slice name) {
      longestName = Math.max(longestName, name.length());
    }
  }
}
