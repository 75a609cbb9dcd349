package io.sentinelha.core.config.cluster;

import java.util.Optional;

/**
 * An error or warning from validating the cluster directives as a whole.
 *
 * @param directive the directive concerned, which may be missing from the file
 * @param rule the message, worded to follow the directive's name
 * @param value the offending value; empty if irrelevant or secret
 */
public record ClusterConfigProblem(
    ClusterProblemSeverity severity, String directive, String rule, Optional<String> value) {

  /** The severity of a finding. */
  public enum ClusterProblemSeverity {
    /** Prevents the start. */
    ERROR,
    /** Prevents the start, but is only a warning when checking a file for another host. */
    ERROR_ON_THIS_HOST,
    WARNING
  }

  public boolean isWarning(boolean forOtherHost) {
    return severity == ClusterProblemSeverity.WARNING
        || (forOtherHost && severity == ClusterProblemSeverity.ERROR_ON_THIS_HOST);
  }
}
