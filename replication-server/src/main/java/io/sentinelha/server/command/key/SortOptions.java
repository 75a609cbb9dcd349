package io.sentinelha.server.command.key;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parsed options of SORT.
 *
 * @param by the BY pattern; null to sort by the elements themselves
 * @param gets the GET patterns; empty to return the elements themselves
 * @param store the index of the STORE key; 0 if there is none
 * @param count the LIMIT count; negative for all
 */
record SortOptions(
    boolean alpha,
    boolean descending,
    @Nullable Slice by,
    List<Slice> gets,
    int store,
    long offset,
    long count) {

  static SortOptions parse(Args args, boolean mayStore) {
    boolean alpha = false;
    boolean descending = false;
    Slice by = null;
    List<Slice> gets = new ArrayList<>();
    int store = 0;
    long offset = 0;
    long count = -1;
    for (int i = 2; i < args.count(); i++) {
      int left = args.count() - i - 1;
      if (args.is(i, "ASC")) {
        descending = false;
      } else if (args.is(i, "DESC")) {
        descending = true;
      } else if (args.is(i, "ALPHA")) {
        alpha = true;
      } else if (args.is(i, "LIMIT") && left >= 2) {
        offset = args.number(i + 1);
        count = args.number(i + 2);
        i += 2;
      } else if (mayStore && args.is(i, "STORE") && left >= 1) {
        store = ++i;
      } else if (args.is(i, "BY") && left >= 1) {
        by = args.slice(++i);
      } else if (args.is(i, "GET") && left >= 1) {
        gets.add(args.slice(++i));
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new SortOptions(alpha, descending, by, gets, store, offset, count);
  }

  /** A BY pattern without an asterisk disables sorting. */
  boolean sorts() {
    return by == null || by.toString().indexOf('*') >= 0;
  }

  SortOptions alphabetical() {
    return new SortOptions(true, descending, null, gets, store, offset, count);
  }

  /** Applies LIMIT. */
  List<byte[]> slice(List<byte[]> elements) {
    int size = elements.size();
    long from = Math.max(0, offset);
    if (from >= size) {
      return List.of();
    }
    long to = count < 0 ? size : Math.min(size, from + Math.min(count, size));
    return elements.subList((int) from, (int) to);
  }
}
