package io.sentinelha.server.command.geo;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Sorts only the first elements of a list. It uses the same quicksort as Redis, because the swaps
 * decide which of several equally distant members a geo search returns.
 *
 * @see "Bentley, McIlroy: Engineering a Sort Function (1993)"
 */
record PartialSort<T>(List<T> list, Comparator<? super T> order, int last) {

  private static final int SMALL = 7;
  private static final int LARGE = 40;

  /** Moves the {@code count} smallest elements to the front, in order. */
  static <T> void first(List<T> list, Comparator<? super T> order, int count) {
    new PartialSort<>(list, order, count - 1).sort(0, list.size());
  }

  private int compare(int one, int other) {
    return order.compare(list.get(one), list.get(other));
  }

  private void swap(int one, int other) {
    Collections.swap(list, one, other);
  }

  private void swap(int one, int other, int count) {
    for (int i = 0; i < count; i++) {
      swap(one + i, other + i);
    }
  }

  private void sort(int from, int to) {
    if (to - from < SMALL) {
      insert(from, to);
      return;
    }
    swap(from, pivot(from, to));
    // Elements equal to the pivot collect at both ends during partitioning.
    int equalLow = from + 1;
    int low = from + 1;
    int high = to - 1;
    int equalHigh = to - 1;
    while (true) {
      for (int c; low <= high && (c = compare(low, from)) <= 0; low++) {
        if (c == 0) {
          swap(equalLow++, low);
        }
      }
      for (int c; low <= high && (c = compare(high, from)) >= 0; high--) {
        if (c == 0) {
          swap(high, equalHigh--);
        }
      }
      if (low > high) {
        break;
      }
      swap(low++, high--);
    }
    int count = Math.min(equalLow - from, low - equalLow);
    swap(from, low - count, count);
    count = Math.min(equalHigh - high, to - equalHigh - 1);
    swap(low, to - count, count);
    part(from, from + low - equalLow);
    part(to - (equalHigh - high), to);
  }

  /** Sorts a partition only if it overlaps the requested prefix. */
  private void part(int from, int to) {
    if (to - from > 1 && from <= last) {
      sort(from, to);
    }
  }

  private void insert(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      for (int j = i; j > from && compare(j - 1, j) > 0; j--) {
        swap(j, j - 1);
      }
    }
  }

  private int pivot(int from, int to) {
    int count = to - from;
    int low = from;
    int middle = from + count / 2;
    int high = to - 1;
    if (count == SMALL) {
      return middle;
    }
    if (count > LARGE) {
      int step = count / 8;
      low = median(low, low + step, low + 2 * step);
      middle = median(middle - step, middle, middle + step);
      high = median(high - 2 * step, high - step, high);
    }
    return median(low, middle, high);
  }

  private int median(int a, int b, int c) {
    if (compare(a, b) < 0) {
      return compare(b, c) < 0 ? b : compare(a, c) < 0 ? c : a;
    }
    return compare(b, c) > 0 ? b : compare(a, c) < 0 ? a : c;
  }
}
