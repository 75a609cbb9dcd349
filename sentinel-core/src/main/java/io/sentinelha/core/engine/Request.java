package io.sentinelha.core.engine;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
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
        Request.FetchStream,
        Request.Promise,
        Request.Lead,
        Request.AddMember,
        Request.RemoveMember,
        Request.TellRemovals {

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
   * @param epoch in a lossless group: a node that has seen a later epoch refuses
   * @param abortsFailover whether FAILOVER ABORT goes first
   */
  record ChangeRole(
      Optional<Endpoint> primary,
      Guard guard,
      boolean plain,
      OptionalLong epoch,
      boolean abortsFailover)
      implements Request {
    public ChangeRole(Optional<Endpoint> primary, Guard guard, boolean plain, OptionalLong epoch) {
      this(primary, guard, plain, epoch, false);
    }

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
   * For servers that make no promises: stop replicating, so that INFO stays true. Or resume, unless
   * the node was fenced in a later epoch; any waiting replica then connects at once. This and the
   * following requests are answered by {@code ProtocolAnswered}.
   *
   * @param up whether to stop replicating, or to resume
   */
  record FenceReplica(long epoch, boolean up) implements Request {}

  /** Become a fenced replica of this master in one step. */
  record Demote(long epoch, Endpoint primary) implements Request {}

  /**
   * Copy another server's data up to a position. The answer comes at once; INFO shows the progress.
   *
   * @param history empty for a fenced server that makes no promises
   */
  record FetchStream(long epoch, Endpoint from, long offset, String history) implements Request {}

  /** Promise a term. The next INFO shows the promise. */
  record Promise(Term term) implements Request {}

  /** Start confirming writes, if this is still the process that made the promise. */
  record Lead(View view, String runId) implements Request {}

  /** Add a server to the replica set of the master. */
  record AddMember(Member member) implements Request {}

  /** Take a server out of the replica set of the master. Answered by {@code MemberRemoved}. */
  record RemoveMember(String id) implements Request {}

  /**
   * Send a peer all removals that are known. Answered by {@code RemovalsAnswered}.
   *
   * @param revision says in the answer which list was sent
   */
  record TellRemovals(long primaryId, String name, long revision, List<Removal> removals)
      implements Request {}
}
