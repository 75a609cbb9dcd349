package io.sentinelha.resp;

import org.jspecify.annotations.Nullable;

/**
 * Parses the requests of one connection incrementally. It remembers its position in an incomplete
 * request, so that no byte is parsed twice.
 *
 * <p>Positions are relative to the start of the request, so the caller may move the bytes between
 * calls.
 */
public final class RequestReader {
  /** Caps {@code proto-max-bulk-len}, because a request must fit in one array. */
  public static final long MAX_BULK_BYTES = 1 << 30;

  /** Longest inline request, and longest line that declares a length. */
  private static final int MAX_LINE_BYTES = 64 << 10;

  private static final int UNKNOWN = -1;

  /** The fast path leaves arguments of more than ten times this length to the general parser. */
  private static final int FAST_PATH_LENGTH = 100_000;

  private static final int UNAUTHENTICATED_ARGUMENTS = 10;
  private static final int UNAUTHENTICATED_BULK = 16 << 10;

  private final Args args = new Args();

  /** The offset of the next byte to parse. */
  private int position;

  private int remainingArguments;
  private int bulk = UNKNOWN;

  /** Whether the request so far is encoded exactly as {@link RequestEncoder} would encode it. */
  private boolean canonical;

  /** The arguments that {@link #read} found. */
  public Args args() {
    return args;
  }

  /** Lets go of the last request's array, which an idle connection would otherwise keep alive. */
  public void releaseBuffer() {
    args.unbind();
  }

  /** A lower bound for the size of the incomplete request, or 0 if none is known. */
  public int expectedBytes() {
    return bulk == UNKNOWN ? 0 : position + bulk + 2;
  }

  /**
   * Parses one request from {@code bytes[from, to)}.
   *
   * @param from the start of the request
   * @param maxBulkBytes the maximum length of an argument
   * @return where the next request begins; -1 when more bytes are needed. {@link Args#count} is 0
   *     for an empty request.
   * @throws ProtocolException if the request is malformed; the stream cannot be read any further
   */
  public int read(byte[] bytes, int from, int to, long maxBulkBytes, boolean authenticated)
      throws ProtocolException {
    if (position == 0) {
      args.clear();
      if (from == to) {
        return UNKNOWN;
      }
      int end = authenticated ? readFastPath(bytes, from, to, maxBulkBytes) : UNKNOWN;
      if (end != UNKNOWN) {
        return end;
      }
      args.clear();
    }
    if (bytes[from] != '*') {
      return readInline(bytes, from, to);
    }
    if (remainingArguments == 0 && !readCount(bytes, from, to, authenticated)) {
      return UNKNOWN;
    }
    while (remainingArguments > 0) {
      if (!readArgument(bytes, from, to, maxBulkBytes, authenticated)) {
        return UNKNOWN;
      }
    }
    int end = from + position;
    args.shift(from);
    args.bind(bytes, canonical ? from : end, end);
    position = 0;
    return end;
  }

  /**
   * The fast path for a complete, canonically encoded request of up to nine arguments. Returns
   * {@link #UNKNOWN} for anything else.
   */
  private int readFastPath(byte[] bytes, int from, int to, long maxBulkBytes) {
    if (to - from < 4
        || bytes[from] != '*'
        || bytes[from + 1] < '1'
        || bytes[from + 1] > '9'
        || bytes[from + 2] != '\r'
        || bytes[from + 3] != '\n') {
      return UNKNOWN;
    }
    int at = from + 4;
    for (int i = bytes[from + 1] - '0'; i > 0; i--) {
      if (to - at < 6 || bytes[at] != '$') {
        return UNKNOWN;
      }
      int length = bytes[at + 1] - '0';
      if (length < 0 || length > 9) {
        return UNKNOWN;
      }
      at += 2;
      while (bytes[at] != '\r') {
        int digit = bytes[at] - '0';
        if (digit < 0 || digit > 9 || length == 0 || length > FAST_PATH_LENGTH || ++at == to) {
          return UNKNOWN;
        }
        length = 10 * length + digit;
      }
      int start = at + 2;
      at = start + length;
      if (to - at < 2
          || length > maxBulkBytes
          || bytes[start - 1] != '\n'
          || bytes[at] != '\r'
          || bytes[at + 1] != '\n') {
        return UNKNOWN;
      }
      args.add(start, length);
      at += 2;
    }
    args.bind(bytes, from, at);
    return at;
  }

