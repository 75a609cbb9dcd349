package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.command.SubcommandHelp;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamConsumer;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.List;

/** Implements XINFO STREAM, GROUPS and CONSUMERS. */
final class StreamInfo {

  private static final long DEFAULT_COUNT = 10;

  private StreamInfo() {}

  static void register(DataCommandRegistry registry) {
    registry
        .on("xinfo|stream", StreamInfo::stream)
        .on("xinfo|groups", StreamInfo::groups)
        .on("xinfo|consumers", StreamInfo::consumers);
  }

  private static StreamValue find(DataCall call) {
    StreamValue stream = call.read(2, StreamValue.class);
    if (stream == null) {
      throw CommandError.NO_SUCH_KEY;
    }
    return stream;
  }

  private static void stream(DataCall call) {
    StreamValue stream = find(call);
    Args args = call.args();
    boolean full = args.count() > 3;
    long limit = DEFAULT_COUNT;
    boolean hasCount = args.count() == 6 && args.is(4, "COUNT");
    if (full && !(args.is(3, "FULL") && (args.count() == 4 || hasCount))) {
      throw SubcommandHelp.wrongSubcommand(args, "XINFO");
    }
    if (hasCount) {
      long given = args.number(5);
      limit = given < 0 ? DEFAULT_COUNT : given == 0 ? Long.MAX_VALUE : given;
    }
    ReplyBuffer reply = call.reply();
    reply.map(full ? 9 : 10);
    reply.bulk("length").integer(stream.size());
    reply.bulk("radix-tree-keys").integer(stream.nodeCount());
    reply.bulk("radix-tree-nodes").integer(RadixNodeCounter.of(stream));
    reply.bulk("last-generated-id").bulk(stream.lastId().toString());
    reply.bulk("max-deleted-entry-id").bulk(stream.maxDeletedId().toString());
    reply.bulk("entries-added").integer(stream.entriesAdded());
    reply.bulk("recorded-first-entry-id").bulk(stream.firstId().toString());
    if (full) {
      StreamReplies.range(reply.bulk("entries"), stream, StreamId.MIN, StreamId.MAX, limit, false);
      fullGroups(call, stream, limit);
    } else {
      reply.bulk("groups").integer(stream.groupCount());
      edge(reply.bulk("first-entry"), stream, stream.firstId());
      edge(reply.bulk("last-entry"), stream, stream.lastEntryId());
    }
  }

  private static void edge(ReplyBuffer reply, StreamValue stream, StreamId id) {
    if (stream.size() == 0 || !StreamReplies.entry(reply, stream, id)) {
      reply.nil();
    }
  }

  private static void fullGroups(DataCall call, StreamValue stream, long limit) {
    ReplyBuffer reply = call.reply();
    reply.bulk("groups").array(stream.groupCount());
    for (ConsumerGroup group : stream.groups()) {
      reply.map(7).bulk("name").bulk(group.name());
      reply.bulk("last-delivered-id").bulk(group.lastId().toString());
      position(reply, stream, group);
      reply.bulk("pel-count").integer(group.pendingCount());
      List<PendingEntry> pending = PendingEntry.first(limit, group.pendingFrom(StreamId.MIN));
      reply.bulk("pending").array(pending.size());
      for (PendingEntry each : pending) {
        reply.array(4).bulk(each.id().toString());
        reply.bulk(each.consumer()).integer(each.deliveredAt()).integer(each.count());
      }
      reply.bulk("consumers").array(group.consumerCount());
      group.consumers().forEach(consumer -> fullConsumer(reply, consumer, limit));
    }
  }

  private static void fullConsumer(ReplyBuffer reply, StreamConsumer consumer, long limit) {
    reply.map(4).bulk("name").bulk(consumer.name());
    reply.bulk("seen-time").integer(consumer.seenAt());
    reply.bulk("pel-count").integer(consumer.pendingCount());
    List<PendingEntry> pending = PendingEntry.first(limit, consumer.pendingFrom(StreamId.MIN));
    reply.bulk("pending").array(pending.size());
    for (PendingEntry each : pending) {
      reply.array(3).bulk(each.id().toString());
      reply.integer(each.deliveredAt()).integer(each.count());
    }
  }

  /** Writes {@code entries-read} and {@code lag}, each nil if it is unknown. */
  private static void position(ReplyBuffer reply, StreamValue stream, ConsumerGroup group) {
    long read = group.entriesRead();
    integerOrNil(reply.bulk("entries-read"), read != ConsumerGroup.UNKNOWN, read);
    if (stream.entriesAdded() == 0
        || read == ConsumerGroup.UNKNOWN
        || stream.hasGapFrom(group.lastId())) {
      read = stream.entriesUpTo(group.lastId());
    }
    integerOrNil(reply.bulk("lag"), read != ConsumerGroup.UNKNOWN, stream.entriesAdded() - read);
  }

  private static void integerOrNil(ReplyBuffer reply, boolean isKnown, long value) {
    if (isKnown) {
      reply.integer(value);
    } else {
      reply.nil();
    }
  }

  private static void groups(DataCall call) {
    StreamValue stream = find(call);
    ReplyBuffer reply = call.reply();
    reply.array(stream.groupCount());
    for (ConsumerGroup group : stream.groups()) {
      reply.map(6).bulk("name").bulk(group.name());
      reply.bulk("consumers").integer(group.consumerCount());
      reply.bulk("pending").integer(group.pendingCount());
      reply.bulk("last-delivered-id").bulk(group.lastId().toString());
      position(reply, stream, group);
    }
  }

  private static void consumers(DataCall call) {
    StreamValue stream = find(call);
    ConsumerGroup group = stream.group(call.args().slice(3));
    if (group == null) {
      throw StreamGroups.noSuchGroup(call.args().slice(2), call.args().slice(3));
    }
    ReplyBuffer reply = call.reply();
    reply.array(group.consumerCount());
    for (StreamConsumer consumer : group.consumers()) {
      reply.map(3).bulk("name").bulk(consumer.name());
      reply.bulk("pending").integer(consumer.pendingCount());
      reply.bulk("idle").integer(Math.max(0, call.now() - consumer.seenAt()));
    }
  }
}
