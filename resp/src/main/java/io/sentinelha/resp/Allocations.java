package io.sentinelha.resp;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Counts what a thread allocates for data, and lets a listener stop it before the heap is full.
 * Data structures report here, so that their callers need not. The count only paces the listener,
 * which measures the real heap, so estimates are good enough.
 */
public final class Allocations {

  /** The listener runs once per this many bytes. */
  public static final long STEP_BYTES = 256 << 10;

  /** An object's header, and what its caller typically allocates to keep it. */
  private static final int OBJECT_BYTES = 64;

  private static final ThreadLocal<Allocations> OF_THREAD =
      ThreadLocal.withInitial(Allocations::new);

  private final Thread thread = Thread.currentThread();
  private LongConsumer listener = bytes -> {};
  private long total;
  private long nextStep = STEP_BYTES;

  private Allocations() {}

  /** Sets this thread's listener, which gets the size of the next allocation and may throw. */
  public static Allocations listen(LongConsumer listener) {
    Allocations counter = OF_THREAD.get();
    counter.listener = listener;
    return counter;
  }

  /** Whether the current thread's allocations are counted here and reach this listener. */
  @SuppressWarnings("ReferenceEquality") // Servers that share a thread each have their own.
  public boolean reportsTo(LongConsumer other) {
    return listener == other && thread == Thread.currentThread();
  }

  /** The bytes counted so far, including those that have become garbage. */
  public long total() {
    return total;
  }

  /** Call before allocating an object with this much content. */
  public static void count(long bytes) {
    Allocations counter = OF_THREAD.get();
    counter.total += OBJECT_BYTES + bytes;
    if (counter.total >= counter.nextStep) {
      counter.nextStep = counter.total + STEP_BYTES;
      counter.listener.accept(bytes);
    }
  }

  public static byte[] bytes(int length) {
    count(length);
    return new byte[length];
  }

  public static int[] ints(int length) {
    count((long) Integer.BYTES * length);
    return new int[length];
  }

  /** As {@link Arrays#copyOf(byte[], int)}. */
  public static byte[] copyOf(byte[] bytes, int length) {
    return copyOfRange(bytes, 0, length);
  }

  /** As {@link Arrays#copyOfRange(byte[], int, int)}. */
  public static byte[] copyOfRange(byte[] bytes, int from, int to) {
    count((long) to - from);
    return Arrays.copyOfRange(bytes, from, to);
  }
}
