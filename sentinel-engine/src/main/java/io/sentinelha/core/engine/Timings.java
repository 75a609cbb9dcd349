package io.sentinelha.core.engine;

/**
 * The times that several rules of a failover on stock servers share, in milliseconds, and how they
 * depend on each other. Operators set the rest, in {@link PrimarySettings} and {@link
 * TunablePeriod}. No time here makes an election safe; epochs do.
 */
public final class Timings {

  // How often a node or a peer is asked.

  /** At most, as while clients wait for a promotion or for a replica to catch up. */
  public static final long FASTEST_POLL = 15;

  /** While a decision waits for the reply. */
  public static final long DECISION_POLL = 100;

  /** While a node is in an unusual state, and for a guarded master. */
  public static final long WATCH_POLL = 1_000;

  // What follows from watching a node.

  /** Every supervisor has seen a change of its role by then, and the leader's hello about that. */
  public static final long ROLE_SEEN = 3 * WATCH_POLL / 2;

  /** A supervisor has reached a restarted node by then, by that node's uptime in whole seconds. */
  public static final long RECONNECTED = 3 * WATCH_POLL;

  /** One late reply does not make its INFO too old. */
  public static final long WATCHED_INFO_VALID = 5 * WATCH_POLL / 2;

  /** Longer than an INFO is valid, so that a dead replica does not count as cut off. */
  public static final long SHORTEST_ISOLATION = WATCHED_INFO_VALID + WATCH_POLL / 2;

  /** The pause of a master whose writes would be discarded. It is renewed when half has passed. */
  public static final long STALE_MASTER_PAUSE = 2 * ROLE_SEEN;

  /** A replica that is further behind lacks more than the last writes, and is no longer current. */
  public static final long LAST_WRITES = 5 * WATCH_POLL;

  // The election and the choice.

  /** A peer's turn to be the candidate. It covers a first election, which still loads classes. */
  public static final long TURN = 250;

  /** All turns together. */
  public static final long LONGEST_STAGGER = 16 * TURN;

  /**
   * The wait for a peer that has refused its vote, or is down but connected. It doubles with each
   * failure.
   */
  public static final long VOTE_TIMEOUT = 4 * TURN;

  /** The first delay after a failed attempt. */
  public static final long FIRST_RETRY = 2 * TURN;

  /** The limit of every backoff. */
  public static final long LONGEST_RETRY = 30_000;

  /** How long a busy replica may need to apply a dead master's last writes. */
  public static final long STREAM_END = 5 * DECISION_POLL;

  // Only for a master that still works.

  /** How long the peers get to learn of the new master before the former one drops its clients. */
  public static final long PROPAGATION = 150;

  /** A redis-sentinel does not confirm the new master, but needs no longer than this. */
  public static final long REDIS_PROPAGATION = 40;

  /** A working leader has demoted the former master by then, so a voter may step in. */
  public static final long DEMOTED = PROPAGATION + TURN;

  /** The timeout of a switchover or re-election that no operator requested. */
  public static final long UNATTENDED_SWITCH = 5_000;

  /** A voter takes a switchover without a result for aborted after this time. */
  public static final long SWITCH_FORGOTTEN = 6 * UNATTENDED_SWITCH;

  private Timings() {}

  /** The delay before the next try: it doubles with each one that has failed. */
  public static long backoff(long first, int failures) {
    return Math.min(LONGEST_RETRY, first << Math.min(failures, Integer.SIZE));
  }
}
