package io.sentinelha.proxy.net;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import io.sentinelha.proxy.routing.HostPort;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/** Small operations on channels and their addresses. */
public final class Channels {

  private Channels() {}

  public static String text(@Nullable SocketAddress address) {
    return address instanceof InetSocketAddress inet && inet.getPort() != 0
        ? new HostPort(NetUtil.toAddressString(inet.getAddress()), inet.getPort()).toString()
        : "";
  }

  /** Netty's setter is an atomic exchange, even if nothing changes. */
  public static void setAutoRead(Channel channel, boolean wanted) {
    if (channel.config().isAutoRead() != wanted) {
      channel.config().setAutoRead(wanted);
    }
  }

  /** Without a free file descriptor, the channel was never created, and cannot be closed. */
  @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for it.
  public static void close(Channel channel) {
    if (channel.isRegistered()) {
      channel.close();
    }
  }
}
