/** Statistics, option converters and temporary directories shared by all benchmarks. */
@NullMarked
package io.sentinelha.bench.support;

import org.jspecify.annotations.NullMarked;
