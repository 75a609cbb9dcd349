/** Benchmarks of the proxy, the data server and the supervisor with TLS. */
@NullMarked
package io.sentinelha.bench.tls;

import org.jspecify.annotations.NullMarked;
