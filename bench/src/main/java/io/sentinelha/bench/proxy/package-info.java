/** Benchmarks of the proxy. */
@NullMarked
package io.sentinelha.bench.proxy;

import org.jspecify.annotations.NullMarked;
