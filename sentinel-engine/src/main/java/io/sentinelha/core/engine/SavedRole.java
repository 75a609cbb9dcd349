package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Marks;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyData;
import io.sentinelha.quorum.standby.StandbyMarks;
import io.sentinelha.quorum.standby.StandbyMemory;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a supervisor saves about a group's role. No directive states it, so that a redeployment
 * cannot change it.
 *
 * @param received see {@link StandbyData#histories}
 */
public record SavedRole(RoleRecord record, List<Position> received, StandbyMemory memory) {

  public static final SavedRole NONE = new SavedRole(RoleRecord.NONE, List.of());

  public SavedRole {
    received = List.copyOf(received);
  }

  /**
   * @param histories what a standby has received, and any marks
   */
  public SavedRole(RoleRecord record, List<Position> histories) {
    this(
        record,
        histories.stream().filter(entry -> !Marks.isMark(entry)).toList(),
        StandbyMarks.read(Marks.among(histories)));
  }

  public SavedRole with(StandbyMemory other) {
    return new SavedRole(record, received, other);
  }

  /** The marks, followed by what a standby has {@link #received}. */
  public List<Position> histories() {
    return Stream.concat(StandbyMarks.write(memory).entries().stream(), received.stream()).toList();
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<SavedRole> parse(String text) {
    String[] parts = (text + " ").split(" ", 2);
    return RoleRecord.parse(parts[0])
        .flatMap(role -> StandbyData.parse(parts[1].strip()).map(all -> new SavedRole(role, all)));
  }

  @Override
  public String toString() {
    return (record + " " + StandbyData.format(histories())).strip();
  }
}
