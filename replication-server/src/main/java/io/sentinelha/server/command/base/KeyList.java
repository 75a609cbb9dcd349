package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Reply;
import io.sentinelha.server.engine.Call;
import io.sentinelha.server.store.ValueType;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The {@code numkeys key ...} arguments of LMPOP, ZMPOP and their blocking forms.
 *
 * @param first the index of the first key
 * @param behind the index after the last key
 */
public record KeyList(int first, int behind) {

  private static final CommandError NO_KEYS =
      CommandError.of("ERR numkeys should be greater than 0");
  private static final CommandError NO_COUNT =
      CommandError.of("ERR count should be greater than 0");

  /** Reads the key count from the argument at this index. */
  public static KeyList counted(Args args, int number) {
    long count = Arguments.atLeast(1, args, number, NO_KEYS);
    if (count > args.count()) {
      throw CommandError.SYNTAX;
    }
    return new KeyList(number + 1, number + 1 + (int) count);
  }

  /** Returns the index after the keys; a syntax error if no argument follows them. */
  public int requireBehind(Args args) {
    if (behind >= args.count()) {
      throw CommandError.SYNTAX;
    }
    return behind;
  }

  /** Parses the COUNT option after the direction argument; 1 by default. */
  public long count(Args args) {
    long count = 1;
    boolean told = false;
    for (int i = behind + 1; i < args.count(); i += 2) {
      if (told || i + 1 == args.count() || !args.is(i, "COUNT")) {
        throw CommandError.SYNTAX;
      }
      count = Arguments.atLeast(1, args, i + 1, NO_COUNT);
      told = true;
    }
    return count;
  }

  public List<Bytes> names(Args args) {
    return between(args, first, behind);
  }

  public static List<Bytes> between(Args args, int from, int to) {
    return IntStream.range(from, to).mapToObj(args::value).toList();
  }

  /** Blocks the client on these keys, or replies nil where blocking is not allowed. */
  public static void block(Call call, List<Bytes> keys, ValueType type, long millis) {
    if (call.mayWait()) {
      call.block(keys, type, false, millis, Reply::nilArray);
    } else {
      call.reply().nilArray();
    }
  }
}
