package io.sentinelha.server.persist.load;

import io.sentinelha.server.rdb.RdbVisitor;
import java.io.IOException;
import java.util.Arrays;

/**
 * Collects the content of an RDB file into batches for a {@link RdbKeyInserter}, which is faster
 * than single items and lets the loader run on another thread.
 */
abstract class RdbBatcher implements RdbVisitor {
  private static final int BATCH_SIZE = 256;

  /** A recorded visitor call, for anything but a plain item. */
  interface RecordedCall {
    void to(RdbVisitor visitor) throws IOException;
  }

  /** Holds items without LRU/LFU data, and recorded calls. */
  private Object[] batch = new Object[BATCH_SIZE];

  private int size;

  /** Delivers a batch. The receiver owns the array from then on. */
  abstract void deliver(Object[] full) throws IOException;

  final void flush() throws IOException {
    deliver(size == BATCH_SIZE ? batch : Arrays.copyOf(batch, size));
    batch = new Object[BATCH_SIZE];
    size = 0;
  }

  private void add(Object element) throws IOException {
    batch[size++] = element;
    if (size == BATCH_SIZE) {
      flush();
    }
  }

  @Override
  public void aux(String name, byte[] value) throws IOException {
    add((RecordedCall) visitor -> visitor.aux(name, value));
  }

  @Override
  public void database(long index) throws IOException {
    add((RecordedCall) visitor -> visitor.database(index));
  }

  @Override
  public void sizes(long keys) throws IOException {
    add((RecordedCall) visitor -> visitor.sizes(keys));
  }

  @Override
  public void function(byte[] source) throws IOException {
    add((RecordedCall) visitor -> visitor.function(source));
  }

  @Override
  public void item(Object item, long idleSeconds, int frequency) throws IOException {
    if (idleSeconds == UNKNOWN && frequency == UNKNOWN) {
      add(item);
    } else {
      add((RecordedCall) visitor -> visitor.item(item, idleSeconds, frequency));
    }
  }

  @Override
  public void empty(byte[] key) throws IOException {
    add((RecordedCall) visitor -> visitor.empty(key));
  }
}
