/**
 * Black-box benchmarks against redis-sentinel and redis-server: real processes on loopback, driven
 * through sockets. Results are medians and ratios of one run. They must not use the supervisor's
 * classes.
 */
@NullMarked
package io.sentinelha.bench;

import org.jspecify.annotations.NullMarked;
