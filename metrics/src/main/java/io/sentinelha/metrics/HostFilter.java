package io.sentinelha.metrics;

import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Keeps web pages from reading a loopback endpoint by DNS rebinding. Such a page has made its own
 * host name resolve to the loopback address, so its requests carry that name.
 *
 * @param isOn false where clients legitimately use names that the endpoint cannot know
 * @param ownName the host that the endpoint was told to listen on
 */
record HostFilter(boolean isOn, String ownName) {

  static final EndpointResponse REFUSAL =
      EndpointResponse.text(
          403,
          "this endpoint listens on loopback, and refuses other host names: use localhost or an IP"
              + " address in the URL, or in the Host header of a reverse proxy\n");

  /** Hosts that no DNS server decides about. */
  private static final Pattern LOCAL =
      Pattern.compile("([a-z0-9-]+\\.)?localhost\\.?|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");

  /** With TLS, a browser already rejects the certificate of another host. */
  static HostFilter of(HttpEndpoint.Address address, InetSocketAddress listening) {
    boolean isLoopback = !listening.isUnresolved() && listening.getAddress().isLoopbackAddress();
    return new HostFilter(isLoopback && address.tls().isEmpty(), address.host());
  }

  /** Health checks may send no Host header, which a browser always does. */
  boolean allows(String hostHeader) {
    String host = hostHeader.toLowerCase(Locale.ROOT).replaceFirst(":\\d*$", "");
    return !isOn
        || host.isEmpty()
        || host.equalsIgnoreCase(ownName)
        || LOCAL.matcher(host).matches();
  }
}
