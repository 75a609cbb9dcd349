package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The membership messages that supervisors exchange over the cluster bus. The component names are
 * part of the wire format.
 */
public sealed interface ClusterMessage {

  /**
   * The Paxos messages that agree on one version of the roster.
   *
   * <pre>
   * proposer              acceptors
   * Prepare ────────────→ Promise   (from a majority: lower proposals can no longer win)
   * Accept  ────────────→ Accepted  (from a majority: the change is agreed)
   * Agreed  ────────────→
   * </pre>
   */
  sealed interface Paxos extends ClusterMessage {
    long version();
  }

  record Prepare(long version, ProposalNumber attempt) implements Paxos {}

  /**
   * Promises to refuse lower proposal numbers.
   *
   * @param accepted an earlier accepted proposal, which may already be agreed
   * @param voted the highest epoch in which the sender has voted
   * @param offer identifies the sender while a cluster is being founded
   */
  record Promise(
      long version,
      ProposalNumber attempt,
      Optional<AcceptorState.Acceptance> accepted,
      Epoch voted,
      Optional<Founder> offer)
      implements Paxos {}

  /** A founding member, with the settings that it brings into the new cluster. */
  record Founder(ClusterMember member, SortedMap<String, String> shared) {}

  record Accept(long version, ProposalNumber attempt, RosterChange change, Epoch floor)
      implements Paxos {}

  record Accepted(long version, ProposalNumber attempt) implements Paxos {}

  /**
   * Refuses a Prepare or an Accept.
   *
   * @param promised the highest proposal number that the sender has promised
   * @param have the sender's roster version
   */
  record Refused(long version, ProposalNumber attempt, ProposalNumber promised, long have)
      implements Paxos {}

  /** Announces that a majority has accepted the change. */
  record Agreed(long version, RosterChange change, Epoch floor) implements Paxos {}

  /** The whole roster, for a node that lacks the previous version. */
  record Install(Roster roster) implements ClusterMessage {}

  /**
   * A heartbeat. It carries the sender's client address so that members can exchange hellos
   * directly: the masters, through which hellos otherwise travel, may be down when a member joins.
   *
   * @param version of the sender's roster
   * @param port where the sender serves clients, at {@code host}
   * @param down by id, how many milliseconds each unreachable member has been silent
   */
  record Heartbeat(long version, String host, int port, Map<String, Long> down)
      implements ClusterMessage {
    public Heartbeat {
      down = Map.copyOf(down);
    }
  }

  /** Asks a discovered node for its state. */
  record Probe() implements ClusterMessage {}

  /**
   * The reply to a probe.
   *
   * @param members the size of the sender's roster; 0 if it has none
   * @param working whether the sender reaches a majority of them
   * @param born its start time by its own clock; of two single nodes, the younger joins the older
   */
  record ProbeReply(int members, boolean working, long born) implements ClusterMessage {}

  /** Asks to join the receiver's cluster; changes nothing yet. */
  record JoinRequest() implements ClusterMessage {}

  /** Allows the join, and lists the members to notify when the node is ready. */
  record JoinOffer(String cluster, List<NodeName> members) implements ClusterMessage {
    public JoinOffer {
      members = List.copyOf(members);
    }
  }

  /** Refuses a join. */
  record JoinRefused(ClusterError refusal, String why) implements ClusterMessage {}

  /**
   * Asks to be added: the sender is ready to replace its roster and settings with the cluster's.
   *
   * @param cluster the one that made the offer; the receiver may have moved to another since
   */
  record JoinReady(String cluster) implements ClusterMessage {}
}
