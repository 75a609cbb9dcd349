package io.sentinelha.server.persist.load;

import io.sentinelha.server.rdb.RdbVisitor;
import java.io.IOException;
import java.util.Arrays;

/**
 * Collects the content of an RDB file into batches for a {@link Loader}, which is faster than
 * single items and lets the loader run on another thread.
 */
abstract class Batches implements RdbVisitor {
  private static final int MOST = 256;

  /** A recorded visitor call, for anything but a plain item. */
  interface Told {
    void to(RdbVisitor visitor) throws IOException;
  }

  /** Holds items without LRU/LFU data, and recorded calls. */
  private Object[] batch = new Object[MOST];

  private int size;

  /** Delivers a batch. The receiver owns the array from then on. */
  abstract void pass(Object[] full) throws IOException;

  final void flush() throws IOException {
    pass(size == MOST ? batch : Arrays.copyOf(batch, size));
    batch = new Object[MOST];
    size = 0;
  }

  private void add(Object element) throws IOException {
    batch[size++] = element;
    if (size == MOST) {
      flush();
    }
  }

  @Override
  public void aux(String name, byte[] value) throws IOException {
    add((Told) visitor -> visitor.aux(name, value));
  }

  @Override
  public void database(long index) throws IOException {
    add((Told) visitor -> visitor.database(index));
  }

  @Override
  public void sizes(long keys) throws IOException {
    add((Told) visitor -> visitor.sizes(keys));
  }

  @Override
  public void function(byte[] source) throws IOException {
    add((Told) visitor -> visitor.function(source));
  }

  @Override
  public void item(Object item, long idleSeconds, int frequency) throws IOException {
    if (idleSeconds == UNKNOWN && frequency == UNKNOWN) {
      add(item);
    } else {
      add((Told) visitor -> visitor.item(item, idleSeconds, frequency));
    }
  }

  @Override
  public void empty(byte[] key) throws IOException {
    add((Told) visitor -> visitor.empty(key));
  }
}
