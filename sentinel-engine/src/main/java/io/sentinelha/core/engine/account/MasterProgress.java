package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The replication progress of one master process, as of its last INFO.
 *
 * @param stream its replication ID; empty if not reported
 * @param at when the INFO arrived
 * @param askedAt all writes before this time are within the offset
 * @param keys in all databases; empty if not reported
 * @param isPaused whether its writes were paused for a planned failover
 */
record MasterProgress(
    String runId,
    Optional<String> stream,
    OptionalLong offset,
    long at,
    long askedAt,
    OptionalLong keys,
    boolean isPaused) {

  static MasterProgress of(MonitoredMaster master, DataNode node) {
    return new MasterProgress(
        node.info().runId(),
        node.info().history().map(History::id),
        node.info().history().map(h -> OptionalLong.of(h.offset())).orElse(OptionalLong.empty()),
        node.info().receivedAt(),
        node.infoRequestedAt(),
        node.info().keys(),
        node.isDrained()
            && !(master.failover() instanceof Failover.Draining d
                && d.step() == Failover.Draining.Step.PAUSE));
  }

  /** Applies a later INFO of the same process. */
  MasterProgress updatedBy(MasterProgress later) {
    boolean isDated = later.askedAt != EngineTime.NEVER || !later.stream.equals(stream);
    return isDated
        ? later
        : new MasterProgress(
            later.runId,
            later.stream,
            later.offset,
            later.at,
            askedAt, // The earlier bound still holds.
            later.keys,
            later.isPaused);
  }

  /** Whether a node has this replication ID as its current or previous one. */
  boolean isContinuedBy(DataNode node) {
    return node.info().history().stream()
        .flatMap(history -> Stream.of(history.id(), history.previousId()))
        .anyMatch(id -> stream.equals(Optional.of(id)));
  }
}
