package io.sentinelha.server.replication.master;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.Arrays;
import java.util.List;

/**
 * Up to where the stream must be confirmed before an answer about a key can be relied on: where the
 * last write to the key ended. A write that changes nothing (the member was there, the key was not)
 * says so because of an earlier one, which may be lost with us.
 *
 * <p>Keys share a fixed number of places. A key that shares its place with another may seem to have
 * been written later than it was: its answer waits longer than it had to.
 */
final class Unconfirmed {

  private static final int PLACES = 1 << 16;

  private final long[] lastWrites = new long[PLACES];

  /** The last write that concerned more keys than it named. */
  private long everywhere;

  private long latest;

  /** Places of the keys that the request at work may change: {@code places[0, count)}. */
  private int[] places = new int[16];

  private int count;
  private boolean anywhere;

  /** Everything up to here counts as one write to every key. */
  void startAt(long offset) {
    Arrays.fill(lastWrites, 0);
    everywhere = offset;
    latest = offset;
  }

  /** A request begins. */
  void begin() {
    count = 0;
    anywhere = false;
  }

  /**
   * A command runs that may change data.
   *
   * @return up to where its answer rests on the stream if it changes nothing
   */
  long runs(Command command, Args args) {
    int first = count;
    if (command.keys().isEmpty() || !take(command, args)) {
      anywhere = true;
      return latest;
    }
    long upTo = everywhere;
    for (int i = first; i < count; i++) {
      upTo = Math.max(upTo, lastWrites[places[i]]);
    }
    return upTo;
  }

  /** A script that may change data reads; returns up to where what it sees rests on the stream. */
  long reads(Command command, Args args) {
    int before = count;
    boolean wasAnywhere = anywhere;
    long upTo = runs(command, args);
    count = before;
    anywhere = wasAnywhere;
    return upTo;
  }

  /** Returns whether these are all keys that it may change. */
  private boolean take(Command command, Args args) {
    for (KeySpec spec : command.keys()) {
      List<Integer> positions = spec.positions(command.name(), args);
      if (positions == null || (spec.isPatterns() && !positions.isEmpty())) {
        return false;
      }
      for (int position : positions) {
        add(place(args, position));
      }
    }
    return true;
  }

  private void add(int place) {
    if (count == places.length) {
      places = Arrays.copyOf(places, 2 * count);
    }
    places[count++] = place;
  }

  private static int place(Args args, int position) {
    byte[] buffer = args.buffer();
    int start = args.start(position);
    int hash = 1;
    for (int i = start; i < start + args.length(position); i++) {
      hash = 31 * hash + buffer[i];
    }
    return (hash ^ hash >>> 16) & PLACES - 1;
  }

  /** The request has changed something, and its changes end here in the stream. */
  void wrote(long offset) {
    latest = offset;
    if (anywhere) {
      everywhere = offset;
    }
    for (int i = 0; i < count; i++) {
      lastWrites[places[i]] = offset;
    }
  }
}
