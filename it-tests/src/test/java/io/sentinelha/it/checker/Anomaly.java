package io.sentinelha.it.checker;

import java.util.Locale;

/** An operation that a single linearizable server could not have produced. */
record Anomaly(Type type, String description) {

  enum Type {
    /** An acknowledged append is missing from the final list. */
    LOST,
    /** A value occurs more than once in a list. */
    DUPLICATED,
    /** The final order contradicts an append's reply, or the real-time order of two appends. */
    REORDERED,
    /** The final list has a value that was refused or never sent. */
    PHANTOM,
    /** A read misses a value that was acknowledged, or read, before the read began. */
    STALE,
    /** A read returned a state that was never committed. */
    DIRTY;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
