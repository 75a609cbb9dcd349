/**
 * The bundled data server: an in-memory Redis-compatible server that can replicate to and from
 * Redis. {@link io.sentinelha.server.DataServer} is the entry point.
 *
 * <p>Depends on {@code resp}, Netty and SLF4J; must not depend on the supervisor.
 */
@NullMarked
package io.sentinelha.server;

import org.jspecify.annotations.NullMarked;
