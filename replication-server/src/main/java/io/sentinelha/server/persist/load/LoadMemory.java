package io.sentinelha.server.persist.load;

import io.sentinelha.resp.Allocations;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Fails a load before the heap runs out, which would end the process without an explanation. */
enum LoadMemory {
  FILES(
      "the data does not fit in memory. Give the server more; its log states the largest data set"),
  FULL_SYNC(
      "it does not fit in memory. Restart this replica with no less memory than its master has");

  /** Work that reports its allocations. */
  interface Task {
    void run() throws IOException;
  }

  private final String message;

  LoadMemory(String message) {
    this.message = message;
  }

  void require(long bytes) throws IOException {
    if (!HeapHeadroom.OF_PROCESS.fitsBeforeReserve(bytes)) {
      throw shortage();
    }
  }

  InsufficientMemoryException shortage() {
    return new InsufficientMemoryException(message);
  }

  /** Runs a task, and checks each allocation that it reports. Only for a helper thread. */
  void guard(Task task) throws IOException {
    Allocations.listen(bytes -> {
      try {
        require(bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
    try {
      task.run();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      Allocations.listen(bytes -> {});
    }
  }
}
