package io.sentinelha.server.persist.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.DoubleFormat;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.Items;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.collection.HashValue;
import io.sentinelha.server.store.collection.ListValue;
import io.sentinelha.server.store.collection.SetValue;
import io.sentinelha.server.store.collection.ZsetValue;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamConsumer;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;
import java.util.List;

/** Encodes a collection as the commands that recreate it, with up to 64 elements per command. */
record CollectionAofEncoder(CommandOutput out, Slice key) {

  private static final long MAX_ELEMENTS = 64;

  private static Slice ascii(String text) {
    return Slice.of(text.getBytes(ISO_8859_1));
  }

  @SuppressWarnings(
      "IfChainToSwitch") // A pattern switch is linked on first use, while clients wait.
  void write(Value value) throws IOException {
    if (value instanceof HashValue hash) {
      write(hash);
    } else if (value instanceof ListValue list) {
      write(list);
    } else if (value instanceof SetValue set) {
      write(set);
    } else if (value instanceof ZsetValue zset) {
      write(zset);
    } else if (value instanceof StreamValue stream) {
      write(stream);
    } else {
      throw new IllegalStateException("no AOF encoding for " + value.getClass());
    }
  }

  /** Starts a new command at the first element, and whenever the current command is full. */
  private void element(String command, long index, Value value, int argumentsPerElement)
      throws IOException {
    long batch =
        Math.min(MAX_ELEMENTS, 1 + CommandOutput.COMMAND_BYTES / (1 + value.largestElement()));
    if (index % batch == 0) {
      out.array((int) (2 + argumentsPerElement * Math.min(batch, value.size() - index)));
      out.bulk(ascii(command)).bulk(key);
    }
  }

  private void write(HashValue hash) throws IOException {
    long index = 0;
    for (HashValue.Cursor cursor = hash.cursor(); cursor.next(); index++) {
      element("HMSET", index, hash, 2);
      out.bulk(cursor.name().slice()).bulk(cursor.value().slice());
    }
    for (HashValue.Cursor cursor = hash.cursor(); hash.hasExpiringFields() && cursor.next(); ) {
      long at = hash.expiryOf(cursor.name().slice());
      if (at != Items.NEVER) {
        out.write("HPEXPIREAT", key, at, "FIELDS", 1, cursor.name().slice());
      }
    }
  }

  private void write(ListValue list) throws IOException {
    long index = 0;
    for (ListValue.Cursor cursor = list.cursor(0, false); cursor.next(); index++) {
      element("RPUSH", index, list, 1);
      out.bulk(cursor.element().slice());
    }
  }

  private void write(SetValue set) throws IOException {
    long index = 0;
    for (SetValue.Cursor cursor = set.cursor(); cursor.next(); index++) {
      element("SADD", index, set, 1);
      out.bulk(cursor.member().slice());
    }
  }

  private void write(ZsetValue zset) throws IOException {
    long index = 0;
    for (ZsetValue.Cursor cursor = zset.cursor(0, false); cursor.next(); index++) {
      element("ZADD", index, zset, 2);
      out.bulk(ascii(DoubleFormat.format(cursor.score()))).bulk(cursor.member().slice());
    }
  }

  private void write(StreamValue stream) throws IOException {
    for (StreamCursor cursor = stream.range(StreamId.MIN, StreamId.MAX, false); cursor.next(); ) {
      out.array(3 + 2 * cursor.fields());
      out.bulk(ascii("XADD")).bulk(key).bulk(ascii(cursor.id().toString()));
      for (int i = 2 * cursor.fields(); i > 0; i--) {
        out.bulk(cursor.nextText());
      }
    }
    StreamId last = stream.lastId();
    if (stream.size() == 0) {
      out.write("XADD", key, "MAXLEN", 0, last.equals(StreamId.MIN) ? last.next() : last, "x", "y");
    }
    // XSETID rejects a MAXDELETEDID above the last ID, although XSETID can produce that state.
    StreamId deleted = stream.maxDeletedId().isAfter(last) ? last : stream.maxDeletedId();
    out.write("XSETID", key, last, "ENTRIESADDED", stream.entriesAdded(), "MAXDELETEDID", deleted);
    for (ConsumerGroup group : stream.groups()) {
      write(group);
    }
  }

  private void write(ConsumerGroup group) throws IOException {
    Slice name = group.name();
    out.write("XGROUP", "CREATE", key, name, group.lastId(), "ENTRIESREAD", group.entriesRead());
    for (StreamConsumer consumer : group.consumers()) {
      out.write("XGROUP", "CREATECONSUMER", key, name, consumer.name());
    }
    for (PendingEntry each : group.pendingFrom(StreamId.MIN)) {
      List<Object> delivery = List.of("TIME", each.deliveredAt(), "RETRYCOUNT", each.count());
      out.write("XCLAIM", key, name, each.consumer(), 0, each.id(), delivery, "JUSTID", "FORCE");
    }
  }
}
