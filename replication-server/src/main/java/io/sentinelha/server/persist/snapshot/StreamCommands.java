package io.sentinelha.server.persist.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Encoder;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.stream.Consumer;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.Pending;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Encodes a stream value as the commands that recreate it, for an AOF rewrite. */
final class StreamCommands {

  private final Encoder out;
  private final ValueCommands.Pass pass;
  private final Slice key;

  StreamCommands(Encoder out, ValueCommands.Pass pass, Slice key) {
    this.out = out;
    this.pass = pass;
    this.key = key;
  }

  /** Starts a command of {@code words} arguments, and writes {@code beforeKey} and the key. */
  private void begin(int words, String... beforeKey) throws IOException {
    pass.now();
    out.array(words);
    for (String word : beforeKey) {
      word(word);
    }
    word(key);
  }

  private void word(String text) {
    out.bulk(text.getBytes(ISO_8859_1));
  }

  private void word(long number) {
    word(Long.toString(number));
  }

  private void word(Slice text) {
    out.bulk(text.array(), text.start(), text.length());
  }

  void write(StreamValue stream) throws IOException {
    StreamCursor cursor = stream.range(StreamId.MIN, StreamId.MAX, false);
    while (cursor.next()) {
      begin(3 + 2 * cursor.fields(), "XADD");
      word(cursor.id().toString());
      for (int i = 2 * cursor.fields(); i > 0; i--) {
        word(cursor.nextText());
      }
    }
    if (stream.size() == 0) {
      begin(7, "XADD");
      word("MAXLEN");
      word("0");
      word(stream.lastId().equals(StreamId.MIN) ? "0-1" : stream.lastId().toString());
      word("x");
      word("y");
    }
    begin(7, "XSETID");
    word(stream.lastId().toString());
    word("ENTRIESADDED");
    word(stream.entriesAdded());
    word("MAXDELETEDID");
    // XSETID rejects a MAXDELETEDID above the last ID, although XSETID can produce that state.
    StreamId deleted = stream.maxDeletedId();
    word((deleted.isAfter(stream.lastId()) ? stream.lastId() : deleted).toString());
    List<ConsumerGroup> groups = new ArrayList<>();
    stream.forEachGroup(groups::add);
    for (ConsumerGroup group : groups) {
      write(group);
    }
  }

  private void write(ConsumerGroup group) throws IOException {
    begin(7, "XGROUP", "CREATE");
    word(group.name());
    word(group.lastId().toString());
    word("ENTRIESREAD");
    word(group.entriesRead());
    List<Consumer> consumers = new ArrayList<>();
    group.forEachConsumer(consumers::add);
    for (Consumer consumer : consumers) {
      begin(5, "XGROUP", "CREATECONSUMER");
      word(group.name());
      word(consumer.name());
    }
    for (Pending each : group.pendings(StreamId.MIN, Integer.MAX_VALUE)) {
      begin(12, "XCLAIM");
      word(group.name());
      word(each.consumer());
      word("0");
      word(each.id().toString());
      word("TIME");
      word(each.deliveredAt());
      word("RETRYCOUNT");
      word(each.count());
      word("JUSTID");
      word("FORCE");
    }
  }
}
