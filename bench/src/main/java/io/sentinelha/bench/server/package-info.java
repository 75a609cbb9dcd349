/** Benchmarks of the bundled server, beside redis-server. */
@NullMarked
package io.sentinelha.bench.server;

import org.jspecify.annotations.NullMarked;
