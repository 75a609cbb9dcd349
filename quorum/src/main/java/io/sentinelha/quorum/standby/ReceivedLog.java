package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.history.ReplicationPosition;
import io.sentinelha.quorum.view.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Follows the INFO replies of a standby's head. Only the histories are saved; without the times,
 * the link discards nothing.
 *
 * @param histories see {@link StandbyData}
 * @param recent the offsets of the last minute in which the head received anything
 * @param seenAt when the head was last known to have no more than the latest offset
 * @param behindAt when it was last known to have less
 */
public record ReceivedLog(
    List<Position> histories, List<Sample> recent, OptionalLong seenAt, OptionalLong behindAt) {

  /**
   * How many of the source's last writes a failover there can lose: a master that is cut off takes
   * writes for down-after-milliseconds, 30 s by default, and during the election.
   */
  public static final long FAILOVER_LOSS_MILLIS = 60_000;

  public static final ReceivedLog EMPTY = restored(List.of());

  private static final int MAX_HISTORIES = 16;

  /** The bytes above this offset arrived after this time. */
  public record Sample(long at, long offset) {}

  public ReceivedLog {
    histories = List.copyOf(histories);
    recent = List.copyOf(recent);
  }

  public static ReceivedLog restored(List<Position> histories) {
    return new ReceivedLog(histories, List.of(), OptionalLong.empty(), OptionalLong.empty());
  }

  /**
   * Adds an INFO of the head.
   *
   * @param isLinked whether its link is up. Otherwise a new ID is not from the source
   * @param requestedAt when the INFO was requested, since the reply may be late
   */
  public ReceivedLog with(ReplicationPosition head, boolean isLinked, long requestedAt) {
    if (!histories.isEmpty() && latest().history().equals(head.id())) {
      if (head.offset() > latest().offset()) {
        return advanced(histories.subList(0, histories.size() - 1), recent, head, requestedAt);
      }
      return new ReceivedLog(histories, recent, OptionalLong.of(requestedAt), behindAt);
    }
    if (!isLinked) {
      return this;
    }
    int parent = head.origin().map(fork -> ids().indexOf(fork.parent())).orElse(-1);
    if (parent < 0) {
      return EMPTY.advanced(List.of(), List.of(), head, requestedAt); // After a full sync.
    }
    List<Position> earlier =
        new ArrayList<>(histories.subList(Math.max(0, parent + 2 - MAX_HISTORIES), parent));
    earlier.add(new Position(histories.get(parent).history(), head.inherited()));
    List<Sample> shared = recent.stream().filter(s -> s.offset <= head.inherited()).toList();
    return advanced(earlier, shared, head, requestedAt);
  }

  private ReceivedLog advanced(
      List<Position> earlier, List<Sample> samples, ReplicationPosition head, long at) {
    List<Position> all = new ArrayList<>(earlier);
    all.add(new Position(head.id(), head.offset()));
    List<Sample> kept = new ArrayList<>(samples);
    kept.removeIf(sample -> sample.at < at - FAILOVER_LOSS_MILLIS);
    kept.add(new Sample(at, head.offset()));
    return new ReceivedLog(all, kept, OptionalLong.of(at), seenAt);
  }

  private Position latest() {
    return histories.getLast();
  }

  /** Whether the other has the same replication IDs, so that it need not be saved. */
  public boolean hasIdsOf(ReceivedLog other) {
    return ids().equals(other.ids());
  }

  private List<String> ids() {
    return histories.stream().map(Position::history).toList();
  }

  public StandbyData at(long now) {
    return recent.isEmpty()
        ? new StandbyData(histories, 0, OptionalLong.empty())
        : new StandbyData(
            histories, recent.get(0).offset, behindAt.stream().map(at -> now - at).findAny());
  }
}
