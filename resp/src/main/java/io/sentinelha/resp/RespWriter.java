package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

/**
 * Encodes RESP values into a Netty buffer. RESP3 types are converted for RESP2 as Redis does: a map
 * becomes a flat array, a set or push an array, a boolean 1 or 0, and a double or verbatim string a
 * bulk string.
 *
 * <p>After an aggregate's header, the caller must write exactly the announced number of values;
 * this is not checked. Calls can be chained.
 */
public final class RespWriter {

  private static final int CRLF = '\r' << 8 | '\n';

  private ByteBuf out;
  private Protocol protocol;
  private long errors;

  public RespWriter(ByteBuf out, Protocol protocol) {
    this.out = out;
    this.protocol = protocol;
  }

  /** Sends further output to another buffer. */
  public void redirect(ByteBuf target) {
    out = target;
  }

  /** Switches the protocol version for further output. */
  public void protocol(Protocol newProtocol) {
    protocol = newProtocol;
  }

  public Protocol protocol() {
    return protocol;
  }

  /** How many error replies were written so far. */
  public long errors() {
    return errors;
  }

  /** The simple string {@code OK}. */
  public RespWriter ok() {
    return simple("OK");
  }

  /** A simple string. Line breaks become spaces. */
  public RespWriter simple(String text) {
    return line('+', text.getBytes(UTF_8));
  }

  /**
   * An error. Line breaks become spaces.
   *
   * @param message starts with the error code, as in {@code ERR syntax error}
   */
  public RespWriter error(String message) {
    return error(message.getBytes(UTF_8));
  }

  /** As {@link #error(String)}, for messages that quote raw bytes from the client. */
  public RespWriter error(byte[] message) {
    errors++;
    return line('-', message);
  }

  public RespWriter integer(long value) {
    return header(':', value);
  }

  /** A bulk string. */
  public RespWriter bulk(byte[] value) {
    header('$', value.length);
    out.writeBytes(value);
    return end();
  }

  /** A bulk string. */
  public RespWriter bulk(Bytes value) {
    return bulk(value.content());
  }

  /** A bulk string in UTF-8. */
  public RespWriter bulk(String text) {
    int length = ByteBufUtil.utf8Bytes(text);
    header('$', length);
    ByteBufUtil.reserveAndWriteUtf8(out, text, length);
    return end();
  }

  /** A number as a bulk string, as most numbers in Redis' maps are. */
  public RespWriter bulk(long value) {
    return bulk(Numbers.text(value));
  }

  /** An argument of a request as a bulk string. */
  public RespWriter bulk(Request request, int index) {
    return bulk(request.bytes(index));
  }

  /** No bulk string: {@code $-1}, or RESP3's null. */
  public RespWriter nullBulk() {
    return isResp3() ? resp3Null() : header('$', -1);
  }

  /** No array: {@code *-1}, or RESP3's null. */
  public RespWriter nullArray() {
    return isResp3() ? resp3Null() : header('*', -1);
  }

  /** Starts an array of {@code size} values. */
  public RespWriter array(int size) {
    return header('*', size);
  }

  /** Starts a map. The caller then writes alternating keys and values. */
  public RespWriter map(int pairs) {
    return isResp3() ? header('%', pairs) : header('*', 2L * pairs);
  }

  /** Starts a set of {@code size} values. */
  public RespWriter set(int size) {
    return header(isResp3() ? '~' : '*', size);
  }

  /** Starts an out-of-band message of {@code size} values, the first of which names its kind. */
  public RespWriter push(int size) {
    return header(isResp3() ? '>' : '*', size);
  }

  /** A floating-point number, in the fewest digits that read back as the same number. */
  public RespWriter dbl(double value) {
    String digits = DoubleFormat.shortest(value);
    if (!isResp3()) {
      return bulk(digits);
    }
    return line(',', digits.getBytes(UTF_8));
  }

  /** A boolean; 1 or 0 in RESP2. */
  public RespWriter bool(boolean value) {
    if (!isResp3()) {
      return integer(value ? 1 : 0);
    }
    out.writeByte('#').writeByte(value ? 't' : 'f');
    return end();
  }

  /**
   * A verbatim string, which tools display as it is.
   *
   * @param format of exactly three ASCII characters: {@code txt} or {@code mkd}
   */
  public RespWriter verbatim(String format, String text) {
    if (!isResp3()) {
      return bulk(text);
    }
    if (format.length() != 3) {
      throw new IllegalArgumentException("format must have 3 characters: got '" + format + "'");
    }
    byte[] content = text.getBytes(UTF_8);
    header('=', content.length + 4L);
    ByteBufUtil.writeAscii(out, format);
    out.writeByte(':').writeBytes(content);
    return end();
  }

  private boolean isResp3() {
    return protocol == Protocol.RESP3;
  }

  private RespWriter resp3Null() {
    out.writeByte('_');
    return end();
  }

  private RespWriter line(char type, byte[] text) {
    out.ensureWritable(text.length + 3).writeByte(type);
    for (byte value : text) {
      out.writeByte(value == '\r' || value == '\n' ? ' ' : value);
    }
    return end();
  }

  private RespWriter header(char type, long number) {
    out.writeByte(type).writeBytes(Numbers.text(number));
    return end();
  }

  private RespWriter end() {
    out.writeShort(CRLF);
    return this;
  }
}
