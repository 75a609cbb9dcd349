package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.RequestReader;
import io.sentinelha.resp.Slice;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.server.codec.FloatParser;
import io.sentinelha.server.engine.DataCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses numeric and keyword arguments of commands, with the same errors as Redis. */
public final class CommandArguments {

  private static final CommandError NOT_POSITIVE =
      CommandError.of("ERR value is out of range, must be positive");
  private static final CommandError BAD_TIMEOUT =
      CommandError.of("ERR timeout is not a float or out of range");
  private static final CommandError LARGE_TIMEOUT = CommandError.of("ERR timeout is out of range");
  private static final CommandError NEGATIVE_TIMEOUT = CommandError.of("ERR timeout is negative");

  private CommandArguments() {}

  /** Parses a non-negative integer. */
  public static long nonNegative(Args args, int index) {
    return atLeast(0, args, index, NOT_POSITIVE);
  }

  /** Parses an integer, with one error for anything that is not an integer from {@code min} on. */
  public static long atLeast(long min, Args args, int index, CommandError error) {
    long value = args.number(index, error);
    if (value < min) {
      throw error;
    }
    return value;
  }

  /**
   * The maximum string length, {@code proto-max-bulk-len}. It does not apply to commands from the
   * master or the AOF, which may have run under a higher limit.
   */
  public static long maxStringLength(DataCall call) {
    return !LinkRole.isReplaying(call.client())
            && call.engine().settings().find("proto-max-bulk-len") instanceof LongSetting limit
        ? Math.min(limit.value(), RequestReader.MAX_BULK_BYTES)
        : Integer.MAX_VALUE;
  }

  /** Parses an integer that can be negated without overflow. */
  public static long count(Args args, int index) {
    return between(-Long.MAX_VALUE, Long.MAX_VALUE, args, index);
  }

  public static int integer(Args args, int index) {
    return (int) between(Integer.MIN_VALUE, Integer.MAX_VALUE, args, index);
  }

  /** Whether an argument is the first of two keywords; a syntax error if it is neither. */
  public static boolean isFirstOf(Args args, int index, String first, String second) {
    boolean isFirst = args.is(index, first);
    if (!isFirst && !args.is(index, second)) {
      throw CommandError.SYNTAX;
    }
    return isFirst;
  }

  /** The enum constant that an argument names, ignoring case; null if it names none. */
  public static <E extends Enum<E>> @Nullable E named(Args args, int index, E[] all) {
    for (E each : all) {
      if (args.is(index, each.name())) {
        return each;
      }
    }
    return null;
  }

  /** Like {@link #named}, but throws the error instead of returning null. */
  public static <E extends Enum<E>> E choice(Args args, int index, E[] all, CommandError error) {
    E named = named(args, index, all);
    if (named == null) {
      throw error;
    }
    return named;
  }

  /** Collects consecutive keywords; returns the index of the first argument that is none. */
  public static <E extends Enum<E>> int flags(Args args, int from, E[] all, Set<E> into) {
    int at = from;
    for (E flag; at < args.count() && (flag = named(args, at, all)) != null; at++) {
      into.add(flag);
    }
    return at;
  }

  /**
   * Parses an integer, with the usual error for anything else and the given one if out of range.
   */
  public static long between(long min, long max, Args args, int index, String outOfRange) {
    long value = args.number(index);
    if (value < min || value > max) {
      throw CommandError.of(outOfRange);
    }
    return value;
  }

  /** Like {@link #between(long, long, Args, int, String)}, without an upper limit. */
  public static long numberFrom(long min, Args args, int index, String tooSmall) {
    return between(min, Long.MAX_VALUE, args, index, tooSmall);
  }

  /** The error for an argument count that the command table alone cannot reject. */
  public static CommandError wrongCount(DataCall call) {
    return CommandError.of(
        "ERR wrong number of arguments for '" + call.command().name() + "' command");
  }

  /** A range of arguments as a modifiable list, to propagate a rewritten command. */
  public static List<Object> range(Args args, int from, int to) {
    List<Object> range = new ArrayList<>();
    for (int i = from; i < to; i++) {
      range.add(args.slice(i));
    }
    return range;
  }

  public static List<String> texts(Args args, int from) {
    List<String> texts = new ArrayList<>();
    for (int i = from; i < args.count(); i++) {
      texts.add(args.text(i));
    }
    return texts;
  }

  public static long between(long min, long max, Args args, int index) {
    long value = args.number(index);
    if (value < min || value > max) {
      throw CommandError.of("ERR value is out of range, value must between " + min + " and " + max);
    }
    return value;
  }

  /** Parses a blocking timeout in milliseconds. */
  public static long timeoutMillis(Args args, int index, long now) {
    long millis =
        args.number(index, CommandError.of("ERR timeout is not an integer or out of range"));
    if (millis < 0) {
      throw NEGATIVE_TIMEOUT;
    }
    if (millis > Long.MAX_VALUE - now) {
      throw LARGE_TIMEOUT;
    }
    return millis;
  }

  /** Parses a blocking timeout in seconds; returns milliseconds. */
  public static long timeout(Args args, int index, long now) {
    Slice text = args.slice(index);
    double seconds = FloatParser.lenient(text.array(), text.start(), text.length());
    if (Double.isInfinite(seconds)) {
      LongDouble.parse(text, BAD_TIMEOUT);
      throw NEGATIVE_TIMEOUT; // Redis's reply on overflow.
    }
    double millis = Math.ceil(FloatParser.strict(text, BAD_TIMEOUT) * 1000);
    if (millis < 0 || millis >= Long.MAX_VALUE) {
      throw NEGATIVE_TIMEOUT;
    }
    if ((long) millis > Long.MAX_VALUE - now) {
      throw LARGE_TIMEOUT;
    }
    return (long) millis;
  }
}
