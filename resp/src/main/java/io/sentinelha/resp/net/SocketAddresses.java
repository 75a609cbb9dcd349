package io.sentinelha.resp.net;

import io.netty.channel.Channel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import org.jspecify.annotations.Nullable;

/** Formats and classifies socket addresses, as CLIENT LIST shows them. */
public final class SocketAddresses {

  private SocketAddresses() {}

  /** Returns {@code ip:port}, or {@code path:0} for either end of a Unix socket. */
  public static String of(@Nullable SocketAddress address, @Nullable SocketAddress local) {
    if (address instanceof InetSocketAddress inet && inet.getAddress() != null) {
      return NetUtil.toSocketAddressString(
          NetUtil.toAddressString(inet.getAddress()), inet.getPort());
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
        && inet.getAddress() != null
        && inet.getAddress().isLoopbackAddress();
  }

  /** The file descriptor; -1 where it cannot be known. */
  public static int descriptor(Channel channel) {
    return channel instanceof UnixChannel unix ? unix.fd().intValue() : -1;
  }
}
