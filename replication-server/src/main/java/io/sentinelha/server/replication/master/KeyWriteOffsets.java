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
final class KeyWriteOffsets {

  private static final int SLOTS = 1 << 16;

  private final long[] lastWrites = new long[SLOTS];

  /** The offset of the last write that may have changed keys it did not name. */
  private long lastGlobalWrite;

  private long latest;

  /** The slots of the keys that the current request may change: {@code slots[0, count)}. */
  private int[] slots = new int[16];

  private int count;
  private boolean mayChangeAnyKey;

  /** Treats every key as last written at this offset. */
  void startAt(long offset) {
    Arrays.fill(lastWrites, 0);
    lastGlobalWrite = offset;
    latest = offset;
  }

  void begin() {
    count = 0;
    mayChangeAnyKey = false;
  }

  /** Records the keys of a write command. */
  void runs(Command command, Args args) {
    mayChangeAnyKey |= !recordKeys(command, args);
  }

  /** Returns the offset that the current request's reply depends on if it changed nothing. */
  long lastWriteToKeys() {
    return mayChangeAnyKey ? latest : lastWriteFrom(0);
  }

  /** Returns the offset that a read inside a writing script depends on. */
  long reads(Command command, Args args) {
    int before = count;
    long upTo = recordKeys(command, args) ? lastWriteFrom(before) : latest;
    count = before;
    return upTo;
  }

  private long lastWriteFrom(int first) {
    long upTo = lastGlobalWrite;
    for (int i = first; i < count; i++) {
      upTo = Math.max(upTo, lastWrites[slots[i]]);
    }
    return upTo;
  }

  /** Records the command's keys. Returns false if it may also change others. */
  private boolean recordKeys(Command command, Args args) {
    for (KeySpec spec : command.keys()) {
      List<Integer> positions = spec.positions(command.name(), args);
      if (positions == null || (spec.isPatterns() && !positions.isEmpty())) {
        return false;
      }
      for (int position : positions) {
        add(slot(args, position));
      }
    }
    return !command.keys().isEmpty();
  }

  private void add(int slot) {
    if (count == slots.length) {
      slots = Arrays.copyOf(slots, 2 * count);
    }
    slots[count++] = slot;
  }

  private static int slot(Args args, int position) {
    byte[] buffer = args.buffer();
    int start = args.start(position);
    int hash = 1;
    for (int i = start; i < start + args.length(position); i++) {
      hash = 31 * hash + buffer[i];
    }
    return (hash ^ hash >>> 16) & SLOTS - 1;
  }

  /** Records that the current request has written, up to this offset. */
  void wrote(long offset) {
    latest = offset;
    if (mayChangeAnyKey) {
      lastGlobalWrite = offset;
    }
    for (int i = 0; i < count; i++) {
      lastWrites[slots[i]] = offset;
    }
  }
}
