package io.sentinelha.resp.net;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * One entry of the {@code bind} directive: an address, a host name, {@code *} for all IPv4
 * addresses or {@code ::*} for all IPv6 addresses.
 *
 * @param host what to listen on; {@code 0.0.0.0} or {@code ::} for all
 * @param isOptional whether it has the prefix {@code -}, and so is skipped if it is unavailable
 */
public record BindAddress(String host, boolean isOptional) {

  private static final String ALL_IPV4 = "0.0.0.0";
  private static final String ALL_IPV6 = "::";

  public static List<BindAddress> parse(List<String> entries) {
    List<BindAddress> all = new ArrayList<>();
    for (String entry : entries) {
      boolean optional = entry.startsWith("-");
      String host = optional ? entry.substring(1) : entry;
      if (host.isEmpty()) {
        throw new IllegalArgumentException("bind: not an address: '" + entry + "'");
      }
      all.add(
          switch (host) {
            case "*" -> new BindAddress(ALL_IPV4, optional);
            case "::*" -> new BindAddress(ALL_IPV6, optional);
            default -> new BindAddress(host, optional);
          });
    }
    return List.copyOf(all);
  }

  public InetAddress resolve() throws UnknownHostException {
    return InetAddress.getByName(host);
  }
}
