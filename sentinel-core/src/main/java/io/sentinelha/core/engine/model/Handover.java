package io.sentinelha.core.engine.model;

/**
 * A planned failover that loses no write. The primary takes none for a moment; as soon as the
 * replica that would be promoted has all of them, a failover begins like any other that an operator
 * orders, and the pause lasts until the former primary has been told to follow.
 *
 * <pre>
 * None → Pausing → CatchingUp → Promoting → None
 * </pre>
 *
 * <p>A pause ends by itself, whatever becomes of this supervisor. Where the order does not demand
 * that no write is lost, a failover begins in any case, and the pause is an attempt to lose none
 * and to spare the other replicas a full copy.
 */
public sealed interface Handover
    permits Handover.None, Handover.Pausing, Handover.CatchingUp, Handover.Promoting {

  Handover NONE = new None();

  /** Nothing is going on. */
  record None() implements Handover {}

  /**
   * The primary was asked to pause.
   *
   * @param requestId who waits for the answer whether it can; 0 when the failover takes place in
   *     any case
   */
  record Pausing(DataNode from, long requestId, long since) implements Handover {}

  /**
   * Writes wait.
   *
   * @param goal how far the primary's stream has come; -1 until it has reported again
   * @param must whether there is no failover unless a replica comes as far
   */
  record CatchingUp(DataNode from, long since, long goal, boolean must) implements Handover {}

  /** The failover has begun. */
  record Promoting(DataNode from, long pausedAt) implements Handover {}

  /** Whether that node must not be told anything that counts as a write: it would not answer. */
  static boolean silences(WatchedPrimary primary, DataNode node) {
    Handover stage = primary.handover;
    return (stage instanceof Pausing p && p.from == node)
        || (stage instanceof CatchingUp c && c.from == node)
        || (stage instanceof Promoting m && m.from == node);
  }
}
