package io.sentinelha.server.store.arena;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The cells of one size class of an {@link Arena}, kept nearly contiguous across pages. */
final class SizeClass {
  /** Under steady writes, holes are reused before this limit and no compaction is needed. */
  private static final int MAX_HOLES = 64;

  private static final int FIRST_CELLS = 4;

  final int size;
  private final int perPage;
  private final PagePool source;
  private final List<ByteBuffer> pages = new ArrayList<>();
  private final int[] holes = new int[MAX_HOLES];
  private int holeCount;

  /** The number of cells in use, including holes. */
  private int end;

  private int capacity;

  SizeClass(int size, PagePool source) {
    this.size = size;
    this.perPage = PagePool.BYTES / size;
    this.source = source;
  }

  ByteBuffer page(int cell) {
    return pages.get(cell / perPage);
  }

  int offset(int cell) {
    return cell % perPage * size;
  }

  int take() {
    if (holeCount > 0) {
      return holes[--holeCount];
    }
    if (end == capacity) {
      grow();
    }
    return end++;
  }

  /** The first page starts small, so that a database with few keys uses little memory. */
  private void grow() {
    if (capacity >= perPage) {
      int more = Math.addExact(capacity, perPage);
      pages.add(source.take(PagePool.BYTES));
      capacity = more;
      return;
    }
    int cells = Math.min(perPage, Math.max(FIRST_CELLS, 2 * capacity));
    ByteBuffer larger = source.take(cells == perPage ? PagePool.BYTES : cells * size);
    if (!pages.isEmpty()) {
      larger.put(0, pages.get(0), 0, end * size);
      source.release(pages.remove(0));
    }
    pages.add(larger);
    capacity = cells;
  }

  /** Returns whether {@link #compact} must follow. */
  boolean free(int cell) {
    holes[holeCount++] = cell;
    return holeCount == MAX_HOLES;
  }

  /** Fills the holes with the last cells; {@code base} is the address of cell 0. */
  void compact(long base, Arena.Owner owner) {
    Arrays.sort(holes, 0, holeCount);
    while (holeCount > 0) {
      int hole = holes[--holeCount];
      int last = --end;
      if (hole != last) {
        page(hole).put(offset(hole), page(last), offset(last), size);
        owner.moved(base + last, base + hole);
      }
    }
    while (capacity - end > perPage + perPage / 2) {
      source.release(pages.removeLast());
      capacity -= perPage;
    }
  }

  void release() {
    pages.forEach(source::release);
    pages.clear();
  }
}
