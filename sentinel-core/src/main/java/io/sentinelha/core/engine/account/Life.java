package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.History;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.WriteDrain;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How far a primary had come by its last report in one life of its process.
 *
 * @param stream names its stream of writes; empty when it does not say
 * @param offset how far the stream had come
 * @param at when that was heard
 * @param askedAt a moment from before which everything is within the offset
 * @param keys in all databases; empty when it does not say
 * @param isHeld whether it took no writes any more, for a planned failover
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

  /** The same life, heard again. */
  Life then(Life later) {
    boolean isDated = later.askedAt != Times.NEVER || !later.stream.equals(stream);
    return isDated
        ? later
        : new Life(
            later.runId,
            later.stream,
            later.offset,
            later.at,
            askedAt, // What was there then is there now.
            later.keys,
            later.isHeld);
  }

  /** Whether a node holds this stream, or one that continues it. */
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
