package io.sentinelha.core.engine;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * How a node's copy of the data relates to the group's. The supervisors save it, because after a
 * restart INFO no longer shows it: a server that loads an append-only file has no position.
 */
public enum CopyState {
  /** The supervisor has no record of the node. */
  UNKNOWN,
  /** It was in sync when the master was last seen, so it lacks at most the last writes. */
  CURRENT,
  /** It may be far behind, but has nothing that the group lacks, apart from last writes. */
  COVERED,
  /** It may have writes that the master lacks, so it is not erased. */
  SPARED,
  /** An operator has named another copy to keep. */
  GIVEN_UP;

  /** The name in the state file and between supervisors. */
  public String wireName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<CopyState> named(String name) {
    return Arrays.stream(values()).filter(state -> state.wireName().equals(name)).findFirst();
  }
}
