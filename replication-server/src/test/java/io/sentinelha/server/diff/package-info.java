/**
 * Differential tests: generated commands go to Redis and to this server, and the replies and final
 * data must match byte for byte. {@code make diff} runs a long session.
 *
 * <p>{@link io.sentinelha.server.diff.Grammar} describes the generator's templates, and {@link
 * io.sentinelha.server.diff.ToleratedDifferences} the tolerated differences.
 */
@NullMarked
package io.sentinelha.server.diff;

import org.jspecify.annotations.NullMarked;
