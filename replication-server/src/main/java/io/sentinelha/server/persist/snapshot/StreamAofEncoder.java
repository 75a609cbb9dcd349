package io.sentinelha.server.persist.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamConsumer;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;

/** Encodes a stream value as the commands that recreate it, for an AOF rewrite. */
final class StreamAofEncoder {

  private final CommandOutput out;
  private final Slice key;

  StreamAofEncoder(CommandOutput out, Slice key) {
    this.out = out;
    this.key = key;
  }

  /**
   * Starts a command of {@code argumentCount} arguments, and writes {@code beforeKey} and the key.
   */
  private void begin(int argumentCount, String... beforeKey) throws IOException {
    out.array(argumentCount);
    for (String argument : beforeKey) {
      argument(argument);
    }
    argument(key);
  }

  private void argument(String text) throws IOException {
    out.bulk(text.getBytes(ISO_8859_1));
  }

  private void argument(long number) throws IOException {
    argument(Long.toString(number));
  }

  private void argument(Slice text) throws IOException {
    out.bulk(text.array(), text.start(), text.length());
  }

  void write(StreamValue stream) throws IOException {
    StreamCursor cursor = stream.range(StreamId.MIN, StreamId.MAX, false);
    while (cursor.next()) {
      begin(3 + 2 * cursor.fields(), "XADD");
      argument(cursor.id().toString());
      for (int i = 2 * cursor.fields(); i > 0; i--) {
        argument(cursor.nextText());
      }
    }
    if (stream.size() == 0) {
      begin(7, "XADD");
      argument("MAXLEN");
      argument("0");
      argument(stream.lastId().equals(StreamId.MIN) ? "0-1" : stream.lastId().toString());
      argument("x");
      argument("y");
    }
    begin(7, "XSETID");
    argument(stream.lastId().toString());
    argument("ENTRIESADDED");
    argument(stream.entriesAdded());
    argument("MAXDELETEDID");
    // XSETID rejects a MAXDELETEDID above the last ID, although XSETID can produce that state.
    StreamId deleted = stream.maxDeletedId();
    argument((deleted.isAfter(stream.lastId()) ? stream.lastId() : deleted).toString());
    for (ConsumerGroup group : stream.groups()) {
      write(group);
    }
  }

  private void write(ConsumerGroup group) throws IOException {
    begin(7, "XGROUP", "CREATE");
    argument(group.name());
    argument(group.lastId().toString());
    argument("ENTRIESREAD");
    argument(group.entriesRead());
    for (StreamConsumer consumer : group.consumers()) {
      begin(5, "XGROUP", "CREATECONSUMER");
      argument(group.name());
      argument(consumer.name());
    }
    for (PendingEntry each : group.pendingEntries()) {
      begin(12, "XCLAIM");
      argument(group.name());
      argument(each.consumer());
      argument("0");
      argument(each.id().toString());
      argument("TIME");
      argument(each.deliveredAt());
      argument("RETRYCOUNT");
      argument(each.count());
      argument("JUSTID");
      argument("FORCE");
    }
  }
}
