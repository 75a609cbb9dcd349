package io.sentinelha.core.engine;

import java.util.Locale;
import java.util.Optional;

/**
 * The {@code write-safety} levels, which protect acknowledged writes. From {@link #NONE} on, each
 * includes the previous one.
 */
public enum WriteSafety {
  /**
   * No level was chosen. As {@link #NONE}, but a master refuses writes while its supervisor is
   * partitioned with it.
   */
  UNSET,
  /** Only explicitly configured min-replicas settings are enforced. */
  NONE,
  /** A master that loses contact with its replicas soon refuses writes. */
  GUARDED,
  /**
   * A write is acknowledged once replicas have it, and a replica that may lack one is not promoted.
   * On Redis and Valkey, which cannot delay replies, this covers the writes that WAIT confirmed.
   */
  LOSSLESS,
  /** Reads on the master are never stale and never show an unconfirmed write. */
  LINEARIZABLE;

  /** The name in files and commands; empty for {@link #UNSET}. */
  public String wireName() {
    return this == UNSET ? "" : name().toLowerCase(Locale.ROOT);
  }

  /** Finds a level by name, ignoring case. */
  public static Optional<WriteSafety> of(String name) {
    for (WriteSafety level : values()) {
      if (level.wireName().equalsIgnoreCase(name)) {
        return Optional.of(level);
      }
    }
    return Optional.empty();
  }
}
