package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Marks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Where the history of a stock master began. Only that master reports it, and without it the
 * servers of two successive masters cannot always be ranked.
 *
 * @param epoch of the configuration in which the server was the master
 * @param start its replication IDs, and the offset that it inherited
 * @param earlier the replication IDs of earlier masters, the latest first
 * @param wasFollowed whether it has had a replica, which shows that its failover was committed
 * @param isComplete whether {@code earlier} has the IDs of all servers at its election, so that any
 *     other ID is a later one
 */
public record MasterLineage(
    long epoch, History start, List<String> earlier, boolean wasFollowed, boolean isComplete) {

  private static final int MAX_EARLIER = 8;
  private static final String EPOCH = "stock_epoch";
  private static final String FOLLOWED = "stock_followed";
  private static final String COMPLETE = "stock_complete";
  private static final String ID = "stock_id_";
  private static final String PREVIOUS = "stock_previous_";
  private static final String EARLIER = "stock_earlier_";

  public MasterLineage {
    earlier = earlier.stream().limit(MAX_EARLIER).toList();
  }

  /** The lineage of a master with this history; empty if its IDs could not be saved. */
  public static Optional<MasterLineage> of(
      long epoch, History history, boolean isFollowed, Optional<MasterLineage> before) {
    long inherited = Math.max(0, history.forkedAt() - 1);
    if (!Marks.isValid(ID + history.id() + history.previousId(), Math.max(epoch, inherited))) {
      return Optional.empty();
    }
    List<String> earlier =
        before.stream()
            .flatMap(last -> Stream.concat(Stream.of(last.start.id()), last.earlier.stream()))
            .filter(id -> !id.equals(history.id()))
            .toList();
    History start = start(history.id(), history.previousId(), inherited);
    Optional<MasterLineage> same = before.filter(last -> last.start.equals(start));
    boolean wasFollowed = isFollowed || same.filter(MasterLineage::wasFollowed).isPresent();
    return Optional.of(
        new MasterLineage(
            epoch,
            start,
            earlier,
            wasFollowed,
            same.filter(MasterLineage::isComplete).isPresent()));
  }

  /** Adds the replication IDs that all other servers have before the master gets a replica. */
  public MasterLineage completedBy(List<String> ids) {
    if (ids.size() > MAX_EARLIER || !ids.stream().allMatch(id -> Marks.isValid(EARLIER + id, 0))) {
      return this;
    }
    List<String> all = Stream.concat(ids.stream(), earlier.stream()).distinct().toList();
    return new MasterLineage(epoch, start, all, wasFollowed, true);
  }

  private static History start(String id, String previousId, long inherited) {
    return new History(id, previousId, inherited, inherited > 0 ? inherited + 1 : -1);
  }

  /** A master without a backlog takes another ID when its first replica attaches. */
  public boolean isAfter(MasterLineage other) {
    if (epoch == other.epoch && start.equals(other.start)) {
      return !other.wasFollowed && (wasFollowed || (isComplete && !other.isComplete));
    }
    return epoch == other.epoch
        ? earlier.contains(other.start.id()) && !other.earlier.contains(start.id())
        : epoch > other.epoch;
  }

  /** The master's data when its history began. */
  public NodeData data() {
    return new NodeData(Optional.of(start), OptionalLong.empty(), KeyStats.UNKNOWN, false);
  }

  /** The form in the state file and between supervisors. */
  public Marks addTo(Marks marks) {
    Marks all =
        marks
            .with(EPOCH, epoch)
            .with(ID + start.id(), start.offset())
            .with(PREVIOUS + start.previousId(), 0);
    for (String id : earlier) {
      all = all.with(EARLIER + id, 0);
    }
    all = isComplete ? all.with(COMPLETE, 1) : all;
    return wasFollowed ? all.with(FOLLOWED, 1) : all;
  }

  /** Reads what {@link #addTo} has added; empty if that is missing. */
  public static Optional<MasterLineage> in(Marks marks) {
    String previous = marks.namesAfter(PREVIOUS).findFirst().orElse("");
    return marks
        .namesAfter(ID)
        .findFirst()
        .map(id -> start(id, previous, marks.get(ID + id).orElseThrow()))
        .map(
            start ->
                new MasterLineage(
                    marks.get(EPOCH).orElse(0),
                    start,
                    marks.namesAfter(EARLIER).toList(),
                    marks.get(FOLLOWED).isPresent(),
                    marks.get(COMPLETE).isPresent()));
  }
}
