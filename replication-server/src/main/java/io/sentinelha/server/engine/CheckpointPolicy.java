package io.sentinelha.server.engine;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.store.Value;
import io.sentinelha.server.store.ValueType;

/**
 * Decides from the command table whether a change in place needs a checkpoint. After a checkpoint
 * the value's index is copied, so only a command that might need much memory gets one.
 */
final class CheckpointPolicy {

  /** The bookkeeping and the framing of the reply and the effect, for one element. */
  private static final double ELEMENT_BYTES = 256;

  /** A command without a checkpoint may produce this share of the free memory, before copies. */
  private static final int SHARE = 32;

  private static final long UNKNOWN = -1;

  private long elements;
  private long bytes;
  private long largestElement;
  private long bound = UNKNOWN;

  void reset() {
    elements = 0;
    bytes = 0;
    largestElement = 0;
    bound = UNKNOWN;
  }

  /** Replaces the guess from the arguments with the handler's own count of elements. */
  void bound(long count) {
    bound = count;
  }

  /** Notes a value that the command has read, and may change after another one. */
  void read(Value value) {
    elements += value.size();
    bytes += value.memory();
    largestElement = Math.max(largestElement, value.largestElement());
  }

  /**
   * Whether the command should be able to undo its changes to this value.
   *
   * @param free the memory that the dataset does not use
   * @param isReserveUsed whether even commands that are allowed on a full server may add nothing
   */
  boolean isNeeded(Command command, Args args, Value value, long free, boolean isReserveUsed) {
    boolean adds = command.has(CommandFlag.DENYOOM);
    if (isReserveUsed && !adds) {
      return true;
    }
    // Consumer groups deliver and record entries without a count, and without the access flag.
    boolean isUnbounded = !adds && value.type() == ValueType.STREAM;
    if (!isUnbounded && !command.accessesValues()) {
      return false; // It needs memory only for its arguments.
    }
    double limit = (double) free / SHARE;
    double perElement = ELEMENT_BYTES + 3.0 * longest(args); // An effect repeats some names.
    if (bound != UNKNOWN) {
      return bound * (perElement + Math.max(largestElement, value.largestElement())) > limit;
    }
    double named = args.count() * (double) value.largestElement();
    double all = Math.max(bytes, value.memory()) + perElement * Math.max(elements, value.size());
    if (named > limit) {
      return true;
    }
    return !adds
        && all > limit
        && (isUnbounded
            || largestCount(command, args) * (perElement + value.largestElement()) > limit);
  }

  private static int longest(Args args) {
    int longest = 0;
    for (int i = 1; i < args.count(); i++) {
      longest = Math.max(longest, args.length(i));
    }
    return longest;
  }

  /** Any number after the first argument might be a count, which is always optional. */
  private static long largestCount(Command command, Args args) {
    long count = args.count();
    for (int i = 2; command.arity() < 0 && i < args.count(); i++) {
      count = Math.max(count, args.integer(i).orElse(0));
    }
    return count;
  }
}
