package io.sentinelha.server.lua;

/** Makes a script fail before it fills the heap, which would end the server. */
public final class Heap {

  private static final long UNCHECKED_BYTES = 16 << 10;
  private static final long LARGEST_BYTES = 1L << 30;

  private Heap() {}

  /** To be called before so much is allocated in one piece. */
  public static void reserve(long bytes) {
    if (bytes > UNCHECKED_BYTES) {
      check(bytes);
    }
  }

  /** Appends; a builder doubles when it grows, and is copied in the end. */
  public static void append(StringBuilder to, CharSequence more) {
    long needed = (long) to.length() + more.length();
    if (needed > to.capacity()) {
      reserve(4 * needed);
    }
    to.append(more);
  }

  /** The two limits differ so that a collection is not followed by the next at once. */
  static void check(long bytes) {
    boolean isRefused = bytes > LARGEST_BYTES;
    if (!isRefused && shareWith(bytes) > 0.9) {
      System.gc();
      isRefused = shareWith(bytes) > 0.85;
    }
    if (isRefused) {
      throw new LuaError("not enough memory", 0);
    }
  }

  private static double shareWith(long bytes) {
    Runtime runtime = Runtime.getRuntime();
    return (double) (runtime.totalMemory() - runtime.freeMemory() + bytes) / runtime.maxMemory();
  }
}
