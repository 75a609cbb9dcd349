package io.sentinelha.server.store;

import java.util.function.IntFunction;

/** Caches one byte array per length, so that frequent commands do not allocate. */
public final class ReusedArrays implements IntFunction<byte[]> {
  /** Allocates a new array on every call. */
  public static final IntFunction<byte[]> NONE = byte[]::new;

  private final byte[][] byLength = new byte[1024][];

  @Override
  public byte[] apply(int length) {
    if (length >= byLength.length) {
      return new byte[length];
    }
    if (byLength[length] == null) {
      byLength[length] = new byte[length];
    }
    return byLength[length];
  }

  /** Leaves the array of this length to the caller that got it last. */
  public void giveUp(int length) {
    if (length < byLength.length) {
      byLength[length] = null;
    }
  }
}
