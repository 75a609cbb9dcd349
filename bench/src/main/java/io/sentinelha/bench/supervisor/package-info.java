/** Benchmarks of the supervisor against redis-sentinel. */
@NullMarked
package io.sentinelha.bench.supervisor;

import org.jspecify.annotations.NullMarked;
