package io.sentinelha.core.engine.model;

/**
 * The pause of writes in a planned failover. The master stops taking writes until the replica to be
 * promoted has all of them, and stays paused until it has been demoted.
 *
 * <pre>
 * None → (AwaitingProxies →) Pausing → CatchingUp → Promoting → None
 * </pre>
 *
 * <p>This runs beside the stages of {@link Failover}: a forced failover drains before its election,
 * a switchover after it, and the pause must still be lifted when either has been interrupted. It
 * expires on the server if this supervisor fails.
 */
public sealed interface WriteDrain
    permits WriteDrain.None,
        WriteDrain.Pausing,
        WriteDrain.CatchingUp,
        WriteDrain.Promoting,
        WriteDrain.AwaitingProxies {

  record None() implements WriteDrain {}

  /** The master still takes writes, until the proxies have drained. */
  record AwaitingProxies(DataNode from, long requestId) implements WriteDrain {}

  /**
   * The master was sent CLIENT PAUSE.
   *
   * @param requestId the client that waits for the result; 0 if the failover proceeds in any case
   */
  record Pausing(DataNode from, long requestId, long since) implements WriteDrain {
    public Transition<CatchingUp> toCatchingUp(boolean mustCatchUp) {
      return new Transition<>(this, new CatchingUp(from, since, -1, mustCatchUp));
    }
  }

  /**
   * Writes are paused while the replica catches up.
   *
   * @param targetOffset the master's final offset; -1 until its next INFO
   * @param mustCatchUp whether the failover is aborted unless a replica reaches that offset
   */
  record CatchingUp(DataNode from, long since, long targetOffset, boolean mustCatchUp)
      implements WriteDrain {
    public Transition<CatchingUp> withGoal(long offset) {
      return new Transition<>(this, new CatchingUp(from, since, offset, mustCatchUp));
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

  /** Whether the node is paused, so that a hello would block its connection. */
  default boolean pauses(DataNode node) {
    return (this instanceof Pausing p && p.from == node)
        || (this instanceof CatchingUp c && c.from == node)
        || (this instanceof Promoting m && m.from == node);
  }
}
