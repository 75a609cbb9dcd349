package io.sentinelha.server.command.stream;

import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamConsumer;
import io.sentinelha.server.store.stream.StreamCursor;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.List;

/**
 * Delivers entries for XREADGROUP: writes the reply, records them as pending and propagates that.
 */
record StreamDelivery(
    DataCall call, Slice key, StreamValue stream, ConsumerGroup group, Slice consumer) {

  /** Delivers entries that the group has not read yet. */
  void deliverNew(long limit, boolean noAck) {
    ReplyBuffer reply = call.reply();
    StreamId from = group.lastId().next();
    long count = stream.count(from, StreamId.MAX, false, limit);
    reply.array(count);
    StreamCursor cursor = stream.range(from, StreamId.MAX, false);
    for (long left = count; left > 0 && cursor.next(); left--) {
      StreamId id = cursor.id();
      advance(id);
      StreamReplies.entry(reply, cursor);
      if (!noAck) {
        PendingEntry entry = new PendingEntry(id, consumer, call.now(), 1);
        group.putPending(entry);
        StreamGroups.propagateClaim(call, key, group, entry);
      }
    }
    if (count > 0) { // XCLAIM does not carry the number of entries read, which gives the lag.
      StreamGroups.propagatePosition(call, key, group);
    }
  }

  private void advance(StreamId id) {
    if (group.entriesRead() != ConsumerGroup.UNKNOWN && !stream.hasGapFrom(id)) {
      group.entriesRead(group.entriesRead() + 1);
    } else if (stream.entriesAdded() > 0) {
      group.entriesRead(stream.entriesUpTo(id));
    }
    group.lastId(id);
  }

  /** Delivers this consumer's pending entries after an ID again. */
  void deliverPending(StreamId after, long limit) {
    ReplyBuffer reply = call.reply();
    StreamConsumer member = group.consumer(consumer);
    List<PendingEntry> mine =
        member == null ? List.of() : PendingEntry.first(limit, member.pendingFrom(after.next()));
    reply.array(mine.size());
    for (PendingEntry each : mine) {
      if (StreamReplies.entry(reply, stream, each.id())) {
        PendingEntry again = each.delivered(call.now(), PendingEntry.nextCount(each.count()));
        group.putPending(again);
        // Redis does not replicate this, so a failover resets the count that detects poison
        // entries.
        StreamGroups.propagateClaim(call, key, group, again);
      } else {
        reply.array(2).bulk(each.id().toString()).nilArray(); // It was deleted meanwhile.
      }
    }
  }
}
