package io.sentinelha.server.replication.stream;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The replication backlog and the replicas' output buffer, as one shared chain of append-only
 * blocks. Each replica has a {@link Cursor} in it. Old blocks are dropped once they exceed the
 * backlog's capacity and no cursor needs them.
 *
 * <p>As in Redis, the first byte of the stream has offset 1.
 *
 * @see ReplicationHistory#offset()
 */
public final class ReplicationStream {

  private static final int SMALLEST_BLOCK = 16 << 10;

  /** Collectors give a much larger array whole regions of its own, which can double its cost. */
  private static final int LARGEST_BLOCK = 64 << 10;

  /** How many dropped blocks to keep for reuse. */
  private static final int MAX_SPARE_BLOCKS = 16;

  private final ReplicationHistory history;
  private final ReplicationSettings settings;
  private @Nullable Block first;
  private @Nullable Block last;

  /** A linked list of dropped blocks for reuse. */
  private @Nullable Block spare;

  private int spares;

  /** The total bytes in all blocks. */
  private long length;

  /** The most that the backlog may hold, whatever {@code repl-backlog-size} says. */
  private long limit = Long.MAX_VALUE;

  private static final class Block {
    private final byte[] bytes;

    /** The offset of the block's first byte. */
    private long start;

    private int length;
    private int cursors;
    private @Nullable Block next;

    private Block(int size, long start) {
      this.bytes = new byte[size];
      this.start = start;
    }
  }

  /** Receives bytes of the stream. It must not modify or keep the array. */
  @FunctionalInterface
  public interface ByteConsumer {
    public void take(byte[] bytes, int from, int length);
  }

  public ReplicationStream(ReplicationHistory history, ReplicationSettings settings) {
    this.history = history;
    this.settings = settings;
  }

  /** Whether the backlog is allocated. */
  public boolean exists() {
    return last != null;
  }

  /** Starts an empty backlog at the next offset. */
  public void create() {
    Block block = new Block(blockSize(), history.offset() + 1);
    first = block;
    last = block;
    length = 0;
  }

  public void createIfAbsent() {
    if (!exists()) {
      create();
    }
  }

  /** Frees the backlog. All cursors must be closed. */
  public void free() {
    first = null;
    last = null;
    length = 0;
    spare = null;
    spares = 0;
  }

  /** The offset of the oldest retained byte, or 0 if there is no backlog. */
  public long firstByte() {
    return first == null ? 0 : first.start;
  }

  public long length() {
    return length;
  }

  /** Whether the stream can be resumed at this offset, which may be just past its end. */
  public boolean has(long from) {
    return exists() && from >= firstByte() && from <= firstByte() + length;
  }

  /** Limits the backlog to the memory that is available for it. */
  public void limitTo(long bytes) {
    limit = bytes;
    trim();
  }

  /** How much of the stream is kept after all replicas have read it. */
  private long capacity() {
    return Math.min(settings.backlogSize.value(), limit);
  }

  private int blockSize() {
    long wanted = settings.backlogSize.value() / 16;
    return (int) Math.max(SMALLEST_BLOCK, Math.min(wanted, LARGEST_BLOCK));
  }

  private Block block(long start) {
    int size = blockSize();
    Block used = spare;
    if (used == null) {
      return new Block(size, start);
    }
    spare = used.next;
    spares--;
    if (used.bytes.length != size) {
      return new Block(size, start);
    }
    used.next = null;
    used.start = start;
    used.length = 0;
    return used;
  }

  private void keepSpare(Block dropped) {
    if (spares < MAX_SPARE_BLOCKS) {
      dropped.next = spare;
      spare = dropped;
      spares++;
    }
  }

  /** Appends bytes and advances the offset. Does nothing if there is no backlog. */
  public void append(byte[] bytes, int from, int count) {
    Block to = last;
    if (to == null) {
      return;
    }
    int at = from;
    int left = count;
    while (left > 0) {
      int space = to.bytes.length - to.length;
      if (space == 0) {
        Block fresh = block(to.start + to.length);
        to.next = fresh;
        to = fresh;
        last = to;
        space = to.bytes.length;
      }
      int part = Math.min(space, left);
      System.arraycopy(bytes, at, to.bytes, to.length, part);
      to.length += part;
      at += part;
      left -= part;
    }
    length += count;
    history.advance(count);
    if (length > capacity()) {
      trim();
    }
  }

  /** Drops the oldest blocks that exceed the capacity and that no cursor needs. */
  public void trim() {
    long wanted = capacity();
    Block block = first;
    while (block != null
        && block.next != null
        && block.cursors == 0
        && length - block.length >= wanted) {
      length -= block.length;
      Block dropped = block;
      block = block.next;
      first = block;
      keepSpare(dropped);
    }
  }

  /** Shifts all offsets forward, once the offset of the loaded data is known. */
  public void rebase(long by) {
    for (Block block = first; block != null; block = block.next) {
      block.start += by;
    }
    history.advance(by);
  }

  /** Opens a cursor at an offset for which {@link #has} is true. */
  public Cursor cursor(long from) {
    Block block = first;
    while (block != null && from > block.start + block.length) {
      block = block.next;
    }
    if (block == null || from < block.start) {
      throw new IllegalArgumentException("the stream does not have byte " + from);
    }
    return new Cursor(block, (int) (from - block.start));
  }

  public Cursor cursorAtEnd() {
    return cursor(firstByte() + length);
  }

  /** A read position. The stream from there on is retained until the cursor is closed. */
  public final class Cursor {
    private @Nullable Block block;
    private int at;

    private Cursor(Block block, int at) {
      this.block = block;
      this.at = at;
      block.cursors++;
    }

    /** Opens another cursor at this position. */
    public Cursor copy() {
      return new Cursor(Objects.requireNonNull(block, "the cursor is closed"), at);
    }

    /** The offset of the next byte. */
    public long next() {
      return block == null ? 0 : block.start + at;
    }

    /** The number of unread bytes. */
    public long pending() {
      return block == null ? 0 : firstByte() + length - next();
    }

    /** Passes up to {@code maxBytes} bytes to the consumer, and returns their number. */
    public int take(int maxBytes, ByteConsumer consumer) {
      Block here = block;
      if (here == null) {
        return 0;
      }
      if (at == here.length && here.next != null) {
        here.cursors--;
        here = here.next;
        here.cursors++;
        block = here;
        at = 0;
        if (length > capacity()) {
          trim();
        }
      }
      int count = Math.min(maxBytes, here.length - at);
      if (count > 0) {
        consumer.take(here.bytes, at, count);
        at += count;
      }
      return count;
    }

    public void close() {
      if (block != null) {
        block.cursors--;
        block = null;
        trim();
      }
    }
  }
}
