package io.sentinelha.server.store.collection;

/** Proves that a few names all differ, at a fraction of the cost of a {@link CollectionTable}. */
final class NameFilter {

  /** Each name is compared with all earlier ones, so a table is faster for more. */
  private static final int MAX_NAMES = 128;

  private final int[] hashes;
  private int count;

  NameFilter(long names) {
    hashes = new int[names <= MAX_NAMES ? (int) names : 0];
  }

  /** Returns true only if the name is certainly new. */
  boolean add(ElementView name) {
    if (count == hashes.length) {
      return false;
    }
    byte[] bytes = name.array();
    int hash = 0;
    for (int at = name.start(), end = at + name.length(); at < end; at++) {
      hash = 257 * hash + bytes[at];
    }
    for (int i = 0; i < count; i++) {
      if (hashes[i] == hash) {
        return false;
      }
    }
    hashes[count++] = hash;
    return true;
  }
}
