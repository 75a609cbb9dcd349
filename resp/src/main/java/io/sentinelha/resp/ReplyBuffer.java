package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;

/**
 * The reply buffer of one client, which encodes values in RESP2 or RESP3. RESP3 types are converted
 * for RESP2 clients as Redis does. After an aggregate's header, the caller must write exactly the
 * announced number of values; this is not checked.
 */
public final class ReplyBuffer {

  /** When the buffer reaches this size, it is drained even in the middle of a command. */
  public static final int CHUNK = 64 << 10;

  private static final byte[] EMPTY = new byte[0];
  private static final int SMALL = 1 << 10;
  private static final byte[] CRLF = ascii("\r\n");
  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] NULL2 = ascii("$-1\r\n");
  private static final byte[] NULL_ARRAY2 = ascii("*-1\r\n");
  private static final byte[] NULL3 = ascii("_\r\n");

  private final Drain drain;
  private final BufferPool buffers;
  private byte[] out = EMPTY;
  private int at;
  private boolean resp3;
  private boolean muted;
  private long errors;
  private byte[] lastError = EMPTY;
  private long drainedBytes;
  private Runnable onError = () -> {};
  private Limit limit = (reply, bytes) -> {};

  @FunctionalInterface
  public interface Limit {
    /**
     * Runs before a reply that overflows the buffer drains bytes. It may throw or mute the reply.
     */
    void beforeDrain(ReplyBuffer reply, long bytes);
  }

  /** Receives the encoded bytes when the buffer is drained. */
  @FunctionalInterface
  public interface Drain {
    /** The bytes are valid only during the call. */
    void accept(byte[] bytes, int from, int length);
  }

  public ReplyBuffer(Drain drain, BufferPool buffers) {
    this.drain = drain;
    this.buffers = buffers;
  }

  public boolean isResp3() {
    return resp3;
  }

  /** Switches to protocol version 2 or 3. */
  public void protocol(int number) {
    resp3 = number == 3;
  }

  /** Sets whether output is discarded, and returns the previous setting. */
  public boolean mute(boolean on) {
    boolean before = muted;
    muted = on;
    return before;
  }

  /** The number of error replies written. */
  public long errors() {
    return errors;
  }

  public byte[] lastError() {
    return lastError;
  }

  /** Sets the listener that runs whenever an error reply is written. */
  public void onError(Runnable listener) {
    onError = listener;
  }

  /** The number of bytes not yet drained. */
  public int pending() {
    return at;
  }

  public int capacity() {
    return out.length;
  }

  /** The total number of bytes written, drained or not. */
  public long written() {
    return drainedBytes + at;
  }

  @SuppressWarnings("ReferenceEquality") // Only saves a write barrier.
  public void limit(Limit other) {
    if (limit != other) {
      limit = other;
    }
  }

  /**
   * Discards the output after a value of {@link #written}.
   *
   * @return how many of those bytes have been drained already
   */
  public long rewind(long position) {
    long drained = Math.max(0, drainedBytes - position);
    drainedBytes -= drained;
    at = (int) (position - drainedBytes);
    return drained;
  }

  /** Passes the buffered bytes to the {@link Drain}. */
  public void drain() {
    if (at > 0) {
      int length = at;
      at = 0;
      pass(out, 0, length);
    }
  }

  private void pass(byte[] bytes, int from, int length) {
    drainedBytes += length;
    drain.accept(bytes, from, length);
  }

  /** Returns the buffer to the pool if it is empty. */
  public void release() {
    if (at == 0) {
      buffers.release(out);
      out = EMPTY;
    }
  }

  public ReplyBuffer ok() {
    return raw(OK);
  }

  /** A simple string, of ASCII characters. */
  public ReplyBuffer simple(String text) {
    int length = text.length();
    if (reserve(length + 3)) {
      out[at++] = '+';
      for (int i = 0; i < length; i++) {
        out[at++] = (byte) text.charAt(i);
      }
      end();
    } else {
      longLine('+', text.getBytes(ISO_8859_1));
    }
    return this;
  }

  private ReplyBuffer line(char type, byte[] text) {
    if (reserve(text.length + 3)) {
      out[at++] = (byte) type;
      System.arraycopy(text, 0, out, at, text.length);
      at += text.length;
      end();
    } else {
      longLine(type, text);
    }
    return this;
  }

  /** A line that is longer than the buffer. */
  private void longLine(char type, byte[] text) {
    if (reserve(1)) {
      out[at++] = (byte) type;
      drain();
      pass(text, 0, text.length);
      reserve(2);
      end();
    }
  }

  private static byte[] inOneLine(byte[] message) {
    int end = message.length;
    while (end > 0 && isLineEnd(message[end - 1])) {
      end--;
    }
    byte[] line = Arrays.copyOf(message, end);
    for (int i = 0; i < end; i++) {
      line[i] = isLineEnd(line[i]) ? (byte) ' ' : line[i];
    }
    return line;
  }

  private static boolean isLineEnd(byte b) {
    return b == '\r' || b == '\n';
  }

  /** Writes an error. Trailing line breaks are removed, and others become spaces. */
  public ReplyBuffer error(String message) {
    return error(message.getBytes(UTF_8));
  }

  /** As {@link #error(String)}, for messages that quote raw bytes from the client. */
  public ReplyBuffer error(byte[] message) {
    errors++;
    lastError = message;
    onError.run();
    return line('-', inOneLine(message));
  }

  public ReplyBuffer integer(long value) {
    return header(':', value);
  }

  public ReplyBuffer bulk(byte[] bytes, int from, int length) {
    if (reserve(length + Numbers.MAX_LENGTH + 5)) {
      out[at++] = '$';
      at = Numbers.write(out, at, length);
      end();
      System.arraycopy(bytes, from, out, at, length);
      at += length;
      end();
    } else if (!muted) {
      header('$', length);
      drain();
      pass(bytes, from, length);
      reserve(2);
      end();
    }
    return this;
  }

  public ReplyBuffer bulk(byte[] bytes) {
    return bulk(bytes, 0, bytes.length);
  }

  public ReplyBuffer bulk(Slice slice) {
    return bulk(slice.array(), slice.start(), slice.length());
  }

  public ReplyBuffer bulk(Bytes bytes) {
    return bulk(bytes.toArray());
  }

  /** A bulk string in UTF-8. */
  public ReplyBuffer bulk(String text) {
    return bulk(text.getBytes(UTF_8));
  }

  /** A number as a bulk string. */
  public ReplyBuffer bulk(long value) {
    if (reserve(2 * Numbers.MAX_LENGTH + 5)) {
      out[at++] = '$';
      at = Numbers.write(out, at, Numbers.length(value));
      end();
      at = Numbers.write(out, at, value);
      end();
    }
    return this;
  }

  /** No value: {@code $-1}, or RESP3's null. */
  public ReplyBuffer nil() {
    return raw(resp3 ? NULL3 : NULL2);
  }

  /** No array: {@code *-1}, or RESP3's null. */
  public ReplyBuffer nilArray() {
    return raw(resp3 ? NULL3 : NULL_ARRAY2);
  }

  public ReplyBuffer array(long size) {
    return header('*', size);
  }

  /** Starts a map. The caller then writes alternating keys and values. */
  public ReplyBuffer map(long pairs) {
    return resp3 ? header('%', pairs) : header('*', 2 * pairs);
  }

  public ReplyBuffer set(long size) {
    return header(resp3 ? '~' : '*', size);
  }

  /** Starts an out-of-band push message of {@code size} values. */
  public ReplyBuffer push(long size) {
    return header(resp3 ? '>' : '*', size);
  }

  /** A boolean; 1 or 0 in RESP2. */
  public ReplyBuffer bool(boolean value) {
    if (!resp3) {
      return integer(value ? 1 : 0);
    }
    return raw(value ? ascii("#t\r\n") : ascii("#f\r\n"));
  }

  /** A double, in 17 significant digits as Redis 7.0 prints it. */
  public ReplyBuffer dbl(double value) {
    byte[] digits = ascii(DoubleFormat.format(value));
    return resp3 ? line(',', digits) : bulk(digits);
  }

  /** A verbatim string in the format {@code txt} or {@code mkd}. */
  public ReplyBuffer verbatim(String format, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    return verbatim(format, bytes, bytes.length);
  }

  /** As {@link #verbatim(String, String)}, for the first bytes of an array. */
  public ReplyBuffer verbatim(String format, byte[] text, int length) {
    return resp3
        ? verbatimHeader(format, length).raw(text, 0, length).raw(CRLF)
        : bulk(text, 0, length);
  }

  /** As {@link #verbatim(String, String)}, for a text in parts. */
  public ReplyBuffer verbatim(String format, List<byte[]> parts) {
    verbatimHeader(format, parts.stream().mapToLong(part -> part.length).sum());
    parts.forEach(this::raw);
    return raw(CRLF);
  }

  private ReplyBuffer verbatimHeader(String format, long length) {
    byte[] prefix = resp3 ? ascii(format + ":") : EMPTY;
    return header(resp3 ? '=' : '$', prefix.length + length).raw(prefix);
  }

  /** Bytes that are encoded already. */
  public ReplyBuffer raw(byte[] bytes) {
    return raw(bytes, 0, bytes.length);
  }

  public ReplyBuffer raw(byte[] bytes, int from, int length) {
    if (reserve(length)) {
      System.arraycopy(bytes, from, out, at, length);
      at += length;
    } else if (!muted) {
      drain();
      pass(bytes, from, length);
    }
    return this;
  }

  private ReplyBuffer header(char type, long number) {
    if (reserve(Numbers.MAX_LENGTH + 3)) {
      out[at++] = (byte) type;
      at = Numbers.write(out, at, number);
      end();
    }
    return this;
  }

  private void end() {
    out[at++] = '\r';
    out[at++] = '\n';
  }

  /** Reserves buffer space. Returns false if output is muted or the bytes exceed one chunk. */
  private boolean reserve(int more) {
    if (muted) {
      return false;
    }
    if (out.length - at >= more) {
      return true;
    }
    return grow(more);
  }

  private boolean grow(int more) {
    if (more > CHUNK - at) {
      limit.beforeDrain(this, (long) at + more);
      if (muted || more > CHUNK) {
        return false;
      }
      drain();
    }
    if (out.length < at + more) {
      int size = Math.max(SMALL, Integer.highestOneBit(at + more - 1) << 1);
      byte[] grown = buffers.acquire(Math.min(CHUNK, Math.max(size, at + more)));
      System.arraycopy(out, 0, grown, 0, at);
      buffers.release(out);
      out = grown;
    }
    return true;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(UTF_8);
  }
}
