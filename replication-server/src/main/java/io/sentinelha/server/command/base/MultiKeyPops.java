package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Pops from the first non-empty of several keys: BLPOP, LMPOP, BLMPOP and their sorted set
 * counterparts.
 *
 * @param width values in the reply for one element
 * @param low the head of a list, or the lowest score
 * @param high the other end
 */
public record MultiKeyPops<V extends Value>(
    Class<V> kind, ValueType type, int width, End low, End high, Popper<V> popper) {

  private static final CommandError NO_KEYS =
      CommandError.of("ERR numkeys should be greater than 0");
  private static final CommandError NO_COUNT =
      CommandError.of("ERR count should be greater than 0");

  /**
   * One end of a collection.
   *
   * @param keyword its keyword in a request
   * @param command the pop command that is propagated to replicas and the AOF
   */
  public record End(String keyword, String command) {}

  /** Removes elements, writes them to the reply, and signals the change of the key. */
  @FunctionalInterface
  public interface Popper<V> {
    /** With {@code nested}, an element of several values is an array of its own. */
    void take(DataCall call, int key, V value, boolean fromHigh, long count, boolean nested);
  }

  /** The arguments {@code numkeys key ... end [COUNT count]}, with the index range of the keys. */
  private record Request(int firstKey, int endOfKeys, boolean fromHigh, long count) {}

  /** BLPOP key ... timeout. */
  public void popOneOrBlock(DataCall call, boolean fromHigh) {
    Args args = call.args();
    int last = args.count() - 1;
    long millis = CommandArguments.timeout(args, last, call.now());
    for (int key = 1; key < last; key++) {
      V value = call.mayUseKey(key) ? call.write(key, kind) : null;
      if (value != null) {
        byte[] name = args.bytes(key);
        call.reply().array(1 + width).bulk(name);
        popper.take(call, key, value, fromHigh, 1, false);
        call.propagate(command(fromHigh), name);
        return;
      }
    }
    block(call, 1, last, millis);
  }

  /** LMPOP numkeys key ... end [COUNT count]. */
  public void popSeveral(DataCall call) {
    if (!tryPop(call, parse(call.args(), 1))) {
      call.reply().nilArray();
    }
  }

  /** BLMPOP timeout numkeys key ... end [COUNT count]. */
  public void popSeveralOrBlock(DataCall call) {
    Args args = call.args();
    Request request = parse(args, 2); // Redis reports an invalid timeout after any other error.
    long millis = CommandArguments.timeout(args, 1, call.now());
    if (!tryPop(call, request)) {
      block(call, request.firstKey, request.endOfKeys, millis);
    }
  }

  private boolean tryPop(DataCall call, Request request) {
    for (int key = request.firstKey; key < request.endOfKeys; key++) {
      V value = call.mayUseKey(key) ? call.write(key, kind) : null;
      if (value != null) {
        Slice name = call.args().slice(key);
        long count = Math.min(request.count, value.size());
        call.reply().array(2).bulk(name).array(count);
        popper.take(call, key, value, request.fromHigh, count, true);
        call.propagate(command(request.fromHigh), name, count);
        return true;
      }
    }
    return false;
  }

  private Request parse(Args args, int numKeysAt) {
    long keys = CommandArguments.atLeast(1, args, numKeysAt, NO_KEYS);
    if (keys >= args.count() - numKeysAt - 1) {
      throw CommandError.SYNTAX;
    }
    int end = numKeysAt + 1 + (int) keys;
    boolean fromHigh = CommandArguments.isFirstOf(args, end, high.keyword(), low.keyword());
    boolean hasCount = end + 2 < args.count() && args.is(end + 1, "COUNT");
    long count = hasCount ? CommandArguments.atLeast(1, args, end + 2, NO_COUNT) : 1;
    if (args.count() > end + (hasCount ? 3 : 1)) {
      throw CommandError.SYNTAX;
    }
    return new Request(numKeysAt + 1, end, fromHigh, count);
  }

  /** Blocks the client on a range of keys, or replies nil where blocking is not allowed. */
  private void block(DataCall call, int firstKey, int endOfKeys, long millis) {
    if (call.mayBlock()) {
      List<Bytes> keys = IntStream.range(firstKey, endOfKeys).mapToObj(call.args()::value).toList();
      call.block(keys, type, false, millis, ReplyBuffer::nilArray);
    } else {
      call.reply().nilArray();
    }
  }

  private String command(boolean fromHigh) {
    return (fromHigh ? high : low).command();
  }
}
