package io.sentinelha.proxy.session;

import io.sentinelha.resp.ProtocolException;

/**
 * Finds the end of each RESP2 or RESP3 reply in place. It only counts the values that are still
 * missing, so its state is constant however large or deep a reply is.
 */
final class ReplyScanner {
  private static final int MAX_LENGTH_DIGITS = 12;

  private final StreamWindow window;
  private long position;
  private long valuesLeft;

  /** The bytes of a bulk string, with its line end, that are yet to be skipped. */
  private long bytesLeft;

  /** Whether the end of a simple value's line is yet to be found. */
  private boolean inLine;

  private boolean begun;

  ReplyScanner(StreamWindow window) {
    this.window = window;
  }

  /** The offset of the first byte that is still needed; after a complete reply, its end. */
  long position() {
    return position;
  }

  void seek(long offset) {
    position = offset;
    valuesLeft = 0;
    bytesLeft = 0;
    inLine = false;
    begun = false;
  }

  /** Whether the current reply is complete. The next call then begins the next one. */
  boolean scan() throws ProtocolException {
    while (skipContent()) {
      if (begun && valuesLeft == 0) {
        begun = false;
        return true;
      }
      if (position == window.end() || !scanHeader()) {
        break;
      }
    }
    return false;
  }

  private boolean skipContent() {
    if (inLine) {
      long lineFeed = window.lineFeed(position);
      inLine = lineFeed < 0;
      position = inLine ? window.end() : lineFeed + 1;
      return !inLine;
    }
    long skipped = Math.min(bytesLeft, window.end() - position);
    position += skipped;
    bytesLeft -= skipped;
    return bytesLeft == 0;
  }

  private boolean scanHeader() throws ProtocolException {
    byte type = window.at(position);
    long children = 0;
    switch (type) {
      case '+', '-', ':', '_', ',', '#', '(' -> inLine = true;
      case '$', '=', '!', '*', '~', '>', '%', '|' -> {
        long lineFeed = window.lineFeed(position);
        if ((lineFeed < 0 ? window.end() : lineFeed) - position > MAX_LENGTH_DIGITS + 2) {
          throw invalid();
        }
        if (lineFeed < 0) {
          return false;
        }
        long length = length(position + 1, lineFeed - 1);
        position = lineFeed + 1;
        if (type == '$' || type == '=' || type == '!') {
          bytesLeft = length < 0 ? 0 : length + 2;
        } else {
          children = Math.max(0, type == '%' || type == '|' ? 2 * length : length);
        }
      }
      default -> throw invalid();
    }
    // An attribute precedes a value. Redis before 7.2 can put a push inside the reply to EXEC.
    boolean isValue = type != '|' && !(type == '>' && begun);
    valuesLeft += children + (begun ? 0 : 1) - (isValue ? 1 : 0);
    begun = true;
    return true;
  }

  private long length(long from, long to) throws ProtocolException {
    if (to - from == 2 && window.at(from) == '-' && window.at(from + 1) == '1') {
      return -1;
    }
    if (to <= from) {
      throw invalid();
    }
    long value = 0;
    for (long at = from; at < to; at++) {
      int digit = window.at(at) - '0';
      if (digit < 0 || digit > 9) {
        throw invalid();
      }
      value = value * 10 + digit;
    }
    return value;
  }

  private ProtocolException invalid() {
    return new ProtocolException("the server's reply is not RESP", position);
  }
}
