package io.sentinelha.core.engine;

import java.util.Locale;
import java.util.Optional;

/** How much is done so that no acknowledged write is lost. Each level includes the one before. */
public enum WriteSafety {
  /** What the operator set by hand, and no more. */
  NONE,
  /** A primary that no replica hears of soon refuses writes. */
  GUARDED,
  /**
   * Writes are acknowledged when replicas have them, and nobody is promoted who may lack one. Where
   * the servers cannot hold replies back, it bounds what can be lost.
   */
  LOSSLESS,
  /** Reads on the master are never stale and never show an unconfirmed write. */
  LINEARIZABLE;

  /** The name in files and commands. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The level of this name, in whatever case. */
  public static Optional<WriteSafety> of(String name) {
    for (WriteSafety level : values()) {
      if (level.wireName().equalsIgnoreCase(name)) {
        return Optional.of(level);
      }
    }
    return Optional.empty();
  }
}
