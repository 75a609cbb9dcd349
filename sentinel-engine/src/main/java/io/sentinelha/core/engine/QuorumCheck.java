package io.sentinelha.core.engine;

import io.sentinelha.quorum.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of SENTINEL CKQUORUM: whether an automatic failover is possible now.
 *
 * @param usable supervisors that are up and could lead a failover
 * @param quorum whether they are enough to mark the master as objectively down
 * @param majority whether they are enough to elect a leader
 * @param restraint what blocks automatic failover regardless of the votes
 */
public record QuorumCheck(
    int usable, boolean quorum, boolean majority, Optional<Restraint> restraint) {

  /** The quorum applies to the down reports and to the votes. */
  static QuorumCheck of(
      int usable,
      int reporting,
      int voting,
      int voters,
      int wanted,
      Optional<Restraint> restraint) {
    boolean quorum = usable > 0 && Math.min(reporting, voting) >= wanted;
    return new QuorumCheck(usable, quorum, voting >= Ballot.majority(voters), restraint);
  }

  public boolean isPassed() {
    return quorum && majority && restraint.isEmpty();
  }

  /** The reply, without the RESP prefix for a status or an error. */
  public String text() {
    String count = usable + " usable Sentinels. ";
    if (isPassed()) {
      return "OK " + count + "Quorum and failover authorization can be reached";
    }
    if (quorum && majority) {
      return "PAUSED "
          + count
          + "Automatic failover is blocked: "
          + restraint.orElseThrow().reason();
    }
    List<String> missing = new ArrayList<>();
    if (!quorum) {
      missing.add("Not enough available Sentinels to reach the specified quorum for this master");
    }
    if (!majority) {
      missing.add("Not enough available Sentinels to reach the majority and authorize a failover");
    }
    return "NOQUORUM " + count + String.join(". ", missing);
  }
}
