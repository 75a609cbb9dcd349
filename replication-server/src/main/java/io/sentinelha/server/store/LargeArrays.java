package io.sentinelha.server.store;

import java.lang.management.ManagementFactory;

/**
 * Computes the heap that an array occupies. G1 and ZGC give each large array whole regions, which
 * can take several times its length. The dataset's size includes that padding, so that data within
 * the limit can always be loaded again.
 */
public final class LargeArrays {

  private static final long HEADER_BYTES = 16;
  private static final long MEGABYTE = 1 << 20;

  /** No collector pads a smaller array. */
  private static final long SMALL_BYTES = 256 << 10;

  /** Objects above the threshold are rounded up to a multiple of the region size. */
  private record Padding(long threshold, long regionBytes) {

    static final Padding OF_PROCESS = detect();

    /** Follows HotSpot's default region sizes, which depend on the maximum heap size. */
    private static Padding detect() {
      long heap = Runtime.getRuntime().maxMemory();
      String collector = ManagementFactory.getGarbageCollectorMXBeans().get(0).getName();
      if (collector.startsWith("ZGC")) {
        long mediumPage = Long.highestOneBit(Math.min(heap / 32, 32 * MEGABYTE));
        return new Padding(mediumPage / 8, 2 * MEGABYTE);
      }
      if (collector.startsWith("G1")) {
        long wanted = Math.max(MEGABYTE, Math.min(heap / 2048, 32 * MEGABYTE));
        long region = Long.highestOneBit(2 * wanted - 1);
        return new Padding(region / 2, region);
      }
      return new Padding(Long.MAX_VALUE, 1);
    }
  }

  private LargeArrays() {}

  /** The length of a byte array plus the collector's padding, without its header. */
  public static long padded(int length) {
    long size = length + HEADER_BYTES;
    if (size <= SMALL_BYTES || size <= Padding.OF_PROCESS.threshold()) {
      return length;
    }
    return length + Math.floorMod(-size, Padding.OF_PROCESS.regionBytes());
  }
}
