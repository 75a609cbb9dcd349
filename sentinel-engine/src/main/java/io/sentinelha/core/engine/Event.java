package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.RoleRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An input of the engine: a timer tick, a reply, a peer's message, a save result or a command.
 *
 * <p>Recordings number the types by the {@code permits} clause, so add new ones at its end. {@code
 * replay --inputs} shows the names of the types and their components.
 */
public sealed interface Event
    permits Event.ChannelOpened,
        Event.ChannelClosed,
        Event.PingAnswered,
        Event.InfoAnswered,
        Event.HelloAnswered,
        Event.HelloHeard,
        Event.GuardRead,
        Event.Saved,
        Event.Monitor,
        Event.Remove,
        Event.Set,
        Event.Reset,
        Event.ForceFailover,
        Event.FlushConfig,
        Event.ChangeIdentity,
        Event.Retune,
        Event.SimulateFailure,
        Event.IsDownAsked,
        Event.IsDownAnswered,
        Event.Started,
        Event.Tick,
        Event.IsDownFailed,
        Event.RoleChangeAnswered,
        Event.KillScriptAnswered,
        Event.GuardAnswered,
        Event.HelloTold,
        Event.SaveFailed,
        Event.WritesPaused,
        Event.HandOver,
        Event.Heard,
        Event.LookedUp,
        Event.Voters,
        Event.Switchover,
        Event.PrimaryLeaves,
        Event.PauseFailovers,
        Event.FailoversPaused,
        Event.ProtocolAnswered,
        Event.Refresh,
        Event.RemoveNode,
        Event.RemovalsTold,
        Event.RemovalsAnswered,
        Event.MemberRemoved,
        Event.ProxyReported,
        Event.ProxyLeft,
        Event.ChangeGroupRole,
        Event.RoleTold,
        Event.RoleAnswered,
        Event.HoldProxies,
        Event.LinkReported,
        Event.HelloRequested,
        Event.ConsentGiven,
        Event.FileSettingsRead,
        Event.ProxyProgressed,
        Event.SummaryReceived,
        Event.SummaryAnswered,
        Event.RestoreGroup,
        Event.BarriersClosed,
        Event.ProxyCounts,
        Event.EvictionPolicySet,
        Event.KeepCopy,
        Event.CopiesAsked,
        Event.CopiesAnswered,
        Event.ConfigRead,
        Event.ConfigChanged,
        Event.ConfigSaved,
        Event.ReplicasDisconnected,
        Event.FileRewriteAnswered {

  /** The state is loaded and the listener is open. */
  record Started() implements Event {}

  /** Sent when a timer of the engine is due, and at least ten times a second. */
  record Tick() implements Event {}

  /**
   * The event loop has delivered all input received up to this time. Sent about ten times a second;
   * until the first one, the loop is assumed not to lag.
   */
  record Heard(long until) implements Event {}

  /**
   * An event of a link. The attempt number distinguishes its current connection from earlier ones.
   */
  sealed interface OfConnection {
    LinkId link();

    long attempt();
  }

  /** The reply to a {@link LinkRequest}. */
  sealed interface Reply extends OfConnection {}

  /** A reply that only a data node sends. */
  sealed interface OfNode extends Reply {}

  /** A reply that concerns one of the masters that share a link to a peer. */
  sealed interface OfMaster extends Reply {
    long masterId();
  }

  /** A command of an operator or a peer, which the engine answers. */
  sealed interface Request {
    long requestId();
  }

  /** A connection is open; {@code localHost} is the address to announce in hellos on it. */
  record ChannelOpened(LinkId link, ChannelKind kind, long attempt, String localHost)
      implements Event, OfConnection {}

  /** A connection could not be opened, or closed unexpectedly. */
  record ChannelClosed(LinkId link, ChannelKind kind, long attempt, Cause cause)
      implements Event, OfConnection {}

  /** Why there is no connection. */
  enum Cause {
    /** Nothing listens on the port, which proves that the process is gone. */
    REFUSED,
    /** The remote end closed the connection before it sent anything. */
    RESET,
    /** The connection attempt timed out, or there is no route. */
    UNREACHABLE,
    /** Any other failure, such as a close after a reply; the process may be running. */
    OTHER,
    /** The host name was never resolved, so the node does not count as unresponsive. */
    UNRESOLVED
  }

  /**
   * The result of resolving a host name.
   *
   * @param address the one in use; empty if the name does not resolve
   * @param all those in the name's last answer
   */
  record LookedUp(String name, Optional<String> address, List<String> all) implements Event {
    public LookedUp(String name, Optional<String> address) {
      this(name, address, address.stream().toList());
    }
  }

  // Replies to requests.

  /** The answer to {@link LinkRequest.Ping}. */
  record PingAnswered(LinkId link, long attempt, PingReply reply) implements Event, Reply {}

  enum PingReply {
    PONG,
    LOADING,
    MASTERDOWN,
    BUSY,
    /** Any other reply; it does not prove that the node works. */
    OTHER,
    /** An authentication error: the password is missing or wrong. */
    LOCKED_OUT;

    /** Whether the reply counts as valid for failure detection. */
    public boolean isSignOfLife() {
      return this == PONG || this == LOADING || this == MASTERDOWN;
    }
  }

  /** The answer to {@link LinkRequest.Info}; empty when it was an error. */
  record InfoAnswered(LinkId link, long attempt, Optional<NodeInfo> info) implements Event, Reply {}

  /** The answer to {@link LinkRequest.Hello}. */
  record HelloAnswered(LinkId link, long attempt, long masterId, boolean accepted)
      implements Event, OfMaster {}

  /**
   * A well-formed answer to {@link LinkRequest.IsDown}.
   *
   * @param leader the peer's vote; {@code *} for none
   * @param leaderEpoch not validated
   */
  record IsDownAnswered(
      LinkId link, long attempt, long masterId, boolean down, String leader, long leaderEpoch)
      implements Event, OfMaster {}

  /** An error or a malformed answer to {@link LinkRequest.IsDown}. */
  record IsDownFailed(LinkId link, long attempt, long masterId) implements Event, OfMaster {}

  /** The answer to {@link LinkRequest.ChangeRole}; {@code error} is empty on success. */
  record RoleChangeAnswered(LinkId link, long attempt, Optional<String> error)
      implements Event, OfNode {}

  /** The answer to {@link LinkRequest.KillScript}. */
  record KillScriptAnswered(LinkId link, long attempt) implements Event, OfNode {}

  /** The answer to {@link LinkRequest.ReadFileSettings}; empty when it was an error. */
  record FileSettingsRead(LinkId link, long attempt, Optional<FileSettings> settings)
      implements Event, OfNode {}

  /** The answer to {@link LinkRequest.RewriteFile}. */
  record FileRewriteAnswered(LinkId link, long attempt, boolean isRefused)
      implements Event, OfNode {}

  /** The answer to {@link LinkRequest.ReadGuard}; empty when it was an error. */
  record GuardRead(LinkId link, long attempt, Optional<Guard> guard) implements Event, OfNode {}

  /** The answer to {@link LinkRequest.SetEvictionPolicy}. The next INFO shows the outcome. */
  record EvictionPolicySet(LinkId link, long attempt) implements Event, OfNode {}

  /** The answer to {@link LinkRequest.ReadConfig}; no settings when it was an error. */
  record ConfigRead(LinkId link, long attempt, String pattern, List<ServerSetting> settings)
      implements Event, OfNode {}

  /** The answer to {@link LinkRequest.SetConfig}. A later reading shows whether it took effect. */
  record ConfigChanged(LinkId link, long attempt) implements Event, OfNode {}

  /** The answer to {@link LinkRequest.SaveConfig}. */
  record ConfigSaved(LinkId link, long attempt, boolean isSaved) implements Event, OfNode {}

  /** The answer to {@link LinkRequest.DisconnectReplicas}. */
  record ReplicasDisconnected(LinkId link, long attempt) implements Event, OfNode {}

  /** The answer to {@link LinkRequest.SetGuard}. */
  record GuardAnswered(LinkId link, long attempt, Optional<String> error)
      implements Event, OfNode {}

  /** The answer to {@link LinkRequest.CloseBarriers}; with an error, some may still be open. */
  record BarriersClosed(LinkId link, long attempt, Optional<String> error)
      implements Event, OfNode {}

  /** The answer to {@link LinkRequest.PauseWrites}. */
  record WritesPaused(LinkId link, long attempt, Optional<String> error) implements Event, OfNode {}

  /** The answer to a lossless protocol request; the epoch is 0 if no failover depends on it. */
  record ProtocolAnswered(LinkId link, long attempt, long epoch, Optional<String> error)
      implements Event, OfNode {}

  // Messages from peers and servers.

  /** A hello arrived on a data node's pub/sub channel. */
  record HelloHeard(LinkId link, long attempt, String payload) implements Event, OfConnection {}

  /** The authentication of hellos needs one published on this node, to ask or answer a peer. */
  record HelloRequested(LinkId link, long attempt) implements Event, OfConnection {}

  /** A hello arrived directly from a peer. */
  record HelloTold(String payload) implements Event {}

  /** A bundled server that is shutting down has published a handover request. */
  record PrimaryLeaves(LinkId link, long attempt, HandoverRequest farewell)
      implements Event, OfConnection {}

  /**
   * A peer asks whether a master is down, and possibly for a vote.
   *
   * @param epoch not validated
   * @param candidate {@code *} if no vote is requested
   * @param electorate the version of the candidate's member list; 0 without a cluster
   * @param ordered whether an operator requested the failover
   */
  record IsDownAsked(
      long requestId,
      String ip,
      long port,
      long epoch,
      String candidate,
      long electorate,
      boolean ordered)
      implements Event {}

  /** The answer to {@link LinkRequest.PauseFailovers}. */
  record FailoversPaused(LinkId link, long attempt, long masterId, long stamp, boolean accepted)
      implements Event, OfMaster {}

  /** The answer to {@link LinkRequest.SendRemovals}. */
  record RemovalsAnswered(LinkId link, long attempt, long masterId, long revision, boolean accepted)
      implements Event, OfMaster {}

  /**
   * The answer to {@link LinkRequest.TellRole}.
   *
   * @param answer empty if the peer cannot save, or has refused
   */
  record RoleAnswered(
      LinkId link, long attempt, long masterId, Optional<RoleAnswer> answer, boolean isRefused)
      implements Event, OfMaster {}

  /** The answer to {@link LinkRequest.SendSummary}; empty when it was an error. */
  record SummaryAnswered(LinkId link, long attempt, long masterId, Optional<GroupSummary> summary)
      implements Event, OfMaster {}

  /** The answer to {@link LinkRequest.ReadCopies}; empty when it was an error. */
  record CopiesAnswered(LinkId link, long attempt, long masterId, Optional<CopyReport> report)
      implements Event, OfMaster {}

  /** The answer to {@link LinkRequest.RemoveMember}. */
  record MemberRemoved(LinkId link, long attempt, Optional<String> error)
      implements Event, OfNode {}

  /** The cluster has agreed on the voters. */
  record Voters(Electorate electorate) implements Event {}

  // Save results.

  /** All versions up to this one are on disk. */
  record Saved(long version) implements Event {}

  /** This version could not be saved; the previously saved state is intact. */
  record SaveFailed(long version, String reason) implements Event {}

  // Commands. Each is answered by one Answer effect with the same request id.

  record Monitor(long requestId, String name, Endpoint address, int quorum)
      implements Event, Request {}

  record Remove(long requestId, String name) implements Event, Request {}

  /** SENTINEL SET, with option names and values as received. */
  record Set(long requestId, String name, List<String> options) implements Event, Request {}

  /** SENTINEL RESET: forget the replicas, peers and failover state of these masters. */
  record Reset(long requestId, List<String> names) implements Event, Request {}

  record ForceFailover(long requestId, String name) implements Event, Request {}

  /** A forced failover after which this node is the master, and all others copy its data. */
  record KeepCopy(long requestId, String name, Endpoint node) implements Event, Request {}

  /** A forced failover that first pauses writes, and is aborted if it would lose any. */
  record HandOver(long requestId, String name) implements Event, Request {}

  /**
   * A planned failover that needs a majority and either loses no write or is aborted.
   *
   * @param to the replica to promote; empty for the best one
   * @param timeoutMillis writes resume after this time at the latest
   */
  record Switchover(long requestId, String name, Optional<Endpoint> to, long timeoutMillis)
      implements Event, Request {}

  /**
   * Pause or resume automatic failover of a master. It also comes from peers, and at startup for
   * the rest of a saved pause.
   *
   * @param millis 0 to resume
   * @param wall the current time in milliseconds since 1970
   * @param stamp the higher stamp wins; 0 for a new command from an operator
   */
  record PauseFailovers(
      long requestId, String name, long millis, long wall, long stamp, String reason)
      implements Event, Request {}

  /**
   * Remove a replica or a supervisor from a group, on all supervisors.
   *
   * @param subject its {@code host:port}, or a supervisor's id
   * @param wall the present time in milliseconds since 1970
   */
  record RemoveNode(long requestId, String name, Removal.Kind kind, String subject, long wall)
      implements Event, Request {}

  /** A peer sends all removals that it knows of. */
  record RemovalsTold(long requestId, String name, List<Removal> removals)
      implements Event, Request {}

  record ProxyReported(String name, ProxyState.Status status) implements Event {}

  record ProxyLeft(String name, String id) implements Event {}

  record ProxyProgressed(String name, String id, ProxyProgress progress) implements Event {}

  /**
   * A proxy says, ahead of each report, whether only members of the replica set confirm its writes.
   *
   * @param whyNot empty if that is so
   */
  record ProxyCounts(
      String name, String id, Optional<String> whyNot, Optional<ProxyState.Offer> offer)
      implements Event {}

  /** A proxy reports on its link to a standby's source. */
  record LinkReported(String name, String proxyId, LinkStatus status, Map<String, String> fields)
      implements Event {

    /** A report that has no fields beyond its status. */
    public LinkReported(String name, String proxyId, LinkStatus status) {
      this(name, proxyId, status, status.fields());
    }
  }

  /**
   * Start to change a group's role.
   *
   * @param version the change is dropped unless the group still has this {@link
   *     StandbyView#version}
   */
  record ChangeGroupRole(long requestId, String name, GroupRole.Kind kind, long version)
      implements Event, Request {}

  /** An operator is about to give up the group's data for that of this source. */
  record ConsentGiven(long requestId, String name, DiscardConsent consent)
      implements Event, Request {}

  /** A peer sends its summary of a group, and asks for this supervisor's. */
  record SummaryReceived(long requestId, String name, GroupSummary summary)
      implements Event, Request {}

  /** A peer asks for this supervisor's record of a group's copies. */
  record CopiesAsked(long requestId, String name) implements Event, Request {}

  /** A peer sends its role record. */
  record RoleTold(long requestId, String name, RoleRecord record) implements Event, Request {}

  /** Have the proxies hold their clients for this long, or until the next configuration. */
  record HoldProxies(long requestId, String name, long millis) implements Event, Request {}

  /** The volumes of a group's nodes show a configuration that this supervisor lacks. */
  record RestoreGroup(long requestId, String name, RestoredGroup group) implements Event, Request {}

  record FlushConfig(long requestId) implements Event, Request {}

  /** SENTINEL CONFIG SET: changes the values that are present; an empty string unsets. */
  record ChangeIdentity(
      long requestId,
      Optional<String> announceIp,
      Optional<Integer> announcePort,
      Optional<String> peerUser,
      Optional<String> peerPassword,
      Optional<Boolean> resolvesNames,
      Optional<Boolean> announcesNames)
      implements Event, Request {}

  record Retune(long requestId, Map<TunablePeriod, Long> periods) implements Event, Request {}

  /** SENTINEL SIMULATE-FAILURE: exit at these points of the next failover. */
  record SimulateFailure(long requestId, boolean afterElection, boolean afterPromotion)
      implements Event, Request {}

  /** Before a status query: request INFO from nodes whose last one is older than this. */
  record Refresh(String name, long oldestMillis) implements Event {}
}
