package io.sentinelha.it.checker;

import java.util.List;
import java.util.Random;

/**
 * A command of an operator or an application in a group of stock servers, and the fault that would
 * show its harm. Each is within the promise, so the group must go on by itself.
 *
 * @param seed selects the servers, the supervisors and the order of the steps
 */
record OperatorRound(Kind kind, long seed) {

  enum Kind {
    FLUSHALL,
    REMOVE_REPLICA,
    RESET,
    CHANGE_CONFIRMATIONS,
    RESETSTAT
  }

  /** The first one deletes all keys, because only a young master can be taken for a new disk. */
  static OperatorRound draw(Random random, boolean isFirst) {
    Kind kind = isFirst ? Kind.FLUSHALL : FaultRound.pick(random, List.of(Kind.values()));
    return new OperatorRound(kind, random.nextLong());
  }
}
