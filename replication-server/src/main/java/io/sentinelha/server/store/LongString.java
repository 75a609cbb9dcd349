package io.sentinelha.server.store;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.Slice;
import java.util.Arrays;

/** A string value too long for an off-heap record. It grows in place, with spare capacity. */
public final class LongString implements Value {

  private static final int ARRAY_OVERHEAD = 16;

  private byte[] content;
  private int length;

  /** Whether a snapshot shares the array, which must then be copied before a write. */
  private boolean shared;

  /** Does not copy the array. */
  public LongString(byte[] content) {
    this.content = content;
    this.length = content.length;
  }

  public Slice slice() {
    return new Slice(content, 0, length);
  }

  byte[] array() {
    return content;
  }

  /** Writes bytes at an offset, filling any gap with zeros. */
  public void write(int at, Slice text) {
    int end = Math.max(length, at + text.length());
    if (shared || end > content.length) {
      int capacity = end > content.length ? (int) Math.min(end + (long) (end >> 1), 1 << 30) : end;
      content = Allocations.copyOf(content, Math.max(capacity, end));
      shared = false;
    }
    if (at > length) {
      Arrays.fill(content, length, at, (byte) 0); // May hold the rest of a longer string.
    }
    System.arraycopy(text.array(), text.start(), content, at, text.length());
    length = end;
  }

  /** Replaces the content in place if it fills at least half the array; returns whether it did. */
  boolean overwrite(byte[] text, int from, int size) {
    if (shared || size > content.length || size < content.length / 2) {
      return false;
    }
    System.arraycopy(text, from, content, 0, size);
    length = size;
    return true;
  }

  @Override
  public ValueType type() {
    return ValueType.STRING;
  }

  @Override
  public String encoding() {
    return "raw";
  }

  @Override
  public long memory() {
    return ARRAY_OVERHEAD + ARRAY_OVERHEAD + LargeArrays.padded(content.length);
  }

  @Override
  public long size() {
    return length;
  }

  @Override
  public Value copy() {
    return new LongString(Allocations.copyOf(content, length));
  }

  @Override
  public Value frozen() {
    LongString copy = new LongString(content);
    copy.length = length;
    copy.shared = true;
    shared = true;
    return copy;
  }
}
