package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamConsumer;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.ArrayList;
import java.util.List;

/** Implements XPENDING, which lists the entries that a group has not acknowledged. */
final class StreamPending {

  private StreamPending() {}

  static void run(DataCall call) {
    Args args = call.args();
    if (args.count() == 3) {
      summary(call.reply(), group(call));
      return;
    }
    if (args.count() < 6 || args.count() > 9) {
      throw CommandError.SYNTAX;
    }
    long idle = 0;
    int first = 3;
    if (args.is(3, "IDLE")) {
      idle = args.number(4);
      if (args.count() < 8) {
        throw CommandError.SYNTAX;
      }
      first = 5;
    }
    long most = Math.max(0, args.number(first + 2));
    StreamId start = StreamIds.start(args, first);
    StreamId end = StreamIds.end(args, first + 1);
    ConsumerGroup group = group(call);
    Iterable<PendingEntry> pending = group.pendingFrom(start);
    if (first + 3 < args.count()) {
      StreamConsumer consumer = group.consumer(args.slice(first + 3));
      pending = consumer == null ? List.of() : consumer.pendingFrom(start);
    }
    List<PendingEntry> found = new ArrayList<>();
    for (PendingEntry each : pending) {
      if (each.id().isAfter(end) || found.size() >= most) {
        break;
      }
      if (idle == 0 || call.now() - each.deliveredAt() >= idle) {
        found.add(each);
      }
    }
    list(call, found);
  }

  private static ConsumerGroup group(DataCall call) {
    StreamValue stream = call.read(1, StreamValue.class);
    ConsumerGroup group = stream == null ? null : stream.group(call.args().slice(2));
    if (group == null) {
      throw StreamGroups.noGroup(call.args().slice(1), call.args().slice(2), "");
    }
    return group;
  }

  private static void summary(ReplyBuffer reply, ConsumerGroup group) {
    reply.array(4).integer(group.pendingCount());
    PendingEntry first = group.firstPending();
    PendingEntry last = group.lastPending();
    if (first == null || last == null) {
      reply.nil().nil().nilArray();
      return;
    }
    reply.bulk(first.id().toString()).bulk(last.id().toString());
    List<StreamConsumer> busy = new ArrayList<>();
    group.consumers().forEach(busy::add);
    busy.removeIf(consumer -> consumer.pendingCount() == 0);
    reply.array(busy.size());
    busy.forEach(
        consumer -> reply.array(2).bulk(consumer.name()).bulk((long) consumer.pendingCount()));
  }

  private static void list(DataCall call, List<PendingEntry> found) {
    ReplyBuffer reply = call.reply();
    reply.array(found.size());
    for (PendingEntry each : found) {
      reply.array(4).bulk(each.id().toString()).bulk(each.consumer());
      boolean isReleased = each.deliveredAt() == 0 && each.consumer().length() == 0;
      reply
          .integer(isReleased ? -1 : Math.max(0, call.now() - each.deliveredAt()))
          .integer(each.count());
    }
  }
}
