package io.sentinelha.server.replication.replica;

import io.sentinelha.resp.server.loop.TaskScheduler;
import io.sentinelha.server.persist.load.FullSyncLoad;
import io.sentinelha.server.replication.wire.IncomingRdb;
import java.io.IOException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a master's RDB to the loader while it arrives, with backpressure on the socket. It is
 * complete once the transfer has ended and the loader has reached the end of the RDB.
 */
final class RdbReceiver {

  interface Listener {

    /** Suspends or resumes reading from the socket. */
    void reading(boolean on);

    /** The RDB has been received and loaded completely. */
    void complete(FullSyncLoad load);

    void unusable(String why);
  }

  private static final String TRAILING_DATA = "the master sent more data after the end of its RDB";

  /** How often to poll whether the loader has caught up, while reading is suspended. */
  private static final long POLL_MILLIS = 1;

  private final TaskScheduler scheduler;
  private final IncomingRdb dump;
  private final Listener listener;
  private final FullSyncLoad load;

  /** The loader has reached the end of the RDB. */
  private boolean isRead;

  private boolean isSuspended;
  private boolean finished;

  RdbReceiver(
      TaskScheduler scheduler,
      IncomingRdb dump,
      BiFunction<IncomingRdb, FullSyncLoad.Listener, FullSyncLoad> loader,
      Listener listener) {
    this.scheduler = scheduler;
    this.dump = dump;
    this.listener = listener;
    this.load = loader.apply(dump, this::loaded);
  }

  IncomingRdb dump() {
    return dump;
  }

  /** Consumes received bytes. Returns the index of the first byte that is not part of the RDB. */
  int take(byte[] bytes, int from, int to) {
    int at = dump.take(bytes, from, to);
    if (dump.isComplete()) {
      return at;
    }
    if (dump.pipe().isFull() && isRead) {
      listener.unusable(TRAILING_DATA);
    } else if (dump.pipe().isFull() && !isSuspended) {
      isSuspended = true;
      listener.reading(false);
      scheduler.after(POLL_MILLIS, this::resumeIfDrained);
    }
    return at;
  }

  /** The transfer has ended. Suspends reading until the load is complete. */
  void arrived() {
    isSuspended = false;
    listener.reading(false);
    if (isRead) {
      finished = true;
      listener.complete(load);
    }
  }

  private void loaded(@Nullable IOException failure) {
    if (failure != null) {
      String why = ReplicationHandshake.printable(String.valueOf(failure.getMessage()));
      listener.unusable("Cannot load the master's RDB: " + why);
    } else if (dump.isComplete()) {
      finished = true;
      listener.complete(load);
    } else if (isSuspended && !dump.pipe().mayResume()) {
      listener.unusable(TRAILING_DATA); // The loader has finished and will never drain the pipe.
    } else {
      isRead = true; // The end of the transfer is still to come.
    }
  }

  /** Whether reading is suspended for the loader, so that silence is not the master's fault. */
  boolean isSuspended() {
    return isSuspended;
  }

  private void resumeIfDrained() {
    if (finished || !isSuspended) {
      return;
    }
    if (dump.pipe().mayResume()) {
      isSuspended = false;
      listener.reading(true);
    } else {
      scheduler.after(POLL_MILLIS, this::resumeIfDrained);
    }
  }

  /** Cancels the load unless it is complete. */
  void cancel(String why) {
    if (!finished) {
      finished = true;
      load.cancel();
      dump.pipe().fail(why);
    }
  }
}
