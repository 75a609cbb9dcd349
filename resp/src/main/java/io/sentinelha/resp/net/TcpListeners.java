package io.sentinelha.resp.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.sentinelha.resp.server.ListenException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Binds a server's TCP listening sockets. If a required address fails, all are closed again. */
public final class TcpListeners {

  private static final Logger log = LoggerFactory.getLogger(TcpListeners.class);

  /** Linux' IPPROTO_IPV6 and IPV6_V6ONLY: {@code *} and {@code ::*} can share a port then. */
  private static final IntegerUnixChannelOption V6_ONLY =
      new IntegerUnixChannelOption("IPV6_V6ONLY", 41, 26);

  private final IoEventLoopGroup group;
  private final ServerBootstrap bootstrap;
  private final List<Channel> open = new ArrayList<>();
  private int port;

  private TcpListeners(IoEventLoopGroup group, ServerBootstrap bootstrap, int port) {
    this.group = group;
    this.bootstrap = bootstrap;
    this.port = port;
  }

  /**
   * Opens the sockets.
   *
   * @param bind the entries of the {@code bind} directive
   * @param port 0 for an ephemeral port, the same on all addresses
   * @return at least one
   */
  public static List<Channel> open(
      IoEventLoopGroup group, ServerBootstrap bootstrap, List<String> bind, int port)
      throws ListenException {
    TcpListeners listeners = new TcpListeners(group, bootstrap, port);
    try {
      for (BindAddress address : BindAddress.parse(bind)) {
        listeners.add(address);
      }
      if (listeners.open.isEmpty()) {
        throw new ListenException(String.join(" ", bind), port, "no address is available", null);
      }
      return listeners.open;
    } catch (ListenException e) {
      listeners.open.forEach(channel -> channel.close().awaitUninterruptibly());
      throw e;
    }
  }

  private void add(BindAddress address) throws ListenException {
    Throwable failure = bind(address);
    if (failure == null) {
      return;
    }
    // Without epoll, an IPv6 wildcard always covers IPv4, and so collides with this server's own.
    boolean mayBeOwn =
        !EventLoops.usesEpoll(group)
            && open.stream()
                .anyMatch(own ->
                    ((InetSocketAddress) own.localAddress()).getAddress().isAnyLocalAddress());
    if (!address.isOptional() || (isInUse(failure) && !mayBeOwn)) {
      throw new ListenException(address.host(), port, reason(failure), failure);
    }
    log.atInfo()
        .addKeyValue("address", address.host())
        .addKeyValue("reason", reason(failure))
        .log("not listening on optional address");
  }

  /** Binds the address and returns the failure, or null on success. */
  private @Nullable Throwable bind(BindAddress address) {
    InetAddress ip;
    try {
      ip = Addresses.local(address.host());
    } catch (UnknownHostException e) {
      return e;
    }
    boolean ipv6 = ip instanceof Inet6Address;
    ServerBootstrap socket =
        bootstrap
            .clone()
            .channelFactory(
                EventLoops.listener(
                    group, ipv6 ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET));
    if (ipv6 && EventLoops.usesEpoll(group)) {
      socket.option(V6_ONLY, 1);
    }
    ChannelFuture attempt = socket.bind(new InetSocketAddress(ip, port)).awaitUninterruptibly();
    if (attempt.isSuccess()) {
      open.add(attempt.channel());
      port = ((InetSocketAddress) attempt.channel().localAddress()).getPort();
    }
    return attempt.cause();
  }

  private static boolean isInUse(Throwable failure) {
    return reason(failure).contains("in use");
  }

  /** The operating system's error message. */
  public static String reason(Throwable failure) {
    if (failure instanceof UnknownHostException) {
      return "unknown host";
    }
    if (failure instanceof NoRouteToHostException) {
      return "No route to host"; // Netty's native transport gives it no message.
    }
    // Netty's native transport writes "bind(..) failed with error(-98): Address already in use".
    String message = String.valueOf(failure.getMessage());
    return message.substring(message.lastIndexOf("): ") < 0 ? 0 : message.lastIndexOf("): ") + 3);
  }
}
