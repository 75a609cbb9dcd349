package io.sentinelha.core.config.cluster;

import java.util.Optional;

/**
 * Something that no single line shows to be wrong.
 *
 * @param directive whose line is to be looked at; it may be the one that is missing
 * @param rule the rest of a sentence about it
 * @param value what stands there; empty when it says nothing or must not be shown
 */
public record Finding(Weight weight, String directive, String rule, Optional<String> value) {

  /** What follows from it. */
  public enum Weight {
    /** No supervisor starts so. */
    ERROR,
    /** The same, unless the machine that the file is meant for has what is missing on this one. */
    ERROR_HERE,
    /** It is hardly meant. */
    WARNING
  }

  /** Whether a supervisor starts all the same. */
  public boolean isWarning(boolean elsewhere) {
    return weight == Weight.WARNING || (elsewhere && weight == Weight.ERROR_HERE);
  }
}
