package io.sentinelha.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Encodes commands as RESP arrays, for the append-only file, replication and the proxy. */
public final class RequestEncoder {

  private static final int MAX_RETAINED_BYTES = 1 << 16;
  private static final int MAX_ARRAY_LENGTH = Integer.MAX_VALUE - 8;

  private byte[] out = new byte[64];
  private int at;

  /** Encodes one command, whose arguments have one character per byte. */
  public static byte[] encode(List<String> args) {
    StringBuilder text = new StringBuilder().append('*').append(args.size()).append("\r\n");
    for (String arg : args) {
      text.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
    }
    return text.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  public void clear() {
    at = 0;
    if (out.length > MAX_RETAINED_BYTES) {
      out = new byte[MAX_RETAINED_BYTES];
    }
  }

  /** Discards everything after this many bytes. */
  public void truncate(int length) {
    if (length == 0) {
      clear();
    }
    at = length;
  }

  public int length() {
    return at;
  }

  /** The array that {@link #length} bytes have been written to. */
  public byte[] array() {
    return out;
  }

  /** Writes the header of a command with {@code size} arguments. */
  public RequestEncoder array(int size) {
    return header('*', size);
  }

  public RequestEncoder bulk(byte[] bytes, int from, int length) {
    header('$', length);
    reserve(length + 2);
    System.arraycopy(bytes, from, out, at, length);
    at += length;
    out[at++] = '\r';
    out[at++] = '\n';
    return this;
  }

  public RequestEncoder bulk(byte[] bytes) {
    return bulk(bytes, 0, bytes.length);
  }

  /** Appends bytes that are already encoded. */
  public RequestEncoder raw(byte[] bytes, int from, int length) {
    reserve(length);
    System.arraycopy(bytes, from, out, at, length);
    at += length;
    return this;
  }

  private RequestEncoder header(char type, int number) {
    reserve(Numbers.MAX_LENGTH + 3);
    out[at++] = (byte) type;
    at = Numbers.write(out, at, number);
    out[at++] = '\r';
    out[at++] = '\n';
    return this;
  }

  /** Ensures capacity for {@code more} additional bytes. */
  public void reserve(int more) {
    if (out.length - at < more) {
      out =
          Arrays.copyOf(
              out, Math.max((int) Math.min(2L * out.length, MAX_ARRAY_LENGTH), at + more));
    }
  }
}
