package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;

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
    KeyList.block(call, KeyList.between(args, 1, last), type, millis);
  }

  /** LMPOP numkeys key ... end [COUNT count]. */
  public void popSeveral(DataCall call) {
    if (!tryPop(call, KeyList.counted(call.args(), 1))) {
      call.reply().nilArray();
    }
  }

  /** BLMPOP timeout numkeys key ... end [COUNT count]. */
  public void popSeveralOrBlock(DataCall call) {
    Args args = call.args();
    KeyList keys = KeyList.counted(args, 2);
    isHigh(args, keys); // Redis reports an invalid timeout after any other error.
    keys.count(args);
    long millis = CommandArguments.timeout(args, 1, call.now());
    if (!tryPop(call, keys)) {
      KeyList.block(call, keys.names(args), type, millis);
    }
  }

  private boolean tryPop(DataCall call, KeyList keys) {
    Args args = call.args();
    boolean fromHigh = isHigh(args, keys);
    long limit = keys.count(args);
    for (int key = keys.first(); key < keys.end(); key++) {
      V value = call.mayUseKey(key) ? call.write(key, kind) : null;
      if (value != null) {
        byte[] name = args.bytes(key);
        long count = Math.min(limit, value.size());
        call.reply().array(2).bulk(name).array(count);
        popper.take(call, key, value, fromHigh, count, true);
        call.propagate(command(fromHigh), name, count);
        return true;
      }
    }
    return false;
  }

  private boolean isHigh(Args args, KeyList keys) {
    return CommandArguments.isFirstOf(
        args, keys.requireArgumentAfterKeys(args), high.keyword(), low.keyword());
  }

  private String command(boolean fromHigh) {
    return (fromHigh ? high : low).command();
  }
}
