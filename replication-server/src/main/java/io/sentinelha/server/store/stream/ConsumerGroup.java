package io.sentinelha.server.store.stream;

import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A stream's consumer group: its last delivered ID, its consumers and its pending entries list.
 * Modify only an instance returned by {@link StreamValue#groupToChange}.
 */
public final class ConsumerGroup {

  /** The value of {@link #entriesRead()} when it cannot be determined. */
  public static final long UNKNOWN = -1;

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
  public static final int PENDING_BYTES = 112;

  private static final int CONSUMER_BYTES = 200;

  private final Slice name;
  private final Sorted<StreamId, Pending> pending;
  private final Sorted<Slice, Consumer> consumers;
  final Object owner;
  private final Tally tally;
  private StreamId lastId;
  private long entriesRead;

  private ConsumerGroup(
      Slice name,
      Sorted<StreamId, Pending> pending,
      Sorted<Slice, Consumer> consumers,
      Object owner,
      Tally tally,
      StreamId lastId,
      long entriesRead) {
    this.name = name;
    this.pending = pending;
    this.consumers = consumers;
    this.owner = owner;
    this.tally = tally;
    this.lastId = lastId;
    this.entriesRead = entriesRead;
  }

  ConsumerGroup(Slice name, StreamId lastId, long entriesRead, Object owner, Tally tally) {
    this(
        name,
        new Sorted<>(Comparator.<StreamId>naturalOrder()),
        new Sorted<>(BY_BYTES),
        owner,
        tally,
        lastId,
        entriesRead);
  }

  /** A copy-on-write copy for a new owner. */
  ConsumerGroup next(Object forOwner) {
    return new ConsumerGroup(
        name, pending.snapshot(), consumers.snapshot(), forOwner, tally, lastId, entriesRead);
  }

  ConsumerGroup copy(Object forOwner, Tally other) {
    ConsumerGroup twin = new ConsumerGroup(name, lastId, entriesRead, forOwner, other);
    forEachConsumer(consumer -> twin.addConsumer(consumer.name, consumer.seenAt()));
    forEachPending(
        StreamId.MIN,
        each -> {
          twin.pend(each);
          return true;
        });
    return twin;
  }

  long memory() {
    return (long) PENDING_BYTES * pending.size() + (long) CONSUMER_BYTES * consumers.size();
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

  public @Nullable Consumer consumer(Slice who) {
    return consumers.get(who);
  }

  /** Visits the consumers in name order. */
  public void forEachConsumer(java.util.function.Consumer<Consumer> taker) {
    for (Sorted<Slice, Consumer>.Place at = consumers.first(); !at.isEnd(); at.next()) {
      taker.accept(at.value());
    }
  }

  /** Adds a consumer; the name is copied. */
  public Consumer addConsumer(Slice who, long seenAt) {
    Consumer consumer = new Consumer(Slice.of(who.toArray()), seenAt, owner);
    consumers.put(consumer.name, consumer);
    tally.bytes += CONSUMER_BYTES;
    return consumer;
  }

  /** Updates a consumer's seen time. */
  public void seen(Slice who, long at) {
    Consumer consumer = consumerToChange(who);
    if (consumer != null) {
      consumer.seen(at);
    }
  }

  private @Nullable Consumer consumerToChange(Slice who) {
    Consumer consumer = consumers.get(who);
    if (consumer == null || consumer.owner == owner) {
      return consumer;
    }
    Consumer mine =
        new Consumer(consumer.name, consumer.seenAt(), consumer.pending.snapshot(), owner);
    consumers.put(mine.name, mine);
    return mine;
  }

  /** Removes a consumer; returns how many entries it had pending, or -1 if it does not exist. */
  public long removeConsumer(Slice who) {
    Consumer consumer = consumers.remove(who);
    if (consumer == null) {
      return -1;
    }
    for (Sorted<StreamId, Pending>.Place at = consumer.pending.first(); !at.isEnd(); at.next()) {
      pending.remove(at.key());
    }
    int count = consumer.pending.size();
    tally.bytes -= CONSUMER_BYTES + (long) PENDING_BYTES * count;
    return count;
  }

  // --- Pending entries ---

  public int pendingCount() {
    return pending.size();
  }

  public @Nullable Pending pending(StreamId id) {
    return pending.get(id);
  }

  public @Nullable Pending firstPending() {
    return pending.isEmpty() ? null : pending.first().value();
  }

  public @Nullable Pending lastPending() {
    return pending.isEmpty() ? null : pending.last().value();
  }

  /** Visits the pending entries from an ID on, until the predicate returns false. */
  public void forEachPending(StreamId from, Predicate<Pending> taker) {
    forEach(pending, from, taker);
  }

  /** Like {@link #forEachPending(StreamId, Predicate)}, for one consumer. */
  public void forEachPending(Consumer of, StreamId from, Predicate<Pending> taker) {
    forEach(of.pending, from, taker);
  }

  private static void forEach(
      Sorted<StreamId, Pending> table, StreamId from, Predicate<Pending> taker) {
    Sorted<StreamId, Pending>.Place at = table.ceiling(from);
    while (!at.isEnd() && taker.test(at.value())) {
      at.next();
    }
  }

  public List<Pending> pendings(StreamId from, long most) {
    return first(pending, from, most);
  }

  public List<Pending> pendings(Consumer of, StreamId from, long most) {
    return first(of.pending, from, most);
  }

  private static List<Pending> first(Sorted<StreamId, Pending> table, StreamId from, long most) {
    List<Pending> found = new ArrayList<>();
    for (var at = table.ceiling(from); !at.isEnd() && found.size() < most; at.next()) {
      found.add(at.value());
    }
    return found;
  }

  /** Assigns a pending entry to its consumer, which must exist, removing it from any other. */
  public void pend(Pending entry) {
    Consumer consumer = consumerToChange(entry.consumer());
    if (consumer == null) {
      throw new IllegalArgumentException("no consumer " + entry.consumer());
    }
    Pending mine = new Pending(entry.id(), consumer.name, entry.deliveredAt(), entry.count());
    Pending before = pending.put(mine.id(), mine);
    if (before == null) {
      tally.bytes += PENDING_BYTES;
    } else if (!before.consumer().equals(mine.consumer())) {
      take(before);
    }
    consumer.pending.put(mine.id(), mine);
  }

  /** Removes a pending entry; returns whether it was pending. */
  public boolean acknowledge(StreamId id) {
    Pending entry = pending.remove(id);
    if (entry == null) {
      return false;
    }
    take(entry);
    tally.bytes -= PENDING_BYTES;
    return true;
  }

  private void take(Pending entry) {
    Consumer consumer = consumerToChange(entry.consumer());
    if (consumer != null) {
      consumer.pending.remove(entry.id());
    }
  }

  /** Approximate bytes used by the consumers and pending entries of one stream. */
  static final class Tally {
    long bytes;
  }
}
