package io.sentinelha.core.engine;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a supervisor says on a command channel. Each request that is sent is answered by exactly one
 * event of the same name, or by nothing at all when the channel closes first.
 *
 * <p>The order of the permitted types is that of their numbers in recordings: new ones come last,
 * and none without a clause, because the compiler's own order depends on who names them.
 */
public sealed interface Request
    permits Request.Hello,
        Request.IsDown,
        Request.Ping,
        Request.Info,
        Request.ChangeRole,
        Request.KillScript,
        Request.ReadGuard,
        Request.SetGuard,
        Request.PauseWrites,
        Request.PauseFailovers,
        Request.FenceReplica,
        Request.Demote,
        Request.FetchStream {

  /** Are you there? */
  record Ping() implements Request {}

  /** Tell everything about yourself. */
  record Info() implements Request {}

  /**
   * Publish a hello to whoever listens at the node, or hand it to a peer.
   *
   * @param primaryId says in the answer which primary the hello was about
   */
  record Hello(long primaryId, String payload) implements Request {}

  /**
   * Ask a peer whether it finds a primary down, and perhaps for its vote.
   *
   * @param primaryId says in the answer which primary was asked about
   * @param address the primary's address: peers know it by that, not by name
   * @param epoch the asker's epoch; with a candidate, the election's
   * @param candidate the id that wants the vote; empty to ask about the primary only
   * @param electorate the version of those among whom votes are counted; 0 when nobody agreed on
   *     them
   * @param ordered whether an operator wants that failover; only said where it matters
   */
  record IsDown(
      long primaryId,
      Endpoint address,
      long epoch,
      Optional<String> candidate,
      long electorate,
      boolean ordered)
      implements Request {
    public IsDown(long primaryId, Endpoint address, long epoch, Optional<String> candidate) {
      this(primaryId, address, epoch, candidate, 0, false);
    }
  }

  /**
   * Become a replica of somebody, or a primary, in one transaction that also saves the node's
   * configuration and cuts off its clients, so that they look for the primary anew.
   *
   * @param primary whom to follow; empty to become a primary
   * @param guard set on the node before anything else, so that a promoted node has it from its
   *     first write on; {@link Guard#OFF} sends nothing
   * @param plain the role change alone first and the rest outside of a transaction, for servers on
   *     which one of the other commands is renamed or forbidden and spoils the transaction
   * @param epoch of the configuration that names that primary, where replicas are fenced: one that
   *     was fenced in a later epoch refuses
   */
  record ChangeRole(Optional<Endpoint> primary, Guard guard, boolean plain, OptionalLong epoch)
      implements Request {
    public ChangeRole(Optional<Endpoint> primary, Guard guard, boolean plain) {
      this(primary, guard, plain, OptionalLong.empty());
    }
  }

  /** Stop a script that keeps the node from answering. Never kills one that has written. */
  record KillScript() implements Request {}

  /** Read the node's min-replicas settings. */
  record ReadGuard() implements Request {}

  /** Set the node's min-replicas settings. */
  record SetGuard(Guard guard) implements Request {}

  /**
   * Let clients that write wait. Answered by {@code WritesPaused}.
   *
   * @param millis after so long the node goes on by itself; 0 to go on at once
   * @param cuts whether clients are sent away, too, so that they ask where the primary is
   * @param mustFollow whether it counts as refused if the node would refuse to become a replica
   */
  record PauseWrites(long millis, boolean cuts, boolean mustFollow) implements Request {
    public PauseWrites(long millis, boolean cuts) {
      this(millis, cuts, false);
    }
  }

  /**
   * Tell a peer that no failover of a primary may begin by itself. Answered by {@code
   * FailoversPaused}.
   *
   * @param millis for how much longer; 0 when they may begin again
   * @param stamp tells the later of two such orders
   */
  record PauseFailovers(long primaryId, String name, long millis, long stamp, String reason)
      implements Request {}

  /**
   * Follow nobody until told whom, so that what is answered now stays true; or follow again, unless
   * somebody has fenced the node in a later epoch. Answered by {@code FenceAnswered}.
   *
   * @param epoch of the failover
   * @param up whether to stop following, or to go on
   */
  record FenceReplica(long epoch, boolean up) implements Request {}

  /**
   * Be a replica of this primary, but a fenced one, in one step. For a former primary that has come
   * back as one; answered like {@link FenceReplica}.
   */
  record Demote(long epoch, Endpoint primary) implements Request {}

  /**
   * Get the stream up to an offset from another replica; both are fenced in this epoch. Answered at
   * once by {@code FenceAnswered}, with {@code FOLLOWS} if it is being tried.
   */
  record FetchStream(long epoch, Endpoint from, long offset) implements Request {}
}
