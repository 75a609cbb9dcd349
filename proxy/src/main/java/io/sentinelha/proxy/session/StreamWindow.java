package io.sentinelha.proxy.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * The part of a byte stream that is still needed, addressed by offsets in the stream.
 *
 * <p>An empty window adopts the buffer that was read from the socket, so most bytes are never
 * copied, and an idle connection holds no buffer. Bytes never move within a buffer, because slices
 * of it may still wait to be written.
 */
final class StreamWindow {
  private final BufferBudget budget;
  private ByteBuf buffer = Unpooled.EMPTY_BUFFER;
  private int reserved;

  /** The stream offset of the buffer's index 0. */
  private long base;

  private long start;
  private long end;

  StreamWindow(BufferBudget budget) {
    this.budget = budget;
  }

  long start() {
    return start;
  }

  long end() {
    return end;
  }

  /** Takes over the data, even beyond the budget. */
  void append(ByteBuf data) {
    append(data, false);
  }

  /** Takes over the data, unless the budget is exhausted: then it returns false. */
  boolean offer(ByteBuf data) {
    return append(data, true);
  }

  private boolean append(ByteBuf data, boolean mayRefuse) {
    int length = data.readableBytes();
    if (start == end) {
      budget.charge(data.capacity());
      replace(data, start - data.readerIndex(), data.capacity());
    } else if (buffer.writableBytes() >= length || grow(length, mayRefuse)) {
      buffer.writeBytes(data);
      data.release();
    } else {
      return false;
    }
    end += length;
    return true;
  }

  private boolean grow(int more, boolean mayRefuse) {
    int kept = (int) (end - start);
    long capacity = ((long) kept + more) * 3 / 2;
    if (!mayRefuse) {
      budget.charge(capacity);
    } else if (capacity > Integer.MAX_VALUE || !budget.reserve(capacity)) {
      return false;
    }
    ByteBuf larger = buffer.alloc().ioBuffer((int) capacity);
    replace(larger.writeBytes(buffer, index(start), kept), start, (int) capacity);
    return true;
  }

  /** While the buffer grows, the old and the new one both count. */
  static long peakBytes(long content) {
    return content * 5 / 2;
  }

  private void replace(ByteBuf next, long nextBase, int nextReserved) {
    buffer.release();
    budget.release(reserved);
    buffer = next;
    base = nextBase;
    reserved = nextReserved;
  }

  void discardBefore(long offset) {
    start = Math.max(start, offset);
    if (start == end) {
      replace(Unpooled.EMPTY_BUFFER, end, 0);
    }
  }

  byte at(long offset) {
    return buffer.getByte(index(offset));
  }

  /** Two bytes, the first one in the high bits. */
  short shortAt(long offset) {
    return buffer.getShort(index(offset));
  }

  /** Four bytes, the first one in the high bits. */
  int intAt(long offset) {
    return buffer.getInt(index(offset));
  }

  /** The offset of the next line feed; -1 if none has arrived. */
  long lineFeed(long from) {
    for (long at = from; at < end; at++) {
      if (at(at) == '\n') {
        return at;
      }
    }
    return -1;
  }

  /** Shares the bytes with the caller, who must release the result. */
  ByteBuf slice(long from, long to) {
    return buffer.retainedSlice(index(from), (int) (to - from));
  }

  byte[] copy(long from, long to) {
    byte[] bytes = new byte[(int) (to - from)];
    if (bytes.length > 0) {
      buffer.getBytes(index(from), bytes);
    }
    return bytes;
  }

  /** The bytes as a string with one character per byte. */
  String text(long from, long to) {
    return new String(copy(from, to), StandardCharsets.ISO_8859_1);
  }

  private int index(long offset) {
    return (int) (offset - base);
  }
}
