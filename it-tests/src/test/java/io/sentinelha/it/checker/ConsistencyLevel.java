package io.sentinelha.it.checker;

import java.util.Locale;

/** The {@code write-safety} level that a group is configured with and checked against. */
enum ConsistencyLevel {
  /** Bundled servers still have {@code sync-replicas 1}. */
  NONE,
  LOSSLESS,
  LINEARIZABLE;

  boolean forbids(Anomaly.Type type) {
    return this == LINEARIZABLE || (type != Anomaly.Type.STALE && type != Anomaly.Type.DIRTY);
  }

  String configValue() {
    return name().toLowerCase(Locale.ROOT);
  }
}
