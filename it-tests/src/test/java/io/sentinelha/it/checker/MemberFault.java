package io.sentinelha.it.checker;

import java.util.List;
import java.util.Random;

/**
 * A fault of a bundled server's files or address. At most one server loses its data.
 *
 * @param hitsMaster whether a lost disk or a swap affects the master, and not only replicas
 * @param masterFails whether the master is also killed, at the worst time for this kind
 * @param choice selects the replica
 */
record MemberFault(Kind kind, boolean hitsMaster, boolean masterFails, int choice) {

  enum Kind {
    /** A replica is killed during the AOF rewrite that follows a full sync. */
    SLOW_REWRITE,
    LOST_DISK,
    /** Two servers restart at each other's addresses. */
    SWAP,
    SWAP_AND_LOST_DISK,
    /** A replica restarts with its files at another address. */
    MOVED_REPLICA,
    /** An empty server at another address takes the place of a replica. */
    REPLACED_REPLICA
  }

  static MemberFault draw(Random random) {
    return new MemberFault(
        FaultRound.pick(random, List.of(Kind.values())),
        random.nextBoolean(),
        random.nextInt(4) > 0,
        random.nextInt(2));
  }
}
