package io.sentinelha.resp.net;

import java.util.List;

/**
 * One entry of the {@code bind} directive: an address, a host name, {@code *} for all IPv4
 * addresses or {@code ::*} for all IPv6 addresses.
 *
 * @param host what to listen on; {@code 0.0.0.0} or {@code ::} for all
 * @param isOptional whether it has the prefix {@code -}, and so is skipped if it is unavailable
 */
public record BindAddress(String host, boolean isOptional) {

  public static List<BindAddress> parse(List<String> entries) {
    return entries.stream().map(BindAddress::of).toList();
  }

  private static BindAddress of(String entry) {
    boolean optional = entry.startsWith("-");
    String host = optional ? entry.substring(1) : entry;
    return switch (host) {
      case "" -> throw new IllegalArgumentException("bind: not an address: '" + entry + "'");
      case "*" -> new BindAddress("0.0.0.0", optional);
      case "::*" -> new BindAddress("::", optional);
      default -> new BindAddress(host, optional);
    };
  }
}
