package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.stream.ConsumerGroup;
import io.sentinelha.server.store.stream.PendingEntry;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * Implements XNACK. A released entry belongs to {@link ConsumerGroup#NO_CONSUMER} and has the
 * delivery time 0, so that any claim takes it, and Redis 7.0 can store and replicate it.
 */
final class StreamRelease {

  private static final CommandError BAD_COUNT =
      CommandError.of("ERR numids must be a positive integer");

  /** {@code deliveries} maps an entry's delivery count to its new one. */
  private record Options(List<StreamId> ids, LongUnaryOperator deliveries, boolean force) {}

  private StreamRelease() {}

  static void run(DataCall call) {
    Args args = call.args();
    StreamValue stream = call.limitedTo(args.count()).write(1, StreamValue.class);
    ConsumerGroup group = stream == null ? null : stream.groupToChange(args.slice(2));
    if (stream == null || group == null) {
      throw StreamGroups.noGroup(args.slice(1), args.slice(2), "");
    }
    Options options = parse(args);
    int released = 0;
    for (StreamId id : options.ids()) {
      PendingEntry before = group.pending(id);
      boolean exists = stream.contains(id);
      if (before != null || (options.force() && exists)) {
        long deliveries = options.deliveries().applyAsLong(before == null ? 0 : before.count());
        release(
            call, group, new PendingEntry(id, ConsumerGroup.NO_CONSUMER, 0, deliveries), exists);
        released++;
      }
    }
    call.reply().integer(released);
  }

  private static void release(
      DataCall call, ConsumerGroup group, PendingEntry entry, boolean exists) {
    if (exists) {
      if (group.consumer(entry.consumer()) == null) {
        group.addConsumer(entry.consumer(), call.now());
      }
      group.putPending(entry);
    } else {
      group.acknowledge(entry.id()); // As the propagated XCLAIM does with a deleted entry.
    }
    StreamGroups.propagateClaim(call, call.args().slice(1), group, entry);
    call.changed();
  }

  private static Options parse(Args args) {
    LongUnaryOperator deliveries = mode(args);
    List<StreamId> ids = List.of();
    boolean force = false;
    for (int i = 4; i < args.count(); i++) {
      boolean more = i + 1 < args.count();
      if (args.is(i, "IDS") && more) {
        ids = ids(args, i + 1);
        i += 1 + ids.size();
      } else if (args.is(i, "RETRYCOUNT") && more) {
        long count =
            CommandArguments.numberFrom(0, args, ++i, "ERR Invalid RETRYCOUNT value, must be >= 0");
        deliveries = before -> count;
      } else if (args.is(i, "FORCE")) {
        force = true;
      } else {
        throw CommandError.latin("ERR Unrecognized XNACK option '" + args.forErrorMessage(i) + "'");
      }
    }
    if (ids.isEmpty()) {
      throw CommandError.of("ERR syntax error, expected IDS keyword");
    }
    return new Options(ids, deliveries, force);
  }

  private static LongUnaryOperator mode(Args args) {
    if (args.is(3, "SILENT")) {
      return before -> Math.max(0, before - 1);
    }
    if (args.is(3, "FAIL")) {
      return before -> before;
    }
    if (args.is(3, "FATAL")) {
      return before -> Long.MAX_VALUE;
    }
    throw CommandError.of("ERR mode must be SILENT, FAIL, or FATAL");
  }

  private static List<StreamId> ids(Args args, int countAt) {
    long count = CommandArguments.atLeast(1, args, countAt, BAD_COUNT);
    if (count >= args.count() - countAt) {
      throw CommandError.of("ERR number of IDs doesn't match numids");
    }
    return StreamIds.all(args, countAt + 1, countAt + 1 + (int) count);
  }
}
