package io.sentinelha.server.store.arena;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * An off-heap slab allocator for small records, which the garbage collector never scans.
 *
 * <p>A record takes a cell of the smallest size class that fits; classes are 8 bytes or a sixteenth
 * apart. When a class has a few holes, its last cells are moved into them. Memory therefore tracks
 * the dataset, and a write costs at most one move. A log-structured store would need 10% or more
 * spare space and copy several records per write.
 *
 * <p>Records are copied in and out, so replies and snapshots never refer to a cell that moves. Not
 * thread-safe.
 */
public final class Arena {
  /** The maximum record length. */
  public static final int LARGEST = 4096;

  /** Addresses are below this. */
  public static final long END = 1L << 39;

  /** A cell begins with the number of its unused bytes. */
  private static final int HEADER = 1;

  private static final int[] SIZES =
      IntStream.iterate(
              16,
              size -> size <= LARGEST + LARGEST / 16,
              size -> size + Math.max(8, Integer.highestOneBit(size) / 16))
          .toArray();

  /** The size class for each record length divided by 8. */
  private static final byte[] ROWS = rowsByLength();

  /** Holds record addresses and is notified when a record moves. */
  @FunctionalInterface
  public interface Owner {
    void moved(long from, long to);
  }

  private final Pages pages;
  private final Owner owner;
  private final Cells[] rows = new Cells[SIZES.length];

  public Arena(Pages pages, Owner owner) {
    this.pages = pages;
    this.owner = owner;
  }

  private static byte[] rowsByLength() {
    byte[] table = new byte[LARGEST / 8 + 1];
    byte row = 0;
    for (int i = 0; i < table.length; i++) {
      if (SIZES[row] < 8 * (i + 1)) {
        row++;
      }
      table[i] = row;
    }
    return table;
  }

  /** Bytes that a record of this length takes. */
  public static int memoryFor(int length) {
    return SIZES[ROWS[length >> 3]];
  }

  /** Bytes that the record at an address takes. */
  public static int memoryAt(long address) {
    return SIZES[(int) (address >>> 32)];
  }

  /** Copies a record in and returns its address. */
  public long add(byte[] record) {
    int row = ROWS[record.length >> 3];
    if (rows[row] == null) {
      rows[row] = new Cells(SIZES[row], pages);
    }
    long address = ((long) row << 32) + rows[row].take();
    overwrite(address, record);
    return address;
  }

  /** Overwrites a record of the same size class; returns false if the class differs. */
  public boolean overwrite(long address, byte[] record) {
    if (ROWS[record.length >> 3] != address >>> 32) {
      return false;
    }
    ByteBuffer page = page(address);
    int start = start(address);
    page.put(start - HEADER, (byte) (memoryAt(address) - HEADER - record.length));
    page.put(start, record);
    return true;
  }

  /** Copies a record into an array obtained from {@code arrays}. */
  public byte[] read(long address, IntFunction<byte[]> arrays) {
    ByteBuffer page = page(address);
    int start = start(address);
    byte[] record = arrays.apply(memoryAt(address) - HEADER - (page.get(start - HEADER) & 0xff));
    page.get(start, record);
    return record;
  }

  /** The little-endian page that holds a record. Do not retain it. */
  public ByteBuffer page(long address) {
    return row(address).page((int) address);
  }

  /** Where in its page a record begins. */
  public int start(long address) {
    return row(address).offset((int) address) + HEADER;
  }

  /** Frees a record. Others may move, so the owner must already have dropped this address. */
  public void free(long address) {
    Cells row = row(address);
    if (row.free((int) address)) {
      row.compact(address >>> 32 << 32, owner);
    }
  }

  /** Frees all records. */
  public void release() {
    Arrays.stream(rows).filter(Objects::nonNull).forEach(Cells::release);
    Arrays.fill(rows, null);
  }

  private Cells row(long address) {
    return rows[(int) (address >>> 32)];
  }
}
