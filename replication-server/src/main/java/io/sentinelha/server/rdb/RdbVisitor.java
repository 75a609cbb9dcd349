package io.sentinelha.server.rdb;

import java.io.IOException;

/** Receives the content of an RDB file, in file order. */
public interface RdbVisitor {

  /** The file has no idle time or frequency for the key. */
  int UNKNOWN = -1;

  /** An auxiliary field, such as {@code repl-id}. */
  void aux(String name, byte[] value) throws IOException;

  /** The following keys belong to this database. */
  void database(long index) throws IOException;

  /** An untrusted hint at the number of keys in the current database. */
  void sizes(long keys) throws IOException;

  /** The source code of a function library. */
  void function(byte[] source) throws IOException;

  /**
   * A key with its value.
   *
   * @param item as defined by {@code store.Items}
   * @param idleSeconds the LRU idle time, or {@link #UNKNOWN}
   * @param frequency the logarithmic LFU counter, up to 255, or {@link #UNKNOWN}
   */
  void item(Object item, long idleSeconds, int frequency) throws IOException;

  /** A key whose collection is empty, and which is therefore skipped. */
  void empty(byte[] key) throws IOException;
}
