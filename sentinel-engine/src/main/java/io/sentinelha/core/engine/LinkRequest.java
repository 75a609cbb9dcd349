package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.RoleRecord;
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
public sealed interface LinkRequest
    permits LinkRequest.Hello,
        LinkRequest.IsDown,
        LinkRequest.Ping,
        LinkRequest.Info,
        LinkRequest.ChangeRole,
        LinkRequest.KillScript,
        LinkRequest.ReadGuard,
        LinkRequest.SetGuard,
        LinkRequest.PauseWrites,
        LinkRequest.PauseFailovers,
        LinkRequest.FenceReplica,
        LinkRequest.Demote,
        LinkRequest.FetchStream,
        LinkRequest.Promise,
        LinkRequest.Lead,
        LinkRequest.AddMember,
        LinkRequest.RemoveMember,
        LinkRequest.SendRemovals,
        LinkRequest.TellRole,
        LinkRequest.ReadFileSettings,
        LinkRequest.SendSummary,
        LinkRequest.CloseBarriers,
        LinkRequest.SetEvictionPolicy,
        LinkRequest.ReadCopies,
        LinkRequest.ReadConfig,
        LinkRequest.SetConfig,
        LinkRequest.SaveConfig,
        LinkRequest.DisconnectReplicas,
        LinkRequest.RewriteFile,
        LinkRequest.FullInfo {

  /** Whether the node then writes its running settings to its configuration file. */
  default boolean rewritesConfig() {
    return this instanceof ChangeRole
        || this instanceof SetGuard
        || this instanceof SetEvictionPolicy
        || (this instanceof SetConfig set && set.rewrites());
  }

  record Ping() implements LinkRequest {}

  @SuppressWarnings("AvoidCommonTypeNames") // Named after the command, also in recordings.
  record Info() implements LinkRequest {}

  /** {@code INFO all}, which adds the command statistics. Answered by {@code InfoAnswered}. */
  record FullInfo() implements LinkRequest {}

  /** Publish a hello on a data node, or send it to a peer. */
  record Hello(long masterId, String payload) implements LinkRequest {}

  /**
   * Ask a peer whether a master is down, and possibly for its vote.
   *
   * @param masterId is returned in the answer
   * @param address identifies the master to the peer
   * @param epoch the sender's current epoch, or that of the election
   * @param candidate empty if no vote is requested
   * @param electorate the version of the member list; 0 without a cluster
   * @param ordered whether an operator requested the failover; sent only if the voter may need it
   */
  record IsDown(
      long masterId,
      Endpoint address,
      long epoch,
      Optional<String> candidate,
      long electorate,
      boolean ordered)
      implements LinkRequest {
    public IsDown(long masterId, Endpoint address, long epoch, Optional<String> candidate) {
      this(masterId, address, epoch, candidate, 0, false);
    }
  }

  /**
   * Send REPLICAOF in a transaction that also rewrites the node's configuration and disconnects its
   * clients, so that they look up the master again.
   *
   * @param master the new master; empty to promote the node
   * @param guard set first, so that it covers a promoted node's first write; {@link Guard#OFF}
   *     sends nothing
   * @param withoutTransaction send the commands without a transaction, for servers on which a
   *     renamed or forbidden command would abort it
   * @param epoch in a lossless group: a node that has seen a later epoch refuses
   * @param abortsFailover whether FAILOVER ABORT is sent first
   * @param keepsSubscribers whether subscribers stay connected, because proxies have prepared them
   * @param stopsEviction whether the node must first accept {@code maxmemory-policy noeviction}; if
   *     it does not, its role stays
   * @param forcesFullSync whether the transaction begins with REPLICAOF NO ONE. That gives the node
   *     a replication ID which no partial sync accepts
   */
  record ChangeRole(
      Optional<Endpoint> master,
      Guard guard,
      boolean withoutTransaction,
      OptionalLong epoch,
      boolean abortsFailover,
      boolean keepsSubscribers,
      boolean stopsEviction,
      boolean forcesFullSync)
      implements LinkRequest {

    public ChangeRole(
        Optional<Endpoint> master,
        Guard guard,
        boolean withoutTransaction,
        OptionalLong epoch,
        boolean abortsFailover,
        boolean keepsSubscribers) {
      this(
          master, guard, withoutTransaction, epoch, abortsFailover, keepsSubscribers, false, false);
    }

    public ChangeRole(
        Optional<Endpoint> master,
        Guard guard,
        boolean withoutTransaction,
        OptionalLong epoch,
        boolean abortsFailover) {
      this(master, guard, withoutTransaction, epoch, abortsFailover, false);
    }

    public ChangeRole(Optional<Endpoint> master, Guard guard, boolean withoutTransaction) {
      this(master, guard, withoutTransaction, OptionalLong.empty(), false);
    }

    public ChangeRole withoutEviction() {
      return new ChangeRole(
          master,
          guard,
          withoutTransaction,
          epoch,
          abortsFailover,
          keepsSubscribers,
          true,
          forcesFullSync);
    }

    public ChangeRole withFullSync() {
      return new ChangeRole(
          master,
          guard,
          withoutTransaction,
          epoch,
          abortsFailover,
          keepsSubscribers,
          stopsEviction,
          true);
    }
  }

  /** Set and save the node's maxmemory-policy. Answered by {@code EvictionPolicySet}. */
  record SetEvictionPolicy(String policy) implements LinkRequest {}

  /** SCRIPT KILL, for a node that replies BUSY. It never kills a script that has written. */
  record KillScript() implements LinkRequest {}

  /** Read the node's min-replicas settings. */
  record ReadGuard() implements LinkRequest {}

  /** Read the node's {@link FileSettings}. */
  record ReadFileSettings() implements LinkRequest {}

  /**
   * Rewrite the node's append-only file. Answered by {@code FileRewriteAnswered}.
   *
   * @param isRestart whether a stopped file is turned on, which takes no writes until the rewrite
   *     ends. That closes the other connections, so that a peer's late restart cannot follow
   */
  record RewriteFile(boolean isRestart) implements LinkRequest {}

  /** Set the node's min-replicas settings. */
  record SetGuard(Guard guard) implements LinkRequest {}

  /** Close the node's replication connections. The replicas keep their data, and reconnect. */
  record DisconnectReplicas() implements LinkRequest {}

  /** CONFIG GET. The node may refuse it, which is not reported as a fault. */
  record ReadConfig(String pattern) implements LinkRequest {}

  /**
   * CONFIG SET for each setting, in order. Answered by {@code ConfigChanged}.
   *
   * @param rewrites whether CONFIG REWRITE follows, unless it could keep the node from starting
   */
  record SetConfig(List<ServerSetting> settings, boolean rewrites) implements LinkRequest {}

  /**
   * Write settings to the node's configuration file only: one transaction sets them, rewrites the
   * file, and sets the running values again. Nothing is sent if the rewrite could keep the node
   * from starting. Answered by {@code ConfigSaved}.
   */
  record SaveConfig(List<ServerSetting> saved, List<ServerSetting> running)
      implements LinkRequest {}

  /**
   * Pause or resume writes on a node. Answered by {@code WritesPaused}.
   *
   * @param millis the pause expires after this time; 0 to resume now
   * @param disconnectsClients whether clients are also disconnected, so that they look up the
   *     master again
   * @param requiresReplicaOf whether the request fails if the node would reject REPLICAOF
   */
  record PauseWrites(long millis, boolean disconnectsClients, boolean requiresReplicaOf)
      implements LinkRequest {
    public PauseWrites(long millis, boolean disconnectsClients) {
      this(millis, disconnectsClients, false);
    }
  }

  /**
   * Forward a pause of automatic failover to a peer. Answered by {@code FailoversPaused}.
   *
   * @param millis the remaining time; 0 to resume
   * @param stamp the higher stamp wins
   */
  record PauseFailovers(long masterId, String name, long millis, long stamp, String reason)
      implements LinkRequest {}

  /**
   * Fence a server that has made no promise: it stops replicating, so that its INFO stays valid. Or
   * lift the fence, unless it has a later epoch; a waiting replica then connects at once. This and
   * the next five requests are answered by {@code ProtocolAnswered}.
   *
   * @param fenced true to fence, false to lift the fence
   */
  record FenceReplica(long epoch, boolean fenced) implements LinkRequest {}

  /** Become a fenced replica of this master in one step. */
  record Demote(long epoch, Endpoint master) implements LinkRequest {}

  /**
   * Copy another server's data up to a position. The answer is immediate; INFO shows the progress.
   *
   * @param history empty for a fenced server that makes no promises
   */
  record FetchStream(long epoch, Endpoint from, long offset, String history)
      implements LinkRequest {}

  /** Promise a term. The next INFO shows the promise. */
  record Promise(Term term) implements LinkRequest {}

  /** Start confirming writes, if this is still the process that made the promise. */
  record Lead(View view, String runId) implements LinkRequest {}

  /** Add a server to the replica set of the master. */
  record AddMember(Member member) implements LinkRequest {}

  /** Take a server out of the replica set of the master. Answered by {@code MemberRemoved}. */
  record RemoveMember(String id) implements LinkRequest {}

  /** Send a peer all known removals. Answered by {@code RemovalsAnswered}. */
  record SendRemovals(long masterId, String name, long revision, List<Removal> removals)
      implements LinkRequest {}

  /** Exchange role records with a peer. Answered by {@code RoleAnswered}. */
  record TellRole(long masterId, String name, RoleRecord record) implements LinkRequest {}

  /** Exchange summaries with a peer. Answered by {@code SummaryAnswered}. */
  record SendSummary(long masterId, String name, GroupSummary summary) implements LinkRequest {}

  /**
   * Close the connections on which proxies confirm writes, so that each proxy asks the supervisors
   * again which replicas count. Answered by {@code BarriersClosed}.
   */
  record CloseBarriers() implements LinkRequest {}

  /** Ask a peer for its {@link CopyReport}. Answered by {@code CopiesAnswered}. */
  record ReadCopies(long masterId, String name) implements LinkRequest {}
}
