package io.sentinelha.core.engine;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A command that the supervisor sends to a data node or a peer. Each is answered by exactly one
 * event, or by none if the connection closes first.
 *
 * <p>Recordings number the types by the {@code permits} clause, so add new ones at its end.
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

  record Ping() implements Request {}

  record Info() implements Request {}

  /** Publish a hello on a data node, or send it to a peer. */
  record Hello(long primaryId, String payload) implements Request {}

  /**
   * Ask a peer whether a master is down, and possibly for its vote.
   *
   * @param primaryId is returned in the answer
   * @param address identifies the master to the peer
   * @param epoch the sender's current epoch, or that of the election
   * @param candidate empty if no vote is requested
   * @param electorate the version of the member list; 0 without a cluster
   * @param ordered whether an operator requested the failover; sent only if the voter may need it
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
   * Send REPLICAOF in a transaction that also rewrites the node's configuration and disconnects its
   * clients, so that they look up the master again.
   *
   * @param primary the new master; empty to promote the node
   * @param guard set first, so that it covers a promoted node's first write; {@link Guard#OFF}
   *     sends nothing
   * @param plain send the commands without a transaction, for servers on which a renamed or
   *     forbidden command would abort it
   * @param epoch in a lossless group: a node that has seen a later epoch refuses
   * @param abortsFailover whether FAILOVER ABORT is sent first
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

  /** SCRIPT KILL, for a node that replies BUSY. It never kills a script that has written. */
  record KillScript() implements Request {}

  /** Read the node's min-replicas settings. */
  record ReadGuard() implements Request {}

  /** Set the node's min-replicas settings. */
  record SetGuard(Guard guard) implements Request {}

  /**
   * Pause or resume writes on a node. Answered by {@code WritesPaused}.
   *
   * @param millis the pause expires after this time; 0 to resume now
   * @param cuts whether clients are also disconnected, so that they look up the master again
   * @param mustFollow whether the request fails if the node would reject REPLICAOF
   */
  record PauseWrites(long millis, boolean cuts, boolean mustFollow) implements Request {
    public PauseWrites(long millis, boolean cuts) {
      this(millis, cuts, false);
    }
  }

  /**
   * Forward a pause of automatic failover to a peer. Answered by {@code FailoversPaused}.
   *
   * @param millis the remaining time; 0 to resume
   * @param stamp the higher stamp wins
   */
  record PauseFailovers(long primaryId, String name, long millis, long stamp, String reason)
      implements Request {}

  /**
   * Fence a server of a release without promises: it stops replicating, so that its INFO stays
   * valid. Or lift the fence, unless it has a later epoch; a waiting replica then connects at once.
   * This and the next five requests are answered by {@code ProtocolAnswered}.
   *
   * @param up true to fence, false to lift the fence
   */
  record FenceReplica(long epoch, boolean up) implements Request {}

  /** Become a fenced replica of this master in one step. */
  record Demote(long epoch, Endpoint primary) implements Request {}

  /**
   * Copy another server's data up to a position. The answer is immediate; INFO shows the progress.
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

  /** Send a peer all known removals. Answered by {@code RemovalsAnswered}. */
  record TellRemovals(long primaryId, String name, long revision, List<Removal> removals)
      implements Request {}
}
