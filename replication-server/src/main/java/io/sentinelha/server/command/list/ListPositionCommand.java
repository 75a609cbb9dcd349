package io.sentinelha.server.command.list;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.collection.ListValue;
import java.util.ArrayList;
import java.util.List;

/** Implements LPOS, which finds the positions of an element in a list. */
final class ListPositionCommand {

  private static final CommandError BAD_COUNT = CommandError.of("ERR COUNT can't be negative");
  private static final CommandError BAD_LENGTH = CommandError.of("ERR MAXLEN can't be negative");

  private ListPositionCommand() {}

  static void position(DataCall call) {
    Args args = call.args();
    long rank = 1;
    long count = -1;
    long maxLength = 0;
    for (int i = 3; i < args.count(); i += 2) {
      boolean more = i + 1 < args.count();
      if (more && args.is(i, "RANK")) {
        rank = args.number(i + 1);
        if (rank == 0) {
          throw CommandError.of(
              "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ..."
                  + " or use negative to start from the end of the list");
        }
      } else if (more && args.is(i, "COUNT")) {
        count = CommandArguments.atLeast(0, args, i + 1, BAD_COUNT);
      } else if (more && args.is(i, "MAXLEN")) {
        maxLength = CommandArguments.atLeast(0, args, i + 1, BAD_LENGTH);
      } else {
        throw CommandError.SYNTAX;
      }
    }
    ListValue list = call.read(1, ListValue.class);
    List<Long> found =
        list == null ? List.of() : search(call, list, rank, count < 0 ? 1 : count, maxLength);
    if (count >= 0) {
      call.reply().array(found.size());
      found.forEach(call.reply()::integer);
    } else if (found.isEmpty()) {
      call.reply().nil();
    } else {
      call.reply().integer(found.get(0));
    }
  }

  private static List<Long> search(
      DataCall call, ListValue list, long rank, long count, long maxLength) {
    boolean backwards = rank < 0;
    long size = list.size();
    long skip = rank == Long.MIN_VALUE ? 0 : Math.abs(rank) - 1; // Redis overflows there.
    Args args = call.args();
    List<Long> found = new ArrayList<>();
    ListValue.Cursor cursor = list.cursor(backwards ? size - 1 : 0, backwards);
    for (long i = 0; (maxLength == 0 || i < maxLength) && cursor.next(); i++) {
      if (cursor.element().sameAs(args.buffer(), args.start(2), args.length(2))) {
        if (skip > 0) {
          skip--;
          continue;
        }
        found.add(backwards ? size - 1 - i : i);
        if (found.size() == count) {
          break;
        }
      }
    }
    return found;
  }
}
