package io.sentinelha.server.command.string;

import static io.sentinelha.server.keyspace.NotificationClass.STRING;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.command.base.CommandArguments;
import io.sentinelha.server.engine.CommandFamily;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.engine.DataCommandRegistry;
import io.sentinelha.server.store.Items;
import org.jspecify.annotations.Nullable;

/** Implements SETBIT, GETBIT, BITCOUNT, BITPOS and BITOP. Bit 0 is a byte's most significant. */
public final class BitCommands implements CommandFamily {
  private static final CommandError BAD_OFFSET =
      CommandError.of("ERR bit offset is not an integer or out of range");
  private static final CommandError BAD_BIT =
      CommandError.of("ERR bit is not an integer or out of range");

  @Override
  public void register(DataCommandRegistry registry) {
    registry
        .table(BitCommands.class, "bitmaps.txt")
        .on("setbit", BitCommands::set)
        .on("getbit", BitCommands::get)
        .on("bitcount", BitCommands::count)
        .on("bitpos", BitCommands::position)
        .on("bitop", BitCommands::operate);
    BitFieldCommands.register(registry);
  }

  /**
   * Parses a bit offset.
   *
   * @param width the multiplier for the {@code #n} syntax; 0 if that is not allowed
   */
  static long offset(DataCall call, int at, int width) {
    Args args = call.args();
    boolean counted = width > 0 && args.length(at) > 0 && args.buffer()[args.start(at)] == '#';
    int skip = counted ? 1 : 0;
    long offset =
        Numbers.parse(args.buffer(), args.start(at) + skip, args.length(at) - skip, BAD_OFFSET);
    if (counted) {
      offset *= width;
    }
    long most = Math.min(CommandArguments.maxStringLength(call) - 1, Integer.MAX_VALUE - 16);
    if (offset < 0 || offset >> 3 > most) {
      throw BAD_OFFSET;
    }
    return offset;
  }

  private static void set(DataCall call) {
    long offset = offset(call, 2, 0);
    long bit = call.args().number(3, BAD_BIT);
    if ((bit & ~1) != 0) {
      throw BAD_BIT;
    }
    Object old = call.findString(1);
    int at = (int) (offset >> 3);
    int mask = 0x80 >> (offset & 7);
    int before = byteAt(old, at);
    int after = bit == 1 ? before | mask : before & ~mask;
    boolean changed = before != after || at >= (old == null ? 0 : Items.textLength(old));
    if (changed || (old != null && !Items.isRaw(old))) {
      StringEditCommands.write(call, old, at, Slice.of(new byte[] {(byte) after}));
    }
    if (changed) {
      call.changed(1, STRING, "setbit");
    }
    call.reply().integer((before & mask) == 0 ? 0 : 1);
  }

  /** Returns 0 past the end of the string. */
  static int byteAt(@Nullable Object string, int at) {
    if (string == null || at >= Items.textLength(string)) {
      return 0;
    }
    return Items.textArray(string)[Items.textStart(string) + at] & 0xff;
  }

  private static void get(DataCall call) {
    long offset = offset(call, 2, 0);
    Object string = call.readString(1);
    int value = byteAt(string, (int) (offset >> 3));
    call.reply().integer((value >> (7 - (offset & 7))) & 1);
  }

  /** An inclusive range of the bits of a string. */
  private record BitRange(long from, long to) {

    /** Resolves indexes of bits or bytes. Negative ones count from the end. */
    static BitRange of(Object string, long first, long last, boolean countsBits) {
      int unit = countsBits ? 1 : 8;
      long length = 8L * Items.textLength(string) / unit;
      long start = Math.min(length, Math.max(0, first < 0 ? length + first : first));
      long end = Math.min(length - 1, Math.max(0, last < 0 ? length + last : last));
      return new BitRange(unit * start, unit * (end + 1) - 1);
    }

    boolean isEmpty() {
      return from > to;
    }
  }

  private static boolean countsBits(Args args, int at) {
    return at < args.count() && CommandArguments.isFirstOf(args, at, "BIT", "BYTE");
  }

  private static void count(DataCall call) {
    Args args = call.args();
    Object string = call.readString(1);
    if (string == null) {
      call.reply().integer(0);
      return;
    }
    if (args.count() == 3 || args.count() > 5) {
      throw CommandError.SYNTAX;
    }
    long first = args.count() == 2 ? 0 : args.number(2);
    long last = args.count() == 2 ? -1 : args.number(3);
    if (first < 0 && last < 0 && first > last) {
      call.reply().integer(0);
      return;
    }
    BitRange range = BitRange.of(string, first, last, countsBits(args, 4));
    call.reply()
        .integer(range.isEmpty() ? 0 : Bits.count(Items.text(string), range.from, range.to));
  }

  private static void position(DataCall call) {
    Args args = call.args();
    long bit = args.number(2);
    if (bit != 0 && bit != 1) {
      throw CommandError.of("ERR The bit argument must be 1 or 0.");
    }
    Object string = call.readString(1);
    if (string == null) {
      call.reply().integer(bit == 1 ? -1 : 0);
      return;
    }
    if (args.count() > 6) {
      throw CommandError.SYNTAX;
    }
    long first = args.count() > 3 ? args.number(3) : 0;
    boolean bits = countsBits(args, 5);
    boolean endGiven = args.count() > 4;
    BitRange range = BitRange.of(string, first, endGiven ? args.number(4) : -1, bits);
    long found = Bits.find(Items.text(string), bit == 1, range.from, range.to);
    // Bits past the end count as clear, unless the client gave an explicit end.
    call.reply()
        .integer(found >= 0 || bit == 1 || endGiven || range.isEmpty() ? found : range.to + 1);
  }

  private static void operate(DataCall call) {
    Args args = call.args();
    Bits.Operation operation =
        CommandArguments.choice(args, 1, Bits.Operation.values(), CommandError.SYNTAX);
    if (operation == Bits.Operation.NOT && args.count() != 4) {
      throw CommandError.of("ERR BITOP NOT must be called with a single source key.");
    }
    if (operation.comparesFirstWithOthers() && args.count() < 5) {
      throw CommandError.of(
          "ERR BITOP " + operation + " must be called with at least two source keys.");
    }
    int length = 0;
    Slice[] sources = new Slice[args.count() - 3];
    for (int i = 0; i < sources.length; i++) {
      Object string = call.readString(i + 3);
      sources[i] = string == null ? Slice.of(new byte[0]) : Items.text(string);
      length = Math.max(length, sources[i].length());
    }
    boolean propagatesResult = !operation.isInRedis70() && call.engine().propagator().isActive();
    byte[] result = Bits.combine(operation, sources, length);
    Object old = call.find(2);
    if (length > 0) {
      if (propagatesResult) {
        call.propagate("SET", args.bytes(2), result);
      }
      call.put(old, Items.adoptString(args.slice(2), result, Items.NEVER, true));
      call.changed(2, STRING, "set");
    } else if (old != null) {
      call.delete(2);
      if (propagatesResult) {
        call.propagate("DEL", args.bytes(2));
      }
    }
    call.reply().integer(length);
  }
}
