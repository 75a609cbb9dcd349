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
  private static final byte[] SIZE_CLASS_BY_LENGTH = sizeClassesByLength();

  /** Holds record addresses and is notified when a record moves. */
  @FunctionalInterface
  public interface Owner {
    void moved(long from, long to);
  }

  private final PagePool pages;
  private final Owner owner;
  private final SizeClass[] sizeClasses = new SizeClass[SIZES.length];

  public Arena(PagePool pages, Owner owner) {
    this.pages = pages;
    this.owner = owner;
  }

  private static byte[] sizeClassesByLength() {
    byte[] table = new byte[LARGEST / 8 + 1];
    byte sizeClass = 0;
    for (int i = 0; i < table.length; i++) {
      if (SIZES[sizeClass] < 8 * (i + 1)) {
        sizeClass++;
      }
      table[i] = sizeClass;
    }
    return table;
  }

  /** Bytes that a record of this length takes. */
  public static int memoryFor(int length) {
    return SIZES[SIZE_CLASS_BY_LENGTH[length >> 3]];
  }

  /** Bytes that the record at an address takes. */
  public static int memoryAt(long address) {
    return SIZES[(int) (address >>> 32)];
  }

  /** Copies a record in and returns its address. */
  public long add(byte[] record) {
    int sizeClass = SIZE_CLASS_BY_LENGTH[record.length >> 3];
    if (sizeClasses[sizeClass] == null) {
      sizeClasses[sizeClass] = new SizeClass(SIZES[sizeClass], pages);
    }
    long address = ((long) sizeClass << 32) + sizeClasses[sizeClass].take();
    overwrite(address, record);
    return address;
  }

  /** Overwrites a record of the same size class; returns false if the class differs. */
  public boolean overwrite(long address, byte[] record) {
    if (SIZE_CLASS_BY_LENGTH[record.length >> 3] != address >>> 32) {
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
    return sizeClass(address).page((int) address);
  }

  /** Where in its page a record begins. */
  public int start(long address) {
    return sizeClass(address).offset((int) address) + HEADER;
  }

  /** Frees a record. Others may move, so the owner must already have dropped this address. */
  public void free(long address) {
    SizeClass sizeClass = sizeClass(address);
    if (sizeClass.free((int) address)) {
      sizeClass.compact(address >>> 32 << 32, owner);
    }
  }

  /** Frees all records. */
  public void release() {
    Arrays.stream(sizeClasses).filter(Objects::nonNull).forEach(SizeClass::release);
    Arrays.fill(sizeClasses, null);
  }

  private SizeClass sizeClass(long address) {
    return sizeClasses[(int) (address >>> 32)];
  }
}
