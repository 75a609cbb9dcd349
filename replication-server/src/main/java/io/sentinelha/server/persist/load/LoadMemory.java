package io.sentinelha.server.persist.load;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.server.rdb.RdbReader;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Fails a load before the heap runs out, which would end the process without an explanation. */
enum LoadMemory {
  FILES(
      "the data does not fit in memory. Give the server more; its log states the largest data set"),
  FULL_SYNC(
      "it does not fit in memory beside the current data. Restart this replica with more memory,"
          + " or without its data if the master has all of it");

  private final String message;

  LoadMemory(String message) {
    this.message = message;
  }

  void require(long bytes) throws IOException {
    if (!HeapHeadroom.OF_PROCESS.fitsBeforeReserve(bytes)) {
      throw new IOException(message);
    }
  }

  /** Reads an RDB file, and checks each allocation that it reports. Only for a helper thread. */
  void read(RdbReader reader, RdbReader.BatchSink sink) throws IOException {
    Allocations.listen(
        bytes -> {
          try {
            require(bytes);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
    try {
      reader.read(sink);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      Allocations.listen(bytes -> {});
    }
  }
}
