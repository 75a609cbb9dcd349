package io.sentinelha.server.store;

import io.sentinelha.server.store.arena.Arena;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Assigns addresses to on-heap entries, so that the hash table stores only numbers. */
final class HeapEntries {
  /** Entries are stored in chunks, so that growing copies little. */
  private static final int CHUNK = 1024;

  private final List<@Nullable HeapEntry[]> entries = new ArrayList<>();

  /** The free list: for each free index, the next one. */
  private final List<int[]> links = new ArrayList<>();

  private int firstFree;

  static boolean isHeapAddress(long address) {
    return address >= Arena.END;
  }

  long add(HeapEntry entry) {
    int index = firstFree;
    if (index / CHUNK == entries.size()) {
      entries.add(new HeapEntry[CHUNK]);
      links.add(IntStream.rangeClosed(index + 1, index + CHUNK).toArray());
    }
    firstFree = links.get(index / CHUNK)[index % CHUNK];
    entries.get(index / CHUNK)[index % CHUNK] = entry;
    return Arena.END + index;
  }

  /** Null if the address is free. */
  @Nullable HeapEntry find(long address) {
    int index = (int) address;
    return entries.get(index / CHUNK)[index % CHUNK];
  }

  HeapEntry get(long address) {
    return Objects.requireNonNull(find(address));
  }

  void free(long address) {
    int index = (int) address;
    entries.get(index / CHUNK)[index % CHUNK] = null;
    links.get(index / CHUNK)[index % CHUNK] = firstFree;
    firstFree = index;
  }
}
