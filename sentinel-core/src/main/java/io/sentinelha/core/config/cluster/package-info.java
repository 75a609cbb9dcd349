/**
 * Parses and validates {@code node.name}, the {@code cluster.*} directives and their environment
 * variables into {@link io.sentinelha.core.cluster.ClusterSettings}. Files and line numbers are
 * handled by the parent package.
 */
@NullMarked
package io.sentinelha.core.config.cluster;

import org.jspecify.annotations.NullMarked;
