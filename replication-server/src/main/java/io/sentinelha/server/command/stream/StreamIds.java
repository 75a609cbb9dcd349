package io.sentinelha.server.command.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Numbers;
import io.sentinelha.resp.Slice;
import io.sentinelha.server.store.stream.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses stream IDs and range bounds in command arguments. */
final class StreamIds {

  static final CommandError INVALID =
      CommandError.of("ERR Invalid stream ID specified as stream command argument");

  private static final int LONGEST = 127;
  private static final Pattern STRTOULL = Pattern.compile("\\s*([+-]?)(\\d+)");

  private StreamIds() {}

  /** Whether the ID has the form {@code ms-*}. */
  static boolean hasAutoSequence(Args args, int index) {
    String text = text(args.slice(index));
    int dash = text.indexOf('-');
    return dash >= 0 && text.substring(dash + 1).equals("*");
  }

  /** The milliseconds of an ID of the form {@code ms-*}. */
  static long time(Args args, int index) {
    String text = text(args.slice(index));
    return unsigned(text.substring(0, text.indexOf('-')));
  }

  /** Parses an ID, rejecting {@code -} and {@code +}. */
  static StreamId strict(Args args, int index) {
    return parse(args.slice(index), 0, true);
  }

  /** Parses a half-open range of arguments as IDs. */
  static List<StreamId> all(Args args, int from, int to) {
    List<StreamId> ids = new ArrayList<>();
    for (int i = from; i < to; i++) {
      ids.add(strict(args, i));
    }
    return ids;
  }

  /** Parses an ID, accepting {@code -} and {@code +} as the minimum and maximum. */
  static StreamId lenient(Args args, int index) {
    return parse(args.slice(index), 0, false);
  }

  /** Parses the start of a range. A leading {@code (} makes it exclusive. */
  static StreamId start(Args args, int index) {
    Slice text = args.slice(index);
    if (!isExclusive(text)) {
      return parse(text, 0, false);
    }
    StreamId id = parse(rest(text), 0, true);
    if (id.equals(StreamId.MAX)) {
      throw CommandError.of("ERR invalid start ID for the interval");
    }
    return id.next();
  }

  /** Parses the end of a range. A leading {@code (} makes it exclusive. */
  static StreamId end(Args args, int index) {
    Slice text = args.slice(index);
    if (!isExclusive(text)) {
      return parse(text, -1, false);
    }
    StreamId id = parse(rest(text), -1, true);
    if (id.equals(StreamId.MIN)) {
      throw CommandError.of("ERR invalid end ID for the interval");
    }
    return id.previous();
  }

  private static boolean isExclusive(Slice text) {
    return text.length() > 1 && text.array()[text.start()] == '(';
  }

  private static Slice rest(Slice text) {
    return new Slice(text.array(), text.start() + 1, text.length() - 1);
  }

  /** Like a C string, the text ends at the first NUL. */
  private static String text(Slice slice) {
    if (slice.length() > LONGEST) {
      throw INVALID;
    }
    String text = slice.toString();
    int zero = text.indexOf(0);
    return zero < 0 ? text : text.substring(0, zero);
  }

  private static StreamId parse(Slice slice, long missing, boolean strict) {
    String text = text(slice);
    if (text.equals("-") || text.equals("+")) {
      if (strict) {
        throw INVALID;
      }
      return text.equals("-") ? StreamId.MIN : StreamId.MAX;
    }
    int dash = text.indexOf('-');
    if (dash < 0) {
      return new StreamId(unsigned(text), missing);
    }
    String number = text.substring(dash + 1);
    return new StreamId(unsigned(text.substring(0, dash)), unsigned(number));
  }

  /** Parses an unsigned long. Like {@code strtoull}, allows leading blanks, a sign and zeros. */
  private static long unsigned(String text) {
    byte[] bytes = text.getBytes(ISO_8859_1);
    if (Numbers.isNumber(bytes, 0, bytes.length)) {
      long value = Numbers.parse(bytes, 0, bytes.length, INVALID);
      if (value < 0) {
        throw INVALID;
      }
      return value;
    }
    Matcher parts = STRTOULL.matcher(text);
    try {
      long value = Long.parseUnsignedLong(parts.matches() ? parts.group(2) : "");
      return parts.group(1).equals("-") ? -value : value;
    } catch (NumberFormatException e) {
      throw INVALID;
    }
  }
}
