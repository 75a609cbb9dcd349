package io.sentinelha.core.engine;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a node listens.
 *
 * @param host a literal IPv4 or IPv6 address in its canonical spelling, so that equal addresses are
 *     equal texts; or a host name, by which the node stays known when its address changes
 * @param port from 0 to 65535; 0 means "nowhere": such a node is known but never contacted
 */
public record Endpoint(String host, int port) {

  /** Nobody can be reached here. */
  public static final Endpoint NOWHERE = new Endpoint("", 0);

  private static final Pattern TEXT = Pattern.compile("\\[?([^\\[\\]]+)]?:(\\d{1,5})");

  public Endpoint {
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("port must be in 0..65535: got " + port);
    }
  }

  /** Reads what {@link #toString} writes; empty for anything else. */
  public static Optional<Endpoint> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches() && Integer.parseInt(parts.group(2)) <= 65535
        ? Optional.of(new Endpoint(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** Whether a connection can be tried at all. */
  public boolean isReachable() {
    return port != 0;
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

  /** {@code ip:port}, or {@code [ip]:port} for IPv6: the name that a replica goes by. */
  @Override
  public String toString() {
    return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
  }
}
