package io.sentinelha.server.rdb;

import io.sentinelha.server.store.packed.ListpackEntry;
import java.io.IOException;

/** Iterates over a serialized listpack: length (4 bytes), count (2), elements, 0xFF. */
final class ListpackCursor extends CompactValueCursor {

  ListpackCursor(RdbInput in) throws IOException {
    super("listpack", in.offset(), ListpackEntry.withUsualWidths(in.string()));
    try {
      ListpackEntry.check(bytes);
    } catch (IllegalArgumentException e) {
      throw corrupt(String.valueOf(e.getMessage()));
    }
    at = ListpackEntry.HEADER;
  }

  @Override
  boolean next() {
    if (at == bytes.length - 1) {
      return false;
    }
    if (ListpackEntry.isNumber(bytes, at)) {
      setCurrent(ListpackEntry.number(bytes, at));
    } else {
      setCurrent(ListpackEntry.textStart(bytes, at), ListpackEntry.textLength(bytes, at));
    }
    at = ListpackEntry.next(bytes, at);
    return true;
  }
}
