package io.sentinelha.core.engine;

import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The host and port of a node or a supervisor.
 *
 * @param host a host name, or an IP address in canonical form so that equal addresses compare equal
 * @param port 0 to 65535; a node with port 0 is known but never contacted
 */
public record Endpoint(String host, int port) {

  /** Istio and Kuma use the second of each family. Others can be those of local servers. */
  private static final Set<String> SIDECAR_HOSTS = Set.of("127.0.0.1", "127.0.0.6", "::1", "::6");

  /** A placeholder that is never contacted. */
  public static final Endpoint NOWHERE = new Endpoint("", 0);

  public Endpoint {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("port must be in 0..65535: got " + port);
    }
  }

  /** Parses the output of {@link #toString}; empty for anything else. */
  public static Optional<Endpoint> parse(String text) {
    int colon = text.lastIndexOf(':');
    int port = colon < 1 ? -1 : parsePort(text.substring(colon + 1));
    if (port < 0) {
      return Optional.empty();
    }
    int start = text.charAt(0) == '[' ? 1 : 0;
    String host = text.substring(start, text.charAt(colon - 1) == ']' ? colon - 1 : colon);
    return host.isEmpty() || host.contains("[") || host.contains("]")
        ? Optional.empty()
        : Optional.of(new Endpoint(host, port));
  }

  /** Returns -1 if the text is no port. */
  private static int parsePort(String digits) {
    int port = 0;
    for (int i = 0; i < digits.length(); i++) {
      char digit = digits.charAt(i);
      if (digit < '0' || digit > '9' || i == 5) {
        return -1;
      }
      port = 10 * port + digit - '0';
    }
    return digits.isEmpty() || port > 65535 ? -1 : port;
  }

  /** Whether there is a port to connect to. */
  public boolean isReachable() {
    return port != 0;
  }

  /**
   * Whether a master lists a replica at this address only because a sidecar forwards its
   * connection. On loopback at the master's own port, every machine would reach its own server.
   *
   * @param master with its name resolved
   */
  public boolean isSidecarOf(Endpoint master) {
    return port == master.port
        && SIDECAR_HOSTS.contains(host)
        && !IpLiteral.isLoopback(master.host);
  }

  /** Host names keep their spelling, but compare as in DNS. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Endpoint that
        && port == that.port
        && (host.equals(that.host)
            || HostName.comparable(host).equals(HostName.comparable(that.host)));
  }

  @Override
  public int hashCode() {
    return 31 * HostName.comparable(host).hashCode() + port;
  }

  /** {@code host:port}, or {@code [ip]:port} for IPv6. It also serves as a replica's name. */
  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }

  /** The form in event payloads. */
  public String hostAndPort() {
    return host + " " + port;
  }
}
