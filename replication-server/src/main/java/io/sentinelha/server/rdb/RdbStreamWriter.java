package io.sentinelha.server.rdb;

import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamConsumer;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;

/** Writes a stream value in the encoding of RDB version 10. */
record RdbStreamWriter(RdbOutput out) {

  void write(StreamValue stream) throws IOException {
    out.length(stream.nodeCount());
    stream.forEachNode((first, bytes, length) -> {
      out.length(16);
      raw(first);
      out.string(bytes, 0, length);
    });
    out.length(stream.size());
    id(stream.lastId());
    id(stream.firstId());
    id(stream.maxDeletedId());
    out.length(stream.entriesAdded());
    out.length(stream.groupCount());
    for (ConsumerGroup group : stream.groups()) {
      write(group);
    }
  }

  private void id(StreamId id) throws IOException {
    out.length(id.ms());
    out.length(id.seq());
  }

  private void raw(StreamId id) throws IOException {
    out.i64(Long.reverseBytes(id.ms()));
    out.i64(Long.reverseBytes(id.seq()));
  }

  private void write(ConsumerGroup group) throws IOException {
    out.string(group.name());
    id(group.lastId());
    out.length(group.entriesRead());
    out.length(group.pendingCount());
    for (PendingEntry each : group.pendingFrom(StreamId.MIN)) {
      raw(each.id());
      out.i64(each.deliveredAt());
      out.length(each.count());
    }
    out.length(group.consumerCount());
    for (StreamConsumer consumer : group.consumers()) {
      out.string(consumer.name());
      out.i64(consumer.seenAt());
      out.length(consumer.pendingCount());
      for (PendingEntry each : consumer.pendingFrom(StreamId.MIN)) {
        raw(each.id());
      }
    }
  }
}
