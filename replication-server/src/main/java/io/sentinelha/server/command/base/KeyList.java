package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.ValueType;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The {@code numkeys key ...} arguments of LMPOP, ZMPOP and their blocking forms.
 *
 * @param first the index of the first key
 * @param end the index after the last key
 */
record KeyList(int first, int end) {

  private static final CommandError NO_KEYS =
      CommandError.of("ERR numkeys should be greater than 0");
  private static final CommandError NO_COUNT =
      CommandError.of("ERR count should be greater than 0");

  /** Reads the key count from the argument at this index. */
  static KeyList counted(Args args, int number) {
    long count = CommandArguments.atLeast(1, args, number, NO_KEYS);
    if (count > args.count()) {
      throw CommandError.SYNTAX;
    }
    return new KeyList(number + 1, number + 1 + (int) count);
  }

  /** Returns the index after the keys; a syntax error if no argument follows them. */
  int requireArgumentAfterKeys(Args args) {
    if (end >= args.count()) {
      throw CommandError.SYNTAX;
    }
    return end;
  }

  /** Parses the COUNT option after the direction argument; 1 by default. */
  long count(Args args) {
    long count = 1;
    boolean isGiven = false;
    for (int i = end + 1; i < args.count(); i += 2) {
      if (isGiven || i + 1 == args.count() || !args.is(i, "COUNT")) {
        throw CommandError.SYNTAX;
      }
      count = CommandArguments.atLeast(1, args, i + 1, NO_COUNT);
      isGiven = true;
    }
    return count;
  }

  List<Bytes> names(Args args) {
    return between(args, first, end);
  }

  static List<Bytes> between(Args args, int from, int to) {
    return IntStream.range(from, to).mapToObj(args::value).toList();
  }

  /** Blocks the client on these keys, or replies nil where blocking is not allowed. */
  static void block(DataCall call, List<Bytes> keys, ValueType type, long millis) {
    if (call.mayBlock()) {
      call.block(keys, type, false, millis, ReplyBuffer::nilArray);
    } else {
      call.reply().nilArray();
    }
  }
}
