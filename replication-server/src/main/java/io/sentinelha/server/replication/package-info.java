/**
 * Redis-compatible replication in both roles, plus synchronous replication and the server's side of
 * the lossless failover protocol. Runs on the engine's thread, and uses transports rather than
 * sockets.
 */
@NullMarked
package io.sentinelha.server.replication;

import org.jspecify.annotations.NullMarked;
