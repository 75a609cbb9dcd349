/**
 * The {@code node.name} and {@code cluster.*} directives, and the environment variables that stand
 * for them: how each value is read, what they say together, and the {@link
 * io.sentinelha.core.cluster.ClusterSettings} that they come to.
 *
 * <p>Knows nothing of files and lines: package {@code config} finds the directives and names the
 * places of mistakes.
 */
@NullMarked
package io.sentinelha.core.config.cluster;

import org.jspecify.annotations.NullMarked;
