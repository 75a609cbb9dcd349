package io.sentinelha.server.replication.replica;

import io.sentinelha.server.engine.Engine;
import io.sentinelha.server.persist.load.SideLoad;
import io.sentinelha.server.replication.wire.IncomingDump;
import java.io.IOException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a master's RDB to the loader while it arrives, with backpressure on the socket. It is
 * complete once the transfer has ended and the loader has reached the end of the RDB.
 */
final class Reception {

  interface Listener {

    /** Suspends or resumes reading from the socket. */
    void reading(boolean on);

    /** The RDB has been received and loaded completely. */
    void complete(SideLoad load);

    void unusable(String why);
  }

  private static final String TOO_MUCH = "the master sent more data after the end of its RDB";

  /** How often to poll whether the loader has caught up, while reading is suspended. */
  private static final long LOOK_MILLIS = 1;

  private final Engine engine;
  private final IncomingDump dump;
  private final Listener listener;
  private final SideLoad load;

  /** The loader has reached the end of the RDB. */
  private boolean isRead;

  private boolean waits;
  private boolean over;

  Reception(
      Engine engine,
      IncomingDump dump,
      BiFunction<IncomingDump, SideLoad.Listener, SideLoad> loader,
      Listener listener) {
    this.engine = engine;
    this.dump = dump;
    this.listener = listener;
    this.load = loader.apply(dump, this::loaded);
  }

  IncomingDump dump() {
    return dump;
  }

  /** Consumes received bytes. Returns the index of the first byte that is not part of the RDB. */
  int take(byte[] bytes, int from, int to) {
    int at = dump.take(bytes, from, to);
    if (dump.isComplete()) {
      return at;
    }
    if (dump.pipe().isFull() && isRead) {
      listener.unusable(TOO_MUCH);
    } else if (dump.pipe().isFull() && !waits) {
      waits = true;
      listener.reading(false);
      engine.scheduler().after(LOOK_MILLIS, this::goOn);
    }
    return at;
  }

  /** The transfer has ended. Suspends reading until the load is complete. */
  void arrived() {
    waits = false;
    listener.reading(false);
    if (isRead) {
      over = true;
      listener.complete(load);
    }
  }

  private void loaded(@Nullable IOException failure) {
    if (failure != null) {
      String why = Handshake.shown(String.valueOf(failure.getMessage()));
      listener.unusable("Internal error in RDB: cannot load the master's RDB: " + why);
    } else if (dump.isComplete()) {
      over = true;
      listener.complete(load);
    } else if (waits && !dump.pipe().hasRoom()) {
      listener.unusable(TOO_MUCH); // The loader has finished and will never drain the pipe.
    } else {
      isRead = true; // The end of the transfer is still to come.
    }
  }

  /** Whether reading is suspended for the loader, so that silence is not the master's fault. */
  boolean waits() {
    return waits;
  }

  private void goOn() {
    if (over || !waits) {
      return;
    }
    if (dump.pipe().hasRoom()) {
      waits = false;
      listener.reading(true);
    } else {
      engine.scheduler().after(LOOK_MILLIS, this::goOn);
    }
  }

  /** Cancels the load unless it is complete. */
  void cancel(String why) {
    if (!over) {
      over = true;
      load.cancel();
      dump.pipe().fail(why);
    }
  }
}
