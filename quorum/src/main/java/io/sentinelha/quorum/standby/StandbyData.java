package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.view.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * What a standby has received from its source, as one supervisor has seen it.
 *
 * @param histories the source's replication IDs, the oldest first, each with the last offset that
 *     the standby has of it. Offsets run on from one to the next
 * @param floor a failover at the source can have lost only what lies above this offset
 * @param ageMillis the standby received its last bytes at most this long ago; empty if unknown
 */
public record StandbyData(List<Position> histories, long floor, OptionalLong ageMillis) {

  public static final StandbyData UNKNOWN = new StandbyData(List.of(), 0, OptionalLong.empty());

  public StandbyData {
    histories = List.copyOf(histories);
  }

  public Optional<Position> latest() {
    return histories.isEmpty() ? Optional.empty() : Optional.of(histories.getLast());
  }

  public StandbyData agedBy(long millis) {
    return new StandbyData(histories, floor, ageMillis.stream().map(a -> a + millis).findAny());
  }

  /** Positions as {@code ID:OFFSET,...}. */
  public static String format(List<Position> histories) {
    return histories.stream()
        .map(position -> position.history() + ":" + position.offset())
        .collect(Collectors.joining(","));
  }

  /** The inverse of {@link #format}; empty if the text is malformed. */
  public static Optional<List<Position>> parse(String text) {
    List<Position> histories = new ArrayList<>();
    for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      if (!part.matches("\\w+:\\d{1,18}")) {
        return Optional.empty();
      }
      String[] fields = part.split(":", -1);
      histories.add(new Position(fields[0], Long.parseLong(fields[1])));
    }
    return Optional.of(histories);
  }
}
