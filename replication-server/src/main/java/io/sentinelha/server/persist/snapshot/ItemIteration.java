package io.sentinelha.server.persist.snapshot;

import io.sentinelha.server.store.BucketTable;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Walking through all items of a table with something that may fail. */
final class ItemIteration {

  interface ItemAction {
    void take(Object item) throws IOException;
  }

  private ItemIteration() {}

  static void each(BucketTable table, ItemAction action) throws IOException {
    try {
      table.forEach(
          item -> {
            try {
              action.take(item);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
