package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * Whether a replica could be promoted. A master that is up is assumed to crash now.
 *
 * @param exclusion why it could not; empty if it is eligible
 * @param isLagging whether it is too far behind for its priority to count
 * @param inFullSync whether it began a full sync and has not finished it
 * @param doubt why it may lack the master's data, so that a failover would first wait for the
 *     master
 * @param canBeForced whether SENTINEL FAILOVER could promote it in an outage
 */
public record Eligibility(
    Optional<String> exclusion,
    boolean isLagging,
    boolean inFullSync,
    Optional<String> doubt,
    boolean canBeForced) {

  public static final Eligibility ELIGIBLE =
      new Eligibility(Optional.empty(), false, false, Optional.empty(), true);

  /** Why a failover would not promote it at once; empty if it could. */
  public Optional<String> obstacle() {
    return exclusion.or(() -> doubt);
  }
}
