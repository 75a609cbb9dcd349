package io.sentinelha.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses RESP2 and RESP3 replies incrementally. Each complete value, or complete element of an
 * aggregate, is consumed from the buffer at once.
 *
 * <p>RESP3 attributes and streamed values are rejected, because no server sends them unrequested.
 */
public final class RespReader {

  private static final int CRLF_LENGTH = 2;

  private final ReplyLimits limits;
  private final Deque<Aggregate> open = new ArrayDeque<>();
  private long consumed;
  private long elements;

  /** The number of bytes of the current line already searched for its end. */
  private int searched;

  public RespReader(ReplyLimits limits) {
    this.limits = limits;
  }

  /**
   * Reads one value.
   *
   * @param in read from its reader index; pass unconsumed bytes again, followed by new ones
   * @return empty while the value is not complete
   * @throws ProtocolException if the bytes are not RESP or exceed a limit; the stream cannot be
   *     read any further
   */
  public Optional<RespValue> read(ByteBuf in) throws ProtocolException {
    ByteBuffer readable = in.nioBuffer();
    try {
      return read(readable);
    } finally {
      in.readerIndex(in.writerIndex() - readable.remaining());
    }
  }

  /** The same from the buffer's position, for a short process that should not start Netty. */
  public Optional<RespValue> read(ByteBuffer in) throws ProtocolException {
    while (true) {
      int depth = open.size();
      RespValue value = readPart(in);
      if (value == null) {
        if (open.size() > depth) {
          continue; // An aggregate was opened; its first item may be there already.
        }
        return Optional.empty();
      }
      value = close(value);
      if (value != null) {
        elements = 0;
        return Optional.of(value);
      }
    }
  }

  /** Adds a value to the open aggregates. Returns the outermost value once it is complete. */
  private @Nullable RespValue close(RespValue complete) {
    RespValue value = complete;
    while (true) {
      Aggregate innermost = open.peek();
      if (innermost == null) {
        return value;
      }
      innermost.items.add(value);
      if (innermost.items.size() < innermost.size) {
        return null;
      }
      open.pop();
      value = innermost.toValue();
    }
  }

  /** A value without parts; null when bytes are missing or an aggregate was opened. */
  private @Nullable RespValue readPart(ByteBuffer in) throws ProtocolException {
    int start = in.position();
    int end = lineEnd(in, start);
    if (end < 0) {
      return null;
    }
    char type = (char) in.get(start);
    RespValue value;
    switch (type) {
      case '$', '=', '!' -> {
        int length = length(in, start, end, limits.bulkBytes(), type == '$');
        if (length >= 0) {
          return readBulk(in, type, end + CRLF_LENGTH, length);
        }
        value = new RespValue.Null();
      }
      case '*', '%', '~', '>' -> {
        int size = length(in, start, end, limits.elements(), type == '*');
        if (size > 0) {
          open(type, size);
          consume(in, end + CRLF_LENGTH);
          return null;
        }
        value = size < 0 ? new RespValue.Null() : new Aggregate(type, 0).toValue();
      }
      default -> value = scalar(in, type, start, end);
    }
    consume(in, end + CRLF_LENGTH);
    return value;
  }

  private RespValue scalar(ByteBuffer in, char type, int start, int end) throws ProtocolException {
    String line = text(in, start + 1, end - start - 1);
    RespValue value = ScalarParser.parse(type, line);
    if (value == null) {
      throw error("not a RESP value: '" + type + "' and " + line.length() + " characters");
    }
    return value;
  }

  private @Nullable RespValue readBulk(ByteBuffer in, char type, int from, int length)
      throws ProtocolException {
    int end = from + length;
    if (in.limit() - CRLF_LENGTH < end) {
      return null;
    }
    if (in.get(end) != '\r' || in.get(end + 1) != '\n') {
      throw error("bulk string of " + length + " bytes does not end with CRLF");
    }
    RespValue value;
    if (type == '$') {
      value = new RespValue.Bulk(Bytes.adopt(bytes(in, from, length)));
    } else if (type == '!') {
      value = new RespValue.ErrorReply(text(in, from, length));
    } else if (length >= 4 && in.get(from + 3) == ':') {
      value = new RespValue.Verbatim(text(in, from, 3), text(in, from + 4, length - 4));
    } else {
      throw error("verbatim string without a format");
    }
    consume(in, end + CRLF_LENGTH);
    return value;
  }

  /** Index of the line's carriage return; negative while the line has not arrived. */
  private int lineEnd(ByteBuffer in, int start) throws ProtocolException {
    int known = in.limit();
    int bound = (int) Math.min(known, (long) start + limits.lineBytes() + 1);
    int end = start + searched;
    while (end < bound && in.get(end) != '\n') {
      end++;
    }
    if (end >= bound) {
      if (bound - start > limits.lineBytes()) {
        throw error("line of more than " + limits.lineBytes() + " bytes");
      }
      searched = bound - start;
      return -1;
    }
    if (end - 1 <= start || in.get(end - 1) != '\r') {
      throw error("line is empty or does not end with CRLF");
    }
    return end - 1;
  }

  /** Parses a length or element count. If {@code nullable}, -1 stands for null. */
  private int length(ByteBuffer in, int start, int end, int max, boolean nullable)
      throws ProtocolException {
    byte[] text = bytes(in, start + 1, end - start - 1);
    long length =
        DecimalLongs.isNumber(text, 0, text.length)
            ? DecimalLongs.parse(text, 0, text.length)
            : Long.MIN_VALUE;
    if (length < (nullable ? -1 : 0)) {
      throw error("invalid length");
    }
    if (length > max) {
      throw error("length " + length + " is more than " + max);
    }
    return (int) length;
  }

  private void open(char type, int size) throws ProtocolException {
    if (open.size() >= limits.depth()) {
      throw error("aggregates nested more than " + limits.depth() + " levels deep");
    }
    long items = type == '%' ? 2L * size : size;
    // Count announced elements now, so that an oversized reply is rejected at its header.
    elements += items;
    if (elements > limits.elements()) {
      throw error("reply of more than " + limits.elements() + " values");
    }
    open.push(new Aggregate(type, (int) items));
  }

  private static byte[] bytes(ByteBuffer in, int from, int length) {
    byte[] content = new byte[length];
    in.get(from, content);
    return content;
  }

  private static String text(ByteBuffer in, int from, int length) {
    return new String(bytes(in, from, length), UTF_8);
  }

  private void consume(ByteBuffer in, int end) {
    consumed += end - in.position();
    in.position(end);
    searched = 0;
  }

  private ProtocolException error(String message) {
    return new ProtocolException(message, consumed);
  }

  /** An incomplete aggregate. Its list grows as elements arrive, whatever size was announced. */
  private record Aggregate(char type, int size, List<RespValue> items) {
    Aggregate(char type, int size) {
      this(type, size, new ArrayList<>());
    }

    RespValue toValue() {
      return switch (type) {
        case '~' -> new RespValue.SetValue(items);
        case '>' -> new RespValue.Push(items);
        case '%' -> new RespValue.MapValue(pairs());
        default -> new RespValue.Array(items);
      };
    }

    private List<RespValue.Pair> pairs() {
      List<RespValue.Pair> pairs = new ArrayList<>();
      for (int i = 0; i < items.size(); i += 2) {
        pairs.add(new RespValue.Pair(items.get(i), items.get(i + 1)));
      }
      return pairs;
    }
  }
}
