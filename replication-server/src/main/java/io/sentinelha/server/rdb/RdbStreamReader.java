package io.sentinelha.server.rdb;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a stream value from RDB data: nodes, counters, consumer groups and pending entries. */
final class RdbStreamReader {

  private static final Logger log = LoggerFactory.getLogger(RdbStreamReader.class);
  private static final int ID = 16;

  private final int type;
  private final RdbInput in;
  private final StreamValue stream = new StreamValue();

  private record Delivery(long at, long count) {}

  private RdbStreamReader(int type, RdbInput in) {
    this.type = type;
    this.in = in;
  }

  static StreamValue read(int type, RdbInput in) throws IOException {
    RdbStreamReader reader = new RdbStreamReader(type, in);
    reader.nodes();
    reader.counters();
    for (long left = in.count(1); left > 0; left--) {
      reader.group();
    }
    if (type >= RdbTypes.STREAM_4) {
      reader.producers();
    }
    return reader.stream;
  }

  /** Reads the idempotent producer section, which Redis 8.6 writes for every stream. */
  private void producers() throws IOException {
    in.length(); // Retention time.
    in.length(); // Entries kept per producer.
    long producers = in.count(2);
    for (long left = producers; left > 0; left--) {
      in.string();
      for (long records = in.count(3); records > 0; records--) {
        in.string();
        id();
      }
    }
    if (producers > 0) {
      log.warn(
          "A stream is loaded with all its entries, but without the deduplication records of {}"
              + " producers, because this server does not support XADD IDMP",
          producers);
    }
    in.length(); // Entries added.
    in.length(); // Duplicates detected.
  }

  private void nodes() throws IOException {
    for (long left = in.count(2); left > 0; left--) {
      byte[] first = in.string();
      if (first.length != ID) {
        throw in.corrupt("a stream ID of " + first.length + " bytes instead of 16");
      }
      ListpackCursor elements = new ListpackCursor(in);
      if (!stream.addNode(id(first), elements.bytes)) {
        throw elements.corrupt("invalid stream node");
      }
    }
  }

  private static StreamId id(byte[] bytes) {
    ByteBuffer both = ByteBuffer.wrap(bytes);
    return new StreamId(both.getLong(), both.getLong());
  }

  /** Reads an ID that is encoded as two lengths. */
  private StreamId id() throws IOException {
    return new StreamId(in.length(), in.length());
  }

  private void counters() throws IOException {
    long size = in.length();
    StreamId last = id();
    StreamId maxDeleted = StreamId.MIN;
    long added = size;
    if (type != RdbTypes.STREAM) {
      id(); // The first ID, which the nodes also give.
      maxDeleted = id();
      added = in.length();
    }
    if (size != stream.size() || stream.lastEntryId().isAfter(last)) {
      throw in.corrupt("a stream's length or last ID does not match its entries");
    }
    stream.restore(last, maxDeleted, added);
  }

  private void group() throws IOException {
    byte[] name = in.string();
    StreamId last = id();
    // The first stream encoding lacks entries-read.
    long read = type == RdbTypes.STREAM ? stream.entriesUpTo(last) : in.length();
    ConsumerGroup group = stream.addGroup(Slice.of(name), last, read);
    if (group == null) {
      throw in.corrupt("duplicate consumer group in a stream");
    }
    Map<StreamId, Delivery> deliveries = new HashMap<>();
    for (long left = in.count(ID + 9); left > 0; left--) {
      StreamId id = id(in.bytes(ID));
      if (deliveries.put(id, new Delivery(in.i64(), in.length())) != null) {
        throw in.corrupt("an entry is pending twice in a group");
      }
    }
    for (long left = in.count(10); left > 0; left--) {
      consumer(group, deliveries);
    }
    if (type >= RdbTypes.STREAM_5) {
      released(group, deliveries);
    }
    if (!deliveries.isEmpty()) {
      throw in.corrupt("a pending entry has no consumer");
    }
  }

  private void consumer(ConsumerGroup group, Map<StreamId, Delivery> deliveries)
      throws IOException {
    Slice name = Slice.of(in.string());
    long seen = in.i64();
    if (type >= RdbTypes.STREAM_3) {
      in.i64(); // The active time, which Redis 7.0 does not have.
    }
    if (group.consumer(name) != null) {
      throw in.corrupt("duplicate consumer in a group");
    }
    group.addConsumer(name, seen);
    assign(in.count(ID), group, name, deliveries);
  }

  /** Reads the entries that XNACK has released. */
  private void released(ConsumerGroup group, Map<StreamId, Delivery> deliveries)
      throws IOException {
    long count = in.count(ID);
    if (count > 0 && group.consumer(ConsumerGroup.NO_CONSUMER) == null) {
      group.addConsumer(ConsumerGroup.NO_CONSUMER, 0);
    }
    assign(count, group, ConsumerGroup.NO_CONSUMER, deliveries);
  }

  private void assign(
      long count, ConsumerGroup group, Slice name, Map<StreamId, Delivery> deliveries)
      throws IOException {
    for (long left = count; left > 0; left--) {
      StreamId id = id(in.bytes(ID));
      Delivery delivery = deliveries.remove(id);
      if (delivery == null) {
        throw in.corrupt("a consumer's entry is not pending or belongs to another consumer");
      }
      group.putPending(new PendingEntry(id, name, delivery.at(), delivery.count()));
    }
  }
}