  private boolean readCount(byte[] bytes, int from, int to, boolean authenticated)
      throws ProtocolException {
    int end = lineEnd(bytes, from + 1, to, "too big mbulk count string");
    if (end == UNKNOWN) {
      return false;
    }
    long count = number(bytes, from + 1, end, "invalid multibulk length");
    if (count > Integer.MAX_VALUE) {
      throw error("invalid multibulk length");
    }
    if (count > UNAUTHENTICATED_ARGUMENTS && !authenticated) {
      throw error("unauthenticated multibulk length");
    }
    canonical = true;
    position = end + 2 - from;
    remainingArguments = (int) Math.max(0, count);
    return true;
  }

  private boolean readArgument(
      byte[] bytes, int from, int to, long maxBulkBytes, boolean authenticated)
      throws ProtocolException {
    if (bulk == UNKNOWN) {
      int start = from + position;
      int end = lineEnd(bytes, start + 1, to, "too big bulk count string");
      if (end == UNKNOWN) {
        return false;
      }
      if (bytes[start] != '$') {
        throw error("expected '$', got '" + (char) (bytes[start] & 0xff) + "'");
      }
      long length = number(bytes, start + 1, end, "invalid bulk length");
      if (length < 0 || length > maxBulkBytes) {
        throw error("invalid bulk length");
      }
      if (length > UNAUTHENTICATED_BULK && !authenticated) {
        throw error("unauthenticated bulk length");
      }
      position = end + 2 - from;
      bulk = (int) length;
    }
    if (to - from - position < bulk + 2L) {
      return false;
    }
    args.add(position, bulk);
    position += bulk;
    // Like Redis, accept any two bytes after an argument.
    canonical &= bytes[from + position] == '\r' && bytes[from + position + 1] == '\n';
    position += 2;
    bulk = UNKNOWN;
    remainingArguments--;
    return true;
  }

  /** The index of the CR that ends the line, or {@link #UNKNOWN} if the line is incomplete. */
  private int lineEnd(byte[] bytes, int from, int to, String tooLong) throws ProtocolException {
    int bound = Math.min(to - 1, from + MAX_LINE_BYTES);
    for (int at = from; at < bound; at++) {
      if (bytes[at] == '\r') {
        return at;
      }
    }
    if (to - from > MAX_LINE_BYTES) {
      throw error(tooLong);
    }
    return UNKNOWN;
  }

  private long number(byte[] bytes, int from, int to, String invalid) throws ProtocolException {
    if (to - from == 1 && bytes[from] >= '0' && bytes[from] <= '9') {
      return (long) bytes[from] - '0';
    }
    if (!DecimalLongs.isNumber(bytes, from, to - from)) {
      throw error(invalid);
    }
    return DecimalLongs.parse(bytes, from, to - from);
  }

  private int readInline(byte[] bytes, int from, int to) throws ProtocolException {
    int bound = Math.min(to, from + MAX_LINE_BYTES + 1);
    int at = from + position;
    while (at < bound && bytes[at] != '\n') {
      at++;
    }
    if (at == bound) {
      if (to - from > MAX_LINE_BYTES) {
        throw error("too big inline request");
      }
      position = at - from;
      return UNKNOWN;
    }
    position = 0;
    int end = at > from && bytes[at - 1] == '\r' ? at - 1 : at;
    byte @Nullable [][] words = QuotedTokens.split(bytes, from, end);
    if (words == null) {
      throw error("unbalanced quotes in request");
    }
    args.clear();
    if (words.length > 0) {
      Args copy = Args.of(words);
      for (int i = 0; i < copy.count(); i++) {
        args.add(copy.start(i), copy.length(i));
      }
      args.bind(copy.buffer(), 0, copy.rawEnd());
    }
    return at + 1;
  }

  private static ProtocolException error(String message) {
    return new ProtocolException("Protocol error: " + message, 0);
  }
}
