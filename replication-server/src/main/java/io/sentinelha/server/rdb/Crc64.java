package io.sentinelha.server.rdb;

import static io.sentinelha.server.store.packed.LittleEndian.LONGS;

/**
 * The RDB checksum: CRC-64 with the Jones polynomial, reflected, with initial value 0 and no final
 * XOR. Uses slicing-by-8.
 */
public final class Crc64 {

  private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;

  /** Eight tables of 256 entries. One array saves a load and a bounds check for each byte. */
  private static final long[] TABLES = tables();

  private Crc64() {}

  private static long[] tables() {
    long[] tables = new long[8 * 256];
    for (int i = 0; i < 256; i++) {
      long crc = i;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
      }
      tables[i] = crc;
    }
    for (int i = 256; i < tables.length; i++) {
      long before = tables[i - 256];
      tables[i] = (before >>> 8) ^ tables[(int) before & 0xff];
    }
    return tables;
  }

  /** Extends the checksum {@code before} with more bytes. */
  public static long update(long before, byte[] bytes, int from, int length) {
    long crc = before;
    int at = from;
    int end = from + length;
    for (; end - at >= 8; at += 8) {
      long word = crc ^ (long) LONGS.get(bytes, at);
      int low = (int) word;
      int high = (int) (word >>> 32);
      // Written out, because commands run with the C1 compiler alone, which unrolls no loop.
      crc =
          TABLES[7 * 256 + (low & 0xff)]
              ^ TABLES[6 * 256 + ((low >>> 8) & 0xff)]
              ^ TABLES[5 * 256 + ((low >>> 16) & 0xff)]
              ^ TABLES[4 * 256 + (low >>> 24)]
              ^ TABLES[3 * 256 + (high & 0xff)]
              ^ TABLES[2 * 256 + ((high >>> 8) & 0xff)]
              ^ TABLES[256 + ((high >>> 16) & 0xff)]
              ^ TABLES[high >>> 24];
    }
    for (; at < end; at++) {
      crc = (crc >>> 8) ^ TABLES[(int) (crc ^ bytes[at]) & 0xff];
    }
    return crc;
  }
}
