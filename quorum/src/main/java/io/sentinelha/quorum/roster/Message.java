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
public sealed interface Message {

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
  sealed interface Agreement extends Message {
    long version();
  }

  record Prepare(long version, Attempt attempt) implements Agreement {}

  /**
   * Promises to refuse lower proposal numbers.
   *
   * @param accepted an earlier accepted proposal, which may already be agreed
   * @param voted the highest epoch in which the sender has voted
   * @param offer identifies the sender while a cluster is being founded
   */
  record Promise(
      long version,
      Attempt attempt,
      Optional<Ledger.Acceptance> accepted,
      Epoch voted,
      Optional<Offer> offer)
      implements Agreement {}

  /** A founding member, with the settings that it brings into the new cluster. */
  record Offer(Member member, SortedMap<String, String> shared) {}

  record Accept(long version, Attempt attempt, Change change, Epoch floor) implements Agreement {}

  record Accepted(long version, Attempt attempt) implements Agreement {}

  /**
   * Refuses a Prepare or an Accept.
   *
   * @param promised the highest proposal number that the sender has promised
   * @param have the sender's roster version
   */
  record Refused(long version, Attempt attempt, Attempt promised, long have) implements Agreement {}

  /** Announces that a majority has accepted the change. */
  record Agreed(long version, Change change, Epoch floor) implements Agreement {}

  /** The whole roster, for a node that lacks the previous version. */
  record Install(Roster roster) implements Message {}

  /**
   * A heartbeat.
   *
   * @param version of the sender's roster
   * @param port where the sender serves clients, at {@code host}
   * @param down by id, how many milliseconds each unreachable member has been silent
   */
  record Beat(long version, String host, int port, Map<String, Long> down) implements Message {
    public Beat {
      down = Map.copyOf(down);
    }
  }

  /** Asks a discovered node for its state. */
  record Hail() implements Message {}

  /**
   * The reply to a probe.
   *
   * @param members the size of the sender's roster; 0 if it has none
   * @param working whether the sender reaches a majority of them
   * @param born its start time by its own clock; of two single nodes, the younger joins the older
   */
  record Present(int members, boolean working, long born) implements Message {}

  /** Asks to join the receiver's cluster; changes nothing yet. */
  record Ask() implements Message {}

  /** Allows the join, and lists the members to notify when the node is ready. */
  record Welcome(String cluster, List<NodeName> members) implements Message {
    public Welcome {
      members = List.copyOf(members);
    }
  }

  /** Refuses a join. */
  record Sorry(Refusal refusal, String why) implements Message {}

  /**
   * Asks to be added: the sender is ready to replace its roster and settings with the cluster's.
   *
   * @param cluster the one that made the offer; the receiver may have moved to another since
   */
  record Ready(String cluster) implements Message {}
}
