/**
 * The rules of watching: who is down, what nodes report, what peers say, and the traffic that goes
 * on all the time. Mends what contradicts the configuration.
 */
@NullMarked
package io.sentinelha.core.engine.watch;

import org.jspecify.annotations.NullMarked;
