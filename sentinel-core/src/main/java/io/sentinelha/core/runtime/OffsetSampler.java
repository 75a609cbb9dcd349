package io.sentinelha.core.runtime;

import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.model.OffsetLog;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the masters' recent offsets, which tell how far a replica is behind. Thread-safe. */
final class OffsetSampler {

  /** Three periods of INFO. */
  private static final long KEPT_MILLIS = 30_000;

  private final Map<String, OffsetLog> logs = new ConcurrentHashMap<>();

  void sampleAll(SupervisorView view) {
    logs.keySet().retainAll(view.primaries().keySet());
    sample(view.primaries().values());
  }

  /** Adds the last INFO of these masters, and returns the logs of all by name. */
  Map<String, OffsetLog> sample(Collection<PrimaryView> masters) {
    for (PrimaryView master : masters) {
      NodeView node = master.node();
      node.info()
          .history()
          .ifPresent(own ->
              logs.compute(
                  master.name(),
                  (name, log) ->
                      (log == null ? OffsetLog.EMPTY : log)
                          .with(own, node.info().receivedAt(), KEPT_MILLIS)));
    }
    return Collections.unmodifiableMap(logs);
  }
}
