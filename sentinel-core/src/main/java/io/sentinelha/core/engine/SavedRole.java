package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Marks;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyData;
import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a supervisor saves about a group's role. No directive states it, so that a redeployment
 * cannot change it.
 *
 * @param histories the {@link #marks}, followed by what a standby has {@link #received}
 */
public record SavedRole(RoleRecord record, List<Position> histories) {

  public static final SavedRole NONE = new SavedRole(RoleRecord.NONE, List.of());

  public SavedRole {
    histories = List.copyOf(histories);
  }

  /** See {@link StandbyData#histories}. */
  public List<Position> received() {
    return histories.stream().filter(entry -> !Marks.isMark(entry)).toList();
  }

  public Marks marks() {
    return Marks.among(histories);
  }

  /** With these marks in place of its own. */
  public SavedRole with(Marks marks) {
    return new SavedRole(
        record, Stream.concat(marks.entries().stream(), received().stream()).toList());
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<SavedRole> parse(String text) {
    String[] parts = (text + " ").split(" ", 2);
    return RoleRecord.parse(parts[0])
        .flatMap(role -> StandbyData.parse(parts[1].strip()).map(all -> new SavedRole(role, all)));
  }

  @Override
  public String toString() {
    return (record + " " + StandbyData.format(histories)).strip();
  }
}
