package io.sentinelha.server.command.string;

import static io.sentinelha.server.keyspace.NotificationClass.STRING;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.command.base.LongDouble;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.Items;
import org.jspecify.annotations.Nullable;

/** Implements INCR and its variants, APPEND, SETRANGE and GETRANGE. */
final class StringEditCommands {

  private final byte[] digits = Allocations.bytes(Numbers.MAX_LENGTH);

  void register(DataCommandRegistry registry) {
    registry
        .on("incr", call -> add(call, 1))
        .on("decr", call -> add(call, -1))
        .on("incrby", call -> add(call, call.args().number(2)))
        .on("decrby", this::decrBy)
        .on("incrbyfloat", StringEditCommands::incrByFloat)
        .on("append", StringEditCommands::append)
        .on("setrange", StringEditCommands::setRange)
        .on("getrange", StringEditCommands::getRange)
        .on("substr", StringEditCommands::getRange);
  }

  private void decrBy(DataCall call) {
    long by = call.args().number(2);
    if (by == Long.MIN_VALUE) {
      throw CommandError.of("ERR decrement would overflow");
    }
    add(call, -by);
  }

  private void add(DataCall call, long by) {
    Object old = call.borrowing().findString(1);
    long value =
        old == null
            ? 0
            : Numbers.parse(
                Items.textArray(old),
                Items.textStart(old),
                Items.textLength(old),
                CommandError.NOT_AN_INTEGER);
    long sum = value + by;
    if (((value ^ sum) & (by ^ sum)) < 0) {
      throw CommandError.of("ERR increment or decrement would overflow");
    }
    int length = Numbers.write(digits, 0, sum);
    call.putString(1, old, digits, 0, length, expireAt(old), false);
    call.changed(1, STRING, "incrby");
    call.reply().integer(sum);
  }

  private static long expireAt(@Nullable Object item) {
    return item == null ? Items.NEVER : Items.expireAt(item);
  }

  private static void incrByFloat(DataCall call) {
    Object old = call.findString(1);
    Args args = call.args();
    LongDouble value =
        old == null ? LongDouble.ZERO : LongDouble.parse(Items.text(old), CommandError.NOT_A_FLOAT);
    LongDouble sum = value.plus(LongDouble.parse(args.slice(2), CommandError.NOT_A_FLOAT));
    byte[] text = sum.text().getBytes(ISO_8859_1);
    call.putString(1, old, text, 0, text.length, expireAt(old), false);
    call.changed(1, STRING, "incrbyfloat");
    call.propagate("SET", args.bytes(1), text, "KEEPTTL");
    call.reply().bulk(text);
  }

  private static void append(DataCall call) {
    Args args = call.args();
    Object old = call.findString(1);
    int length = old == null ? 0 : Items.textLength(old);
    requireLength(call, length + (long) args.length(2));
    if (old == null) {
      call.putString(1, null, 2, Items.NEVER);
    } else {
      write(call, old, length, args.slice(2));
    }
    call.changed(1, STRING, "append");
    call.reply().integer(length + (long) args.length(2));
  }

  private static void setRange(DataCall call) {
    Args args = call.args();
    long offset = CommandArguments.numberFrom(0, args, 2, "ERR offset is out of range");
    Object old = call.findString(1);
    int length = old == null ? 0 : Items.textLength(old);
    Slice text = args.slice(3);
    if (text.length() == 0) {
      call.reply().integer(length);
      return;
    }
    requireLength(call, offset > Integer.MAX_VALUE ? Long.MAX_VALUE : offset + text.length());
    write(call, old, (int) offset, text);
    call.changed(1, STRING, "setrange");
    call.reply().integer(Math.max(length, offset + text.length()));
  }

  /** Writes into the string of the first key, which was just looked up, padding with zeros. */
  static void write(DataCall call, @Nullable Object old, int at, Slice text) {
    if (old instanceof HeapEntry entry) {
      call.writeString(entry, at, text);
      return;
    }
    byte[] before = old == null ? new byte[0] : Items.text(old).toArray();
    byte[] changed = Allocations.copyOf(before, Math.max(before.length, at + text.length()));
    System.arraycopy(text.array(), text.start(), changed, at, text.length());
    call.put(old, Items.adoptString(call.args().slice(1), changed, expireAt(old), true));
  }

  private static void requireLength(DataCall call, long length) {
    if (length > CommandArguments.maxStringLength(call)) {
      throw CommandError.TOO_LONG;
    }
  }

  private static void getRange(DataCall call) {
    Args args = call.args();
    long start = args.number(2);
    long end = args.number(3);
    Object string = call.readString(1);
    int length = string == null ? 0 : Items.textLength(string);
    long from = Math.max(0, start < 0 ? length + start : start);
    long to = Math.min(length - 1L, Math.max(0, end < 0 ? length + end : end));
    if (string == null || from > to || (start < 0 && end < 0 && start > end)) {
      call.reply().bulk("");
      return;
    }
    call.reply()
        .bulk(Items.textArray(string), Items.textStart(string) + (int) from, (int) (to - from + 1));
  }
}
