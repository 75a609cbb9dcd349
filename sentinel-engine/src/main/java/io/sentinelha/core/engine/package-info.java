/**
 * A supervisor's decisions, as a state machine: events go in, effects come out. The engine does no
 * I/O, reads no clock, starts no thread and logs nothing; the caller passes in the time and the
 * random generator. The same events therefore give the same effects in production, simulation and
 * replay.
 *
 * <p>This package holds the value types: events, effects, the durable state and the view. The logic
 * is in the subpackages, which depend on each other in one direction:
 *
 * <pre>
 * machine → watch → failover → model → context → values
 * machine → async, stock, bundled → failover
 * machine → account → model
 * </pre>
 *
 * <p>One thread owns an engine. Package {@code runtime} feeds it and carries out its effects in
 * order. Times are milliseconds of a monotonic clock, so only their differences have meaning.
 *
 * <p>Depends only on the JDK and {@code io.sentinelha.quorum}.
 */
@NullMarked
package io.sentinelha.core.engine;

import org.jspecify.annotations.NullMarked;
