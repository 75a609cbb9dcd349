package io.sentinelha.resp.server;

import java.util.Optional;

/**
 * The server properties that HELLO reports.
 *
 * @param version the Redis version that the server is compatible with
 * @param mode {@code standalone} or {@code sentinel}
 * @param role {@code master} or {@code replica}; empty if it has none
 */
public record ServerIdentity(String version, String mode, Optional<String> role) {}
