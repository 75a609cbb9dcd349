package io.sentinelha.server.command.stream;

import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;

/** Writes stream entries into replies. */
final class StreamReplies {

  private StreamReplies() {}

  /** Writes up to {@code most} entries of an ID range as an array. */
  static void range(
      ReplyBuffer reply,
      StreamValue stream,
      StreamId least,
      StreamId greatest,
      long most,
      boolean backwards) {
    long count = stream.count(least, greatest, backwards, most);
    reply.array(count);
    StreamCursor cursor = stream.range(least, greatest, backwards);
    for (long left = count; left > 0 && cursor.next(); left--) {
      entry(reply, cursor);
    }
  }

  /** Writes the cursor's current entry: its ID, then its fields and values. */
  static void entry(ReplyBuffer reply, StreamCursor cursor) {
    reply.array(2).bulk(cursor.id().toString());
    int texts = 2 * cursor.fields();
    reply.array(texts);
    for (int i = 0; i < texts; i++) {
      reply.bulk(cursor.nextText());
    }
  }

  /** Writes one entry; returns false and writes nothing if it does not exist. */
  static boolean entry(ReplyBuffer reply, StreamValue stream, StreamId id) {
    StreamCursor cursor = stream.range(id, id, false);
    if (!cursor.next()) {
      return false;
    }
    entry(reply, cursor);
    return true;
  }
}
