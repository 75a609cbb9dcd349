/**
 * A model of Redis Sentinel's behavior, for simulating mixed groups. Like the original, it acts on
 * a timer that fires 10 to 19 times a second.
 */
@NullMarked
package io.sentinelha.core.sim.redis;

import org.jspecify.annotations.NullMarked;
