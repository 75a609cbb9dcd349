package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyData;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Optional;

/**
 * What a supervisor saves about a group's role. No directive states it, so that a redeployment
 * cannot change it.
 *
 * @param received see {@link StandbyData#histories}
 */
public record SavedRole(RoleRecord record, List<Position> received, StandbyMemory memory) {

  public static final SavedRole NONE =
      new SavedRole(RoleRecord.NONE, List.of(), StandbyMemory.NONE);

  public SavedRole {
    received = List.copyOf(received);
  }

  public SavedRole with(StandbyMemory other) {
    return new SavedRole(record, received, other);
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<SavedRole> parse(String text) {
    String[] parts = (text + " ").split(" ", 2);
    return RoleRecord.parse(parts[0])
        .flatMap(role ->
            StandbyData.parse(parts[1].strip())
                .map(all -> new SavedRole(role, all, StandbyMemory.NONE)));
  }

  /** The role and what it has received, without the memory. */
  @Override
  public String toString() {
    return (record + " " + StandbyData.format(received)).strip();
  }
}
