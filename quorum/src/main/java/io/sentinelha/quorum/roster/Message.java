package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** What the supervisors of a cluster tell each other about it. */
public sealed interface Message {

  /**
   * What is about agreeing on one version of the list.
   *
   * <pre>
   * one member            the others
   * Prepare ────────────→ Promise   (a majority: nobody else's older attempt counts any more)
   * Accept  ────────────→ Accepted  (a majority: it is agreed)
   * Agreed  ────────────→
   * </pre>
   */
  sealed interface Agreement extends Message {
    /** The version that is being agreed on. */
    long version();
  }

  /** Asks for leave to propose. */
  record Prepare(long version, Attempt attempt) implements Agreement {}

  /**
   * Gives it, and gives up all lower attempts.
   *
   * @param accepted what was accepted in an earlier attempt and may be agreed already
   * @param voted the highest epoch in which the sender has voted
   * @param offer who sends it, while there is no list that says so
   */
  record Promise(
      long version,
      Attempt attempt,
      Optional<Ledger.Acceptance> accepted,
      Epoch voted,
      Optional<Offer> offer)
      implements Agreement {}

  /** One who would be a founder, with what it would bring along. */
  record Offer(Member member, SortedMap<String, String> shared) {}

  /** Proposes a change. */
  record Accept(long version, Attempt attempt, Change change, Epoch floor) implements Agreement {}

  /** Takes it. */
  record Accepted(long version, Attempt attempt) implements Agreement {}

  /**
   * Refuses either.
   *
   * @param promised a higher attempt that was promised to somebody
   * @param have the version that the sender has
   */
  record Refused(long version, Attempt attempt, Attempt promised, long have) implements Agreement {}

  /** A majority has taken it. */
  record Agreed(long version, Change change, Epoch floor) implements Agreement {}

  /** The whole list, for one who does not have the version before. */
  record Install(Roster roster) implements Message {}

  /**
   * A sign of life.
   *
   * @param version of the sender's list
   * @param port where it serves clients, at {@code host}
   * @param down whom the sender does not hear, by id, since how many milliseconds
   */
  record Beat(long version, String host, int port, Map<String, Long> down) implements Message {
    public Beat {
      down = Map.copyOf(down);
    }
  }

  /** Is anybody there? Sent to names that were discovered. */
  record Hail() implements Message {}

  /**
   * The answer.
   *
   * @param members of the sender's list; 0 when it has none
   * @param working whether it hears a majority of them
   * @param born when it started, by its own clock: the older one of two stays
   */
  record Present(int members, boolean working, long born) implements Message {}

  /** Asks to be let in. Nothing has happened yet when this is answered. */
  record Ask() implements Message {}

  /** The sender may come: it tells these when it is ready. */
  record Welcome(String cluster, List<NodeName> members) implements Message {
    public Welcome {
      members = List.copyOf(members);
    }
  }

  /** It may not. */
  record Sorry(Refusal refusal, String why) implements Message {}

  /**
   * The one who asked will take the list of the cluster in place of everything that it has.
   *
   * @param cluster that it was welcomed to; who was a member of it may have gone on to another one
   */
  record Ready(String cluster) implements Message {}
}
