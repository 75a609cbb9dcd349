package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * Whether a replica could be promoted. A master that is up is assumed to crash now.
 *
 * @param exclusion why it could not; empty if it is eligible
 * @param isLagging whether it is too far behind for its priority to count
 * @param inFullSync whether it began a full sync and has not finished it
 */
public record Eligibility(Optional<String> exclusion, boolean isLagging, boolean inFullSync) {

  public static final Eligibility ELIGIBLE = new Eligibility(Optional.empty(), false, false);
}
