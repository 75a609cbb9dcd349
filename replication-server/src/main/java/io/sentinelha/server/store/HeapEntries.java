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

  private final List<@Nullable Entry[]> entries = new ArrayList<>();

  /** The free list: for each free index, the next one. */
  private final List<int[]> links = new ArrayList<>();

  private int firstFree;

  static boolean isOne(long address) {
    return address >= Arena.END;
  }

  long add(Entry entry) {
    int place = firstFree;
    if (place / CHUNK == entries.size()) {
      entries.add(new Entry[CHUNK]);
      links.add(IntStream.rangeClosed(place + 1, place + CHUNK).toArray());
    }
    firstFree = links.get(place / CHUNK)[place % CHUNK];
    entries.get(place / CHUNK)[place % CHUNK] = entry;
    return Arena.END + place;
  }

  /** Null if the address is free. */
  @Nullable Entry find(long address) {
    int place = (int) address;
    return entries.get(place / CHUNK)[place % CHUNK];
  }

  Entry get(long address) {
    return Objects.requireNonNull(find(address));
  }

  void free(long address) {
    int place = (int) address;
    entries.get(place / CHUNK)[place % CHUNK] = null;
    links.get(place / CHUNK)[place % CHUNK] = firstFree;
    firstFree = place;
  }
}
