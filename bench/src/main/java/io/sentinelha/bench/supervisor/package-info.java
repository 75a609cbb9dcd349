/** Benchmarks of supervisors, beside redis-sentinel. */
@NullMarked
package io.sentinelha.bench.supervisor;

import org.jspecify.annotations.NullMarked;
