package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The replication progress of one master process, as of its last INFO.
 *
 * @param stream its replication ID; empty if not reported
 * @param at when the INFO arrived
 * @param askedAt all writes before this time are within the offset
 * @param keys in all databases; empty if not reported
 * @param isHeld whether its writes were paused for a planned failover
 */
record Life(
    String runId,
    Optional<String> stream,
    OptionalLong offset,
    long at,
    long askedAt,
    OptionalLong keys,
    boolean isHeld) {

  static Life of(DataNode node) {
    return new Life(
        node.info().runId(),
        node.info().history().map(History::id),
        node.info().history().map(h -> OptionalLong.of(h.offset())).orElse(OptionalLong.empty()),
        node.info().receivedAt(),
        node.infoAskedAt(),
        node.info().keys(),
        WriteDrain.silences(node.primary, node)
            && !(node.primary.drain() instanceof WriteDrain.Pausing));
  }

  /** Applies a later INFO of the same process. */
  Life then(Life later) {
    boolean isDated = later.askedAt != Times.NEVER || !later.stream.equals(stream);
    return isDated
        ? later
        : new Life(
            later.runId,
            later.stream,
            later.offset,
            later.at,
            askedAt, // The earlier bound still holds.
            later.keys,
            later.isHeld);
  }

  /** Whether a node has this replication ID as its current or previous one. */
  boolean isContinuedBy(DataNode node) {
    return stream
        .filter(
            s ->
                node.info()
                    .history()
                    .filter(h -> h.id().equals(s) || h.previousId().equals(s))
                    .isPresent())
        .isPresent();
  }
}
