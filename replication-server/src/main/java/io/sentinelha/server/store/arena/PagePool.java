package io.sentinelha.server.store.arena;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pool of pages for all arenas of a server. They are off-heap up to a limit, and on the heap
 * beyond it, so that small and large values draw on one allowance. Returned pages are reused or
 * released gradually. Thread-safe, because a background thread fills arenas during a full sync.
 */
public final class PagePool {
  /**
   * Slightly under a power of two, to leave space for malloc's or the array's header. In a heap
   * under 128 MB, ZGC gives an array above 256 KiB a region of 2 MB.
   */
  static final int BYTES =
      (Runtime.getRuntime().maxMemory() < 128 << 20 ? 256 << 10 : 512 << 10) - 64;

  private static final Consumer<ByteBuffer> FREE = freeing();

  private static final BufferPoolMXBean DIRECT =
      ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
          .filter(pool -> pool.getName().equals("direct"))
          .findFirst()
          .orElseThrow();

  private final ArrayDeque<ByteBuffer> spare = new ArrayDeque<>();
  private final long directLimit;
  private final long processLimit;
  private long allocatedBytes;

  /**
   * Creates an empty pool.
   *
   * @param directLimit the direct memory that the pages may take
   * @param processLimit the direct memory of the process above which they take no more
   */
  public PagePool(long directLimit, long processLimit) {
    this.directLimit = directLimit;
    this.processLimit = processLimit;
  }

  /** Bytes of off-heap pages, spare pages included. */
  public synchronized long allocatedBytes() {
    return allocatedBytes;
  }

  /** The page may hold old data. */
  ByteBuffer take(int bytes) {
    ByteBuffer page = bytes == BYTES ? nextSpare() : null;
    if (page == null && !fitsOffHeap(bytes)) {
      page = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    } else if (page == null) {
      page = ByteBuffer.allocateDirect(bytes).order(ByteOrder.LITTLE_ENDIAN);
      count(bytes);
    }
    return page;
  }

  /** Unsent output can take the part of direct memory that the pages have not used yet. */
  private boolean fitsOffHeap(int bytes) {
    return allocatedBytes() + bytes <= directLimit
        && DIRECT.getMemoryUsed() + bytes <= processLimit;
  }

  /** The caller must drop its reference: reading a freed page crashes the JVM. */
  synchronized void release(ByteBuffer page) {
    if (!page.isDirect()) {
      return;
    }
    if (page.capacity() == BYTES) {
      spare.push(page);
    } else {
      free(page);
    }
  }

  /** Returns a spare page to the system; false if there is none. */
  public boolean freeOne() {
    ByteBuffer page = nextSpare();
    if (page != null) {
      free(page);
    }
    return page != null;
  }

  private void free(ByteBuffer page) {
    count(-page.capacity());
    FREE.accept(page);
  }

  private synchronized void count(int bytes) {
    allocatedBytes += bytes;
  }

  private synchronized @Nullable ByteBuffer nextSpare() {
    return spare.poll();
  }

  /** No supported API frees a direct buffer at once. The fallback is garbage collection. */
  private static Consumer<ByteBuffer> freeing() {
    try {
      Class<?> type = Class.forName("sun.misc.Unsafe");
      Field instance = type.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Object unsafe = instance.get(null);
      Method clean = type.getMethod("invokeCleaner", ByteBuffer.class);
      clean.invoke(unsafe, ByteBuffer.allocateDirect(1));
      return page -> {
        try {
          clean.invoke(unsafe, page);
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("cannot free a page of memory", e);
        }
      };
    } catch (ReflectiveOperationException | RuntimeException e) {
      return page -> {};
    }
  }
}
