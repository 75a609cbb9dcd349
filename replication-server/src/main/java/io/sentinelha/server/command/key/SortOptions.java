package io.sentinelha.server.command.key;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.Slice;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parsed options of SORT. */
final class SortOptions {

  boolean alpha;
  boolean descending;

  /** Null to sort by the elements themselves. */
  @Nullable Slice by;

  /** Empty to return the elements themselves. */
  final List<Slice> gets = new ArrayList<>();

  /** The index of the STORE key; 0 if there is none. */
  int store;

  private long offset;

  /** Negative for all. */
  private long count = -1;

  SortOptions(Args args, boolean mayStore) {
    for (int i = 2; i < args.count(); i++) {
      int left = args.count() - i - 1;
      if (args.is(i, "ASC") || args.is(i, "DESC")) {
        descending = args.is(i, "DESC");
      } else if (args.is(i, "ALPHA")) {
        alpha = true;
      } else if (args.is(i, "LIMIT") && left >= 2) {
        offset = args.number(++i);
        count = args.number(++i);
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
  }

  /** A BY pattern without an asterisk disables sorting. */
  boolean sorts() {
    return by == null || by.toString().indexOf('*') >= 0;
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
