/**
 * The warm-up workload that runs against a data server while the JVM records its start-up archive.
 * {@link io.sentinelha.server.warmup.ServerWarmUp} is the entry point; the server does not depend
 * on this package.
 */
@NullMarked
package io.sentinelha.server.warmup;

import org.jspecify.annotations.NullMarked;
