package io.sentinelha.resp.net;

import io.netty.channel.Channel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Formats and classifies socket addresses, as CLIENT LIST shows them. */
public final class Names {

  private Names() {}

  /** Returns {@code ip:port}, or {@code path:0} for either end of a Unix socket. */
  public static String of(@Nullable SocketAddress address, @Nullable SocketAddress local) {
    if (address instanceof InetSocketAddress inet && inet.getAddress() != null) {
      String host = inet.getAddress().getHostAddress();
      int zone = host.indexOf('%');
      String plain = zone < 0 ? host : host.substring(0, zone);
      return (plain.indexOf(':') < 0 ? plain : "[" + compress(plain) + "]") + ":" + inet.getPort();
    }
    return isUnix(local) ? local + ":0" : "?:0";
  }

  static boolean isUnix(@Nullable SocketAddress address) {
    return address instanceof DomainSocketAddress || address instanceof UnixDomainSocketAddress;
  }

  /** Whether the other end is on this machine. */
  static boolean isLocal(Channel channel) {
    if (isUnix(channel.localAddress())) {
      return true;
    }
    return channel.remoteAddress() instanceof InetSocketAddress inet
        && isLoopback(inet.getAddress());
  }

  private static boolean isLoopback(@Nullable InetAddress address) {
    return address != null && address.isLoopbackAddress();
  }

  /** The file descriptor; -1 where it cannot be known. */
  public static int descriptor(Channel channel) {
    return channel instanceof UnixChannel unix ? unix.fd().intValue() : -1;
  }

  /** Replaces the longest run of zero groups with {@code ::}, which Java does not do. */
  static String compress(String ipv6) {
    String[] groups = ipv6.split(":", -1);
    int bestStart = -1;
    int bestLength = 1; // A single zero group stays.
    for (int start = 0; start < groups.length; start++) {
      int end = start;
      while (end < groups.length && groups[end].equals("0")) {
        end++;
      }
      if (end - start > bestLength) {
        bestStart = start;
        bestLength = end - start;
      }
    }
    if (bestStart < 0) {
      return ipv6;
    }
    return join(groups, 0, bestStart) + "::" + join(groups, bestStart + bestLength, groups.length);
  }

  private static String join(String[] groups, int from, int to) {
    return String.join(":", Arrays.asList(groups).subList(from, to));
  }
}
