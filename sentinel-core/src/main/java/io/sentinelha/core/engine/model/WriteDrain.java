package io.sentinelha.core.engine.model;

/**
 * The pause of writes in a planned failover. The master stops taking writes until the replica to be
 * promoted has all of them, and stays paused until it has been demoted.
 *
 * <pre>
 * None → Pausing → CatchingUp → Promoting → None
 * </pre>
 *
 * <p>This runs beside the stages of {@link Failover}: a forced failover drains before its election,
 * a switchover after it, and the pause must still be lifted when either has been interrupted. It
 * expires on the server if this supervisor fails.
 */
public sealed interface WriteDrain
    permits WriteDrain.None, WriteDrain.Pausing, WriteDrain.CatchingUp, WriteDrain.Promoting {

  WriteDrain NONE = new None();

  /** Nothing is going on. */
  record None() implements WriteDrain {}

  /**
   * The primary was asked to pause.
   *
   * @param requestId who waits for the answer whether it can; 0 when the failover takes place in
   *     any case
   */
  record Pausing(DataNode from, long requestId, long since) implements WriteDrain {
    public Transition<CatchingUp> toCatchingUp(boolean must) {
      return new Transition<>(this, new CatchingUp(from, since, -1, must));
    }
  }

  /**
   * Writes wait.
   *
   * @param goal how far the primary's stream has come; -1 until it has reported again
   * @param must whether there is no failover unless a replica comes as far
   */
  record CatchingUp(DataNode from, long since, long goal, boolean must) implements WriteDrain {
    public Transition<CatchingUp> withGoal(long offset) {
      return new Transition<>(this, new CatchingUp(from, since, offset, must));
    }

    public Transition<Promoting> toPromoting(long now) {
      return new Transition<>(this, new Promoting(from, now));
    }
  }

  /** The failover has begun. */
  record Promoting(DataNode from, long pausedAt) implements WriteDrain {
    public Transition<Promoting> renewed(long now) {
      return new Transition<>(this, new Promoting(from, now));
    }
  }

  /** Whether that node must not be told anything that counts as a write: it would not answer. */
  static boolean silences(WatchedPrimary primary, DataNode node) {
    WriteDrain stage = primary.drain();
    return (stage instanceof Pausing p && p.from == node)
        || (stage instanceof CatchingUp c && c.from == node)
        || (stage instanceof Promoting m && m.from == node);
  }
}
