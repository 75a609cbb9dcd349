/**
 * Workloads that make the JVM load and compile the server's code before it is needed. {@link
 * io.sentinelha.server.warmup.ServerWarmUp} runs while the start-up archive is recorded, and {@link
 * io.sentinelha.server.warmup.ReplicaWarmUp} while a server is a replica. Both act only as clients.
 */
@NullMarked
package io.sentinelha.server.warmup;

import org.jspecify.annotations.NullMarked;
