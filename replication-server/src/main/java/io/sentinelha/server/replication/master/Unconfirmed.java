package io.sentinelha.server.replication.master;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.KeySpec;
import java.util.Arrays;
import java.util.List;

/**
 * Tracks the replication offset of the last write to each key. A write that changes nothing, such
 * as DEL of a missing key, depends on an earlier write that a failover could still lose, so its
 * reply must wait for that offset.
 *
 * <p>Keys are hashed into a fixed number of slots. A collision can only make a reply wait longer.
 */
final class Unconfirmed {

  private static final int PLACES = 1 << 16;

  private final long[] lastWrites = new long[PLACES];

  /** The offset of the last write that may have changed keys it did not name. */
  private long everywhere;

  private long latest;

  /** The slots of the keys that the current request may change: {@code places[0, count)}. */
  private int[] places = new int[16];

  private int count;
  private boolean anywhere;

  /** Treats every key as last written at this offset. */
  void startAt(long offset) {
    Arrays.fill(lastWrites, 0);
    everywhere = offset;
    latest = offset;
  }

  void begin() {
    count = 0;
    anywhere = false;
  }

  /**
   * Records the keys of a write command.
   *
   * @return the offset that its reply depends on if it changes nothing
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

  /** Returns the offset that a read inside a writing script depends on. */
  long reads(Command command, Args args) {
    int before = count;
    boolean wasAnywhere = anywhere;
    long upTo = runs(command, args);
    count = before;
    anywhere = wasAnywhere;
    return upTo;
  }

  /** Records the command's keys. Returns false if it may also change others. */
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

  /** Records that the current request has written, up to this offset. */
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
