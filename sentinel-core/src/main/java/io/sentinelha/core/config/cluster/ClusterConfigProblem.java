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
    boolean isWarning, String directive, String rule, Optional<String> value) {}
