package io.sentinelha.proxy.session;

import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Finds the end and the kind of each request in place, and resumes where the data ran out.
 *
 * <p>It accepts a subset of what Redis accepts. If the two could disagree about where a request
 * ends, replies would be matched to the wrong requests.
 */
final class RequestScanner {
  static final long INCOMPLETE = Long.MIN_VALUE;

  private static final int MAX_INLINE_BYTES = 64 << 10;
  private static final int MAX_DIGITS = 10;
  private static final int LINE_END = '\r' << 8 | '\n';
  private static final int MAX_KEYWORDS = 12;
  private static final int MAX_KEYWORD_BYTES = 32;

  private final StreamWindow window;
  private final Supplier<CommandClassifier> commands;
  private long start;
  private long position;

  /** The arguments of the current array that are not yet scanned; 0 between requests. */
  private long argumentsLeft;

  /** Of the current array; 0 for an inline request. */
  private long argumentCount;

  private long nameAt = -1;
  private long nameLength;
  private long afterLine;
  private long announcedBytes;
  private CommandKind kind = CommandKind.EMPTY;

  RequestScanner(StreamWindow window, Supplier<CommandClassifier> commands) {
    this.commands = commands;
    this.window = window;
  }

  /** Continues with the request that begins at this offset. */
  void seek(long offset) {
    start = offset;
    position = offset;
    argumentsLeft = 0;
    argumentCount = 0;
    nameAt = -1;
    announcedBytes = 0;
  }

  /** The kind of the request that {@link #scan} has completed. */
  CommandKind kind() {
    return kind;
  }

  long argumentCount() {
    return argumentCount;
  }

  /** The command of the completed array, in lower case; empty for an inline request. */
  String name() {
    return nameAt < 0 ? "" : window.text(nameAt, nameAt + nameLength).toLowerCase(Locale.ROOT);
  }

  /** Whether the completed array has an argument that begins so, from this position on. */
  boolean hasOption(int first, String keyword) {
    List<String> args = arguments(start, position, Integer.MAX_VALUE, keyword.length());
    return args.subList(first, args.size()).stream().anyMatch(keyword::equalsIgnoreCase);
  }

  /** The least size of the incomplete request, according to the lengths in it. */
  long announcedBytes() {
    return announcedBytes;
  }

  /** Returns the offset after the current request, or {@link #INCOMPLETE}. */
  long scan() throws ProtocolException {
    if (argumentsLeft == 0) {
      if (start == window.end()) {
        return INCOMPLETE;
      }
      if (window.at(start) != '*') {
        return scanInline();
      }
      long count = number(start + 1, "invalid multibulk length");
      if (count <= 0) {
        kind = CommandKind.EMPTY;
        return count == INCOMPLETE ? INCOMPLETE : afterLine;
      }
      argumentsLeft = count;
      argumentCount = count;
      position = afterLine;
    }
    for (; argumentsLeft > 0; argumentsLeft--) {
      if (!scanArgument()) {
        return INCOMPLETE;
      }
    }
    CommandKind named = commands.get().byName(window, nameAt, nameLength);
    kind =
        named != null
            ? named
            : commands.get().of(arguments(start, position, MAX_KEYWORDS, MAX_KEYWORD_BYTES));
    return position;
  }

  private boolean scanArgument() throws ProtocolException {
    if (position == window.end()) {
      return false;
    }
    byte type = window.at(position);
    if (type != '$') {
      throw invalid("expected '$', got '" + (type < ' ' ? ' ' : (char) type) + "'");
    }
    long length = number(position + 1, "invalid bulk length");
    if (length == INCOMPLETE) {
      return false;
    }
    if (length < 0) {
      throw invalid("invalid bulk length");
    }
    long end = afterLine + length;
    if (end + 2 > window.end()) {
      announcedBytes = end + 2 - start;
      return false;
    }
    if (window.shortAt(end) != LINE_END) {
      throw invalid("invalid CRLF in request");
    }
    if (nameAt < 0) {
      nameAt = afterLine;
      nameLength = length;
    }
    position = end + 2;
    return true;
  }

  /** Parses a canonical decimal number and its line end, and sets {@link #afterLine}. */
  private long number(long from, String problem) throws ProtocolException {
    // Reading the buffer is most of a request's cost, and most numbers have one or two digits.
    if (from + 4 <= window.end()) {
      int word = window.intAt(from);
      int first = (word >>> 24) - '0';
      int second = (word >>> 16 & 0xff) - '0';
      if (first >= 0 && first <= 9 && (word >>> 8 & 0xffff) == LINE_END) {
        afterLine = from + 3;
        return first;
      }
      if (first >= 1 && first <= 9 && second >= 0 && second <= 9 && (word & 0xffff) == LINE_END) {
        afterLine = from + 4;
        return 10L * first + second;
      }
    }
    return anyNumber(from, problem);
  }

  private long anyNumber(long from, String problem) throws ProtocolException {
    long end = window.end();
    boolean negative = from < end && window.at(from) == '-';
    long first = negative ? from + 1 : from;
    long value = 0;
    for (long at = first; at < end; at++) {
      byte b = window.at(at);
      if (b >= '0' && b <= '9' && at - first < MAX_DIGITS && (at == first || value != 0)) {
        value = value * 10 + (b - '0');
      } else if (b != '\r'
          || at == first
          || value > Integer.MAX_VALUE
          || (negative && value == 0)) {
        throw invalid(problem);
      } else if (at + 1 < end) {
        if (window.at(at + 1) != '\n') {
          throw invalid(problem);
        }
        afterLine = at + 2;
        return negative ? -value : value;
      }
    }
    return INCOMPLETE;
  }

  private long scanInline() throws ProtocolException {
    long lineFeed = window.lineFeed(position);
    position = lineFeed < 0 ? window.end() : lineFeed;
    if (position - start > MAX_INLINE_BYTES) {
      throw invalid("too big inline request");
    }
    if (lineFeed < 0) {
      return INCOMPLETE;
    }
    String line = window.text(start, lineFeed);
    if (line.indexOf('\0') >= 0) {
      throw invalid("NUL byte in inline request");
    }
    List<String> args =
        ConfigTokens.split(line).orElseThrow(() -> invalid("unbalanced quotes in request"));
    kind = commands.get().of(args);
    return lineFeed + 1;
  }

  /** The first {@code max} arguments of a scanned request, with one character per byte. */
  List<String> arguments(long from, long to, int max) {
    return arguments(from, to, max, Integer.MAX_VALUE);
  }

  private List<String> arguments(long from, long to, int max, int maxBytes) {
    if (window.at(from) != '*') {
      return ConfigTokens.split(window.text(from, to - 1)).orElseThrow();
    }
    List<String> args = new ArrayList<>();
    long at = window.lineFeed(from) + 1;
    while (at < to && args.size() < max) {
      long content = window.lineFeed(at) + 1;
      long end = content + Integer.parseInt(window.text(at + 1, content - 2));
      args.add(window.text(content, Math.min(end, content + maxBytes)));
      at = end + 2;
    }
    return args;
  }

  private ProtocolException invalid(String problem) {
    return new ProtocolException("Protocol error: " + problem, start);
  }
}
