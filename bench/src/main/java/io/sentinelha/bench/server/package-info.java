/** Benchmarks of the bundled server against redis-server. */
@NullMarked
package io.sentinelha.bench.server;

import org.jspecify.annotations.NullMarked;
