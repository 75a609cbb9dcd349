/**
 * Lossless failover on bundled servers: the supervisor's side of the view changes that {@code
 * io.sentinelha.quorum.view} decides.
 */
@NullMarked
package io.sentinelha.core.engine.bundled;

import org.jspecify.annotations.NullMarked;
