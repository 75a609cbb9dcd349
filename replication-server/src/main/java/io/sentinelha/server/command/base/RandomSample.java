package io.sentinelha.server.command.base;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.CommandError;
import java.util.random.RandomGenerator;

/**
 * Selects a uniform random sample of elements in one pass, for SRANDMEMBER and similar commands.
 */
public final class RandomSample {

  private static final CommandError OUT_OF_RANGE = CommandError.of("ERR value is out of range");

  private static final long MAX_REPEATS = 1_000_000;

  private final RandomGenerator random;
  private long left;
  private long wanted;

  public RandomSample(RandomGenerator random, long size, long count) {
    this.random = random;
    this.left = size;
    this.wanted = Math.min(size, count);
  }

  /** Whether the sample is so small that random probing is faster than a full pass. */
  public static boolean isSmallSample(long size, long count) {
    return size > 64 && count < size / 4;
  }

  /** Whether the next element belongs to the sample. */
  public boolean takesNext() {
    boolean takes = random.nextLong(left--) < wanted;
    if (takes) {
      wanted--;
    }
    return takes;
  }

  /**
   * Limits a negative count (repetition allowed) to {@value #MAX_REPEATS} elements, so that one
   * request cannot stall the server or fill its memory.
   */
  public static void checkRepeatLimit(long count) {
    if (count < -MAX_REPEATS) {
      throw OUT_OF_RANGE;
    }
  }

  /** Whether this keyword follows the count; a syntax error if anything else does. */
  public static boolean withOption(Args args, String word, long count) {
    if (args.count() == 3) {
      return false;
    }
    if (args.count() > 4 || !args.is(3, word)) {
      throw CommandError.SYNTAX;
    }
    if (count < -Long.MAX_VALUE / 2 || count > Long.MAX_VALUE / 2) {
      throw OUT_OF_RANGE;
    }
    return true;
  }
}
