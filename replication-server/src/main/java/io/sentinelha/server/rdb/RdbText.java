package io.sentinelha.server.rdb;

/** A reusable buffer for a string read from an RDB file; valid until the next read into it. */
final class RdbText {

  /** Large enough for keys and for values that are stored inline. */
  private static final int USUAL = 4 << 10;

  private final byte[] usual = new byte[USUAL];
  private byte[] array = usual;
  private int length;

  byte[] array() {
    return array;
  }

  int length() {
    return length;
  }

  /** Sets the length and returns an array to fill with that many bytes. */
  byte[] room(int size) {
    array = size <= USUAL ? usual : new byte[size];
    length = size;
    return array;
  }

  /** Adopts the array as the content, without copying. */
  void set(byte[] whole) {
    array = whole;
    length = whole.length;
  }
}
