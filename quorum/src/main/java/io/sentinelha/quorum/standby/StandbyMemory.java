package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.Optional;

/**
 * What a supervisor saves beside the role of a group with a link, and tells the proxies. Its peers
 * keep their own.
 *
 * @param ownHistory the replication ID under which it last saw the group have a real master
 */
public record StandbyMemory(
    Generations.Saved generations,
    Optional<String> ownHistory,
    Lineage lineage,
    CopyRecord copy,
    FailoverBound bound,
    Optional<DiscardConsent> consent) {

  public static final StandbyMemory NONE =
      new StandbyMemory(
          Generations.Saved.NONE,
          Optional.empty(),
          Lineage.NONE,
          CopyRecord.NONE,
          FailoverBound.NONE,
          Optional.empty());

  public StandbyMemory {
    ownHistory = ownHistory.filter(StandbyText::fits);
  }

  public StandbyMemory with(Generations.Saved other) {
    return new StandbyMemory(other, ownHistory, lineage, copy, bound, consent);
  }

  public StandbyMemory with(CopyRecord other) {
    return new StandbyMemory(generations, ownHistory, lineage, other, bound, consent);
  }

  public StandbyMemory with(FailoverBound other) {
    return new StandbyMemory(generations, ownHistory, lineage, copy, other, consent);
  }

  public StandbyMemory with(DiscardConsent other) {
    return new StandbyMemory(generations, ownHistory, lineage, copy, bound, Optional.of(other));
  }

  /** After an INFO of the group's real master. */
  public StandbyMemory withMaster(ReplicationPosition master, boolean isHandover) {
    return new StandbyMemory(
        generations,
        Optional.of(master.id()),
        lineage.seeing(master, isHandover),
        copy,
        bound,
        consent);
  }

  /** Once a command has replaced this role. A consent holds only for the role that follows it. */
  public StandbyMemory afterLeaving(GroupRole role) {
    return new StandbyMemory(
        generations,
        ownHistory,
        lineage,
        copy,
        FailoverBound.NONE,
        consent.filter(given -> given.givenIn() >= role.since()));
  }
}
