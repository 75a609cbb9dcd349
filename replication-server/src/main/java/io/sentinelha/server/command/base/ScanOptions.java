package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Glob;
import io.sentinelha.server.store.ValueType;
import org.jspecify.annotations.Nullable;

/** The options of the SCAN commands. Null means that there is no filter. */
public record ScanOptions(
    @Nullable Glob glob, long count, @Nullable String type, boolean withValues) {

  /** Parses the options for a collection of the given type, or for the keys if it is null. */
  public static ScanOptions parse(Args args, int from, @Nullable ValueType scanned) {
    boolean withValues = true;
    Glob glob = null;
    long count = 10;
    String type = null;
    for (int i = from; i < args.count(); i++) {
      boolean more = i + 1 < args.count();
      if (more && args.is(i, "COUNT")) {
        count = CommandArguments.numberFrom(1, args, ++i, "ERR syntax error");
      } else if (more && args.is(i, "MATCH")) {
        glob = glob(args, ++i);
      } else if (more && scanned == null && args.is(i, "TYPE")) {
        type = args.text(++i);
      } else if ((scanned == ValueType.HASH && args.is(i, "NOVALUES"))
          || (scanned == ValueType.ZSET && args.is(i, "NOSCORES"))) {
        withValues = false;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new ScanOptions(glob, count, type, withValues);
  }

  /** Parses a cursor as C's {@code strtoul} does. */
  public static long cursor(Args args, int index) {
    String text = args.slice(index).toString();
    try {
      if (text.startsWith("-") && !text.startsWith("-+")) {
        return -Long.parseUnsignedLong(text.substring(1));
      }
      return text.isEmpty() ? 0 : Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw CommandError.of("ERR invalid cursor");
    }
  }

  /** Parses a pattern; null if it matches everything. */
  public static @Nullable Glob glob(Args args, int index) {
    return args.is(index, "*") ? null : Glob.of(args.value(index));
  }
}
