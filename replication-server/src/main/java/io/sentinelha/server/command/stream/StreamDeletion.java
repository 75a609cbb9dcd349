package io.sentinelha.server.command.stream;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.keyspace.NotificationClass;
import io.sentinelha.server.store.stream.StreamId;
import io.sentinelha.server.store.stream.StreamValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements XDELEX and XACKDEL, which reply with an outcome for each ID. */
final class StreamDeletion {

  private static final int NOT_FOUND = -1;
  private static final int DELETED = 1;
  private static final int STILL_REFERENCED = 2;
  private static final CommandError BAD_COUNT =
      CommandError.of("ERR Number of IDs must be a positive integer");

  /** The policy, and the position of the IDs among the arguments. */
  private record Options(ReferencePolicy policy, int firstId, int count) {}

  private StreamDeletion() {}

  static void register(DataCommandRegistry registry) {
    registry
        .on("xdelex", call -> run(call, null))
        .on("xackdel", call -> run(call, call.args().slice(2)));
  }

  private static void run(DataCall call, @Nullable Slice group) {
    StreamValue stream = call.limitedTo(call.args().count()).write(1, StreamValue.class);
    Options options = parse(call.args(), group == null ? 2 : 3);
    if (stream == null || (group != null && stream.group(group) == null)) {
      call.reply().array(options.count());
      for (int i = 0; i < options.count(); i++) {
        call.reply().integer(NOT_FOUND);
      }
      return;
    }
    List<StreamId> ids =
        StreamIds.all(call.args(), options.firstId(), options.firstId() + options.count());
    EntryRemover remover = new EntryRemover(call, stream, options.policy());
    long before = stream.size();
    call.reply().array(ids.size());
    ids.forEach(id -> call.reply().integer(delete(remover, group, id)));
    remover.propagate();
    if (stream.size() < before) {
      call.changed(1, NotificationClass.STREAM, "xdel", before - stream.size());
    }
  }

  private static int delete(EntryRemover remover, @Nullable Slice group, StreamId id) {
    if (group != null && !remover.acknowledge(group, id)) {
      return NOT_FOUND;
    }
    if (!remover.release(id)) {
      return STILL_REFERENCED;
    }
    // For XACKDEL, a pending entry counts as found even if it was deleted earlier.
    return remover.delete(id) || group != null ? DELETED : NOT_FOUND;
  }

  private static Options parse(Args args, int from) {
    ReferencePolicy policy = null;
    int firstId = 0;
    long count = 0;
    int at = from;
    while (at < args.count()) {
      ReferencePolicy named = ReferencePolicy.named(args, at);
      if (named != null && policy == null) {
        policy = named;
        at++;
      } else if (args.is(at, "IDS") && at + 1 < args.count()) {
        count = CommandArguments.atLeast(1, args, at + 1, BAD_COUNT);
        firstId = at + 2;
        if (count > args.count() - firstId) {
          throw CommandError.of("ERR The `numids` parameter must match the number of arguments");
        }
        at = firstId + (int) count;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new Options(policy == null ? ReferencePolicy.KEEPREF : policy, firstId, (int) count);
  }
}
