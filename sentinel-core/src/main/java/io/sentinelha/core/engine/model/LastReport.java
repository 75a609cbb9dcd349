package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.History;
import java.util.List;
import java.util.Optional;

/**
 * What a primary said last.
 *
 * @param at when it was asked
 * @param attached its replicas then
 */
public record LastReport(History history, long at, List<Endpoint> attached) {

  /** Empty if it has not told its history. */
  public static Optional<LastReport> of(DataNode node) {
    return node.history.map(history -> new LastReport(history, node.infoMadeSince, node.attached));
  }
}
