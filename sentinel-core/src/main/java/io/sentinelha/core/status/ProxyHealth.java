package io.sentinelha.core.status;

import java.util.Map;
import java.util.Optional;

/**
 * What a proxy reports with SENTINEL PROXY HEALTH. Each problem has its reason.
 *
 * @param waitReplicas 0 while any of its clients gets replies without waiting
 * @param user its own user on the servers
 * @param host the address from which it reaches the master; empty without a connection
 */
public record ProxyHealth(
    int waitReplicas,
    String user,
    String host,
    Optional<String> unreachable,
    Optional<String> loginRefused,
    Optional<String> confirmationRefused,
    Optional<String> unconfirmed) {

  /** Ignores the fields of later releases; empty without a valid {@code wait-replicas}. */
  public static Optional<ProxyHealth> of(Map<String, String> fields) {
    return Optional.ofNullable(fields.get("wait-replicas"))
        .filter(number -> number.matches("\\d{1,9}"))
        .map(
            number ->
                new ProxyHealth(
                    Integer.parseInt(number),
                    fields.getOrDefault("user", "default"),
                    fields.getOrDefault("host", ""),
                    Optional.ofNullable(fields.get("unreachable")),
                    Optional.ofNullable(fields.get("login-refused")),
                    Optional.ofNullable(fields.get("confirmation-refused")),
                    Optional.ofNullable(fields.get("unconfirmed"))));
  }
}
