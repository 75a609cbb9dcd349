package io.sentinelha.core.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What can happen to a supervisor. The time at which it happened is given to the engine together
 * with the event.
 *
 * <p>The order of the permitted types is that of their numbers in recordings: new ones come last,
 * and none without a clause, because the compiler's own order depends on who names them.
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
        Event.MemberRemoved {

  /** Begin: the state was loaded and the listener is open. */
  record Started() implements Event {}

  /** Time passed. Sent when the engine asked to be woken, and at least ten times a second. */
  record Tick() implements Event {}

  /**
   * All that others had said up to that moment has been taken in. Sent some ten times a second; as
   * long as it never came, every step is believed to know everything.
   */
  record Heard(long until) implements Event {}

  // Links. An attempt number tells news of the present connection from news of an earlier one.

  /**
   * A connection that the engine asked for is open.
   *
   * @param localHost this end's address: what peers behind this link can reach us at
   */
  record ChannelOpened(LinkId link, ChannelKind kind, long attempt, String localHost)
      implements Event {}

  /** A connection could not be opened, or closed without being asked to. */
  record ChannelClosed(LinkId link, ChannelKind kind, long attempt, Cause cause) implements Event {}

  /** Why there is no connection. */
  enum Cause {
    /** Nothing listens there: proof that the server process is gone, not merely silent. */
    REFUSED,
    /** The other end cut the connection before it had said anything: nobody is there any more. */
    RESET,
    /** No answer to the connection request, or no route. */
    UNREACHABLE,
    /** Anything else, such as somebody who said something and hung up: he lives. */
    OTHER,
    /** Its host name never led anywhere: nobody was asked, so nobody was silent. */
    UNRESOLVED
  }

  /**
   * A host name was looked up.
   *
   * @param address what it leads to; empty when it never led anywhere, or has been given up
   */
  record LookedUp(String name, Optional<String> address) implements Event {}

  // Answers to requests.

  /** The answer to {@link Request.Ping}. */
  record PingAnswered(LinkId link, long attempt, PingReply reply) implements Event {}

  /** What a node answers to PING. */
  enum PingReply {
    PONG,
    LOADING,
    MASTERDOWN,
    BUSY,
    /** Something that does not prove that the node serves. */
    OTHER,
    /** A demand to log in: the password is missing, or was refused. */
    LOCKED_OUT;

    /** Whether the answer counts as a sign of life. */
    public boolean isSignOfLife() {
      return this == PONG || this == LOADING || this == MASTERDOWN;
    }
  }

  /** The answer to {@link Request.Info}; empty when it was an error. */
  record InfoAnswered(LinkId link, long attempt, Optional<NodeInfo> info) implements Event {}

  /** The answer to {@link Request.Hello}. */
  record HelloAnswered(LinkId link, long attempt, long primaryId, boolean accepted)
      implements Event {}

  /**
   * The answer to {@link Request.IsDown}, when it had the right shape.
   *
   * @param leader whom the peer voted for; {@code *} for nobody
   * @param leaderEpoch any number at all
   */
  record IsDownAnswered(
      LinkId link, long attempt, long primaryId, boolean down, String leader, long leaderEpoch)
      implements Event {}

  /** An answer to {@link Request.IsDown} that was an error or made no sense. */
  record IsDownFailed(LinkId link, long attempt, long primaryId) implements Event {}

  /**
   * The answer to {@link Request.ChangeRole}.
   *
   * @param error what the node said; empty when it obeyed
   */
  record RoleChangeAnswered(LinkId link, long attempt, Optional<String> error) implements Event {}

  /** The answer to {@link Request.KillScript}. */
  record KillScriptAnswered(LinkId link, long attempt) implements Event {}

  /** The answer to {@link Request.ReadGuard}; empty when it was an error. */
  record GuardRead(LinkId link, long attempt, Optional<Guard> guard) implements Event {}

  /** The answer to {@link Request.SetGuard}. */
  record GuardAnswered(LinkId link, long attempt, Optional<String> error) implements Event {}

  /** The answer to {@link Request.PauseWrites}. */
  record WritesPaused(LinkId link, long attempt, Optional<String> error) implements Event {}

  /**
   * The answer to a request of the lossless failover protocol.
   *
   * @param epoch of the request; 0 if its outcome matters to no failover
   */
  record ProtocolAnswered(LinkId link, long attempt, long epoch, Optional<String> error)
      implements Event {}

  // What others say.

  /** A hello was heard on a data node's pub/sub channel. */
  record HelloHeard(LinkId link, long attempt, String payload) implements Event {}

  /** A hello was handed over by the peer itself. */
  record HelloTold(String payload) implements Event {}

  /** A server that is about to stop, and heard on its pub/sub channel, wants to hand over. */
  record PrimaryLeaves(LinkId link, long attempt, Farewell farewell) implements Event {}

  /**
   * A peer asks whether a primary is down, and perhaps for a vote.
   *
   * @param requestId to be given back with the answer
   * @param epoch any number at all
   * @param candidate who wants the vote; {@code *} for no vote
   * @param electorate the version of those among whom it counts votes; 0 when nobody agreed on them
   * @param ordered whether an operator wants that failover
   */
  record IsDownAsked(
      long requestId,
      String ip,
      long port,
      long epoch,
      String candidate,
      long electorate,
      boolean ordered)
      implements Event {
    public IsDownAsked(long requestId, String ip, long port, long epoch, String candidate) {
      this(requestId, ip, port, epoch, candidate, 0, false);
    }

    public IsDownAsked(
        long requestId, String ip, long port, long epoch, String candidate, long electorate) {
      this(requestId, ip, port, epoch, candidate, electorate, false);
    }
  }

  /** The answer to {@link Request.PauseFailovers}. */
  record FailoversPaused(LinkId link, long attempt, long primaryId, long stamp, boolean accepted)
      implements Event {}

  /** The answer to {@link Request.TellRemovals}. */
  record RemovalsAnswered(
      LinkId link, long attempt, long primaryId, long revision, boolean accepted)
      implements Event {}

  /** The answer to {@link Request.RemoveMember}. */
  record MemberRemoved(LinkId link, long attempt, Optional<String> error) implements Event {}

  /** The cluster has agreed on who votes. */
  record Voters(Electorate electorate) implements Event {}

  // What the disk says.

  /** Everything up to this version is durable. */
  record Saved(long version) implements Event {}

  /** Saving this version failed; what was durable before still is. */
  record SaveFailed(long version, String reason) implements Event {}

  // What operators say. Each is answered by one Answer effect with the same request id.

  record Monitor(long requestId, String name, Endpoint address, int quorum) implements Event {}

  record Remove(long requestId, String name) implements Event {}

  /** Option names and values, flat, as they came. */
  record Set(long requestId, String name, List<String> options) implements Event {}

  /** Forget what was learnt about these primaries. */
  record Reset(long requestId, List<String> names) implements Event {}

  record ForceFailover(long requestId, String name) implements Event {}

  /** A failover for which the primary first stops taking writes, so that none is lost. */
  record HandOver(long requestId, String name) implements Event {}

  /**
   * The same by agreement of a majority, and with all or nothing.
   *
   * @param to the replica that is to be promoted; empty for the best one
   * @param timeoutMillis after which writes must go on
   */
  record Switchover(long requestId, String name, Optional<Endpoint> to, long timeoutMillis)
      implements Event {}

  /**
   * No failover of a primary may begin by itself for so long. Peers hand such orders on, and what
   * is left of one is given again after a restart.
   *
   * @param millis 0 when they may begin again
   * @param wall the present time in milliseconds since 1970
   * @param stamp tells the later of two orders; 0 for one that an operator gives here and now
   */
  record PauseFailovers(
      long requestId, String name, long millis, long wall, long stamp, String reason)
      implements Event {}

  /**
   * Remove a replica or a supervisor from a group, on all supervisors.
   *
   * @param subject its {@code host:port}, or a supervisor's id
   * @param wall the present time in milliseconds since 1970
   */
  record RemoveNode(long requestId, String name, Removal.Kind kind, String subject, long wall)
      implements Event {}

  /** A peer sends all removals that it knows of. */
  record RemovalsTold(long requestId, String name, List<Removal> removals) implements Event {}

  record FlushConfig(long requestId) implements Event {}

  /** Change what is given; an empty text unsets. */
  record ChangeIdentity(
      long requestId,
      Optional<String> announceIp,
      Optional<Integer> announcePort,
      Optional<String> peerUser,
      Optional<String> peerPassword,
      Optional<Boolean> resolvesNames,
      Optional<Boolean> announcesNames)
      implements Event {}

  record Retune(long requestId, Map<Period, Long> periods) implements Event {}

  /** Die at the marked points of the next failover; for tests of a group's resilience. */
  record SimulateFailure(long requestId, boolean afterElection, boolean afterPromotion)
      implements Event {}

  /** Somebody is about to look at a primary: nodes with an older report are asked for a new one. */
  record Refresh(String name, long oldestMillis) implements Event {}
}
