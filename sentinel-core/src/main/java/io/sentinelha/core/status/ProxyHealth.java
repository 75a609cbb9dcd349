package io.sentinelha.core.status;

import java.util.Map;
import java.util.Optional;

/**
 * What a proxy reports with SENTINEL PROXY HEALTH. Each problem has its reason.
 *
 * @param waitReplicas 0 while any of its clients gets replies without waiting
 * @param user its own user on the servers
 * @param host the address from which it reaches the master; empty without a connection
 * @param clients those of all its masters
 * @param maxClients 0 if it is not reported
 */
public record ProxyHealth(
    int waitReplicas,
    String user,
    String host,
    Optional<String> unreachable,
    Optional<String> loginRefused,
    Optional<String> confirmationRefused,
    Optional<String> unconfirmed,
    long clients,
    long maxClients) {

  /** Ignores the fields of later releases; empty without a valid {@code wait-replicas}. */
  public static Optional<ProxyHealth> of(Map<String, String> fields) {
    return Optional.ofNullable(fields.get("wait-replicas"))
        .filter(number -> number.matches("\\d{1,9}"))
        .map(number ->
            new ProxyHealth(
                Integer.parseInt(number),
                fields.getOrDefault("user", "default"),
                fields.getOrDefault("host", ""),
                Optional.ofNullable(fields.get("unreachable")),
                Optional.ofNullable(fields.get("login-refused")),
                Optional.ofNullable(fields.get("confirmation-refused")),
                Optional.ofNullable(fields.get("unconfirmed")),
                count(fields, "clients"),
                count(fields, "maxclients")));
  }

  private static long count(Map<String, String> fields, String name) {
    String text = fields.getOrDefault(name, "");
    return text.matches("\\d{1,9}") ? Long.parseLong(text) : 0;
  }
}
