package io.sentinelha.resp.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.sentinelha.resp.server.ListenException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The TCP ports and the Unix socket at which a {@link NetServer} accepts clients. */
public final class ClientListeners {

  private final IoEventLoopGroup group;
  private final NetworkSettings settings;
  private final Function<Channel, ClientConnection> connections;
  private final List<Channel> plain = new ArrayList<>();
  private final List<Channel> encrypted = new ArrayList<>();
  private @Nullable UnixListener unix;
  private boolean isAccepting;

  ClientListeners(
      IoEventLoopGroup group,
      NetworkSettings settings,
      Function<Channel, ClientConnection> connections) {
    this.group = group;
    this.settings = settings;
    this.connections = connections;
  }

  void open() throws ListenException {
    if (settings.port.value() != 0) {
      open((int) settings.port.value());
    }
    if (settings.tls.port.value() != 0) {
      encrypted.addAll(open((int) settings.tls.port.value(), true));
    }
    // Last, because this replaces the socket of a running server, which a port in use reveals.
    if (!settings.unixSocket.value().isEmpty()) {
      Path file = unixSocket();
      int mode = Integer.parseInt(settings.unixMode.value(), 8);
      unix = UnixListener.open(group, bootstrap(false), file, mode, settings.unixGroup.value());
    }
  }

  /** As {@link #open()}. Without a port, only the Unix socket can reveal a running server. */
  void openExclusively() throws ListenException {
    boolean hasPort = settings.port.value() != 0 || settings.tls.port.value() != 0;
    if (!hasPort && !settings.unixSocket.value().isEmpty()) {
      UnixListener.requireUnused(unixSocket());
    }
    open();
  }

  private Path unixSocket() {
    return Path.of(settings.unixSocket.value()).toAbsolutePath();
  }

  void accept() {
    isAccepting = true;
    plain.forEach(channel -> channel.config().setAutoRead(true));
    encrypted.forEach(channel -> channel.config().setAutoRead(true));
    if (unix != null) {
      unix.channel().config().setAutoRead(true);
    }
  }

  /** Listens on the given port instead of the configured one; 0 picks an ephemeral port. */
  public void open(int port) throws ListenException {
    plain.addAll(open(port, false));
  }

  private List<Channel> open(int port, boolean tls) throws ListenException {
    if (settings.bind.value().isBlank()) {
      if (settings.unixSocket.value().isEmpty()) {
        throw new ListenException(
            "nothing", port, "bind is empty, and there is no unixsocket", null);
      }
      return List.of();
    }
    List<String> bind = List.of(settings.bind.value().trim().split(" +"));
    ServerBootstrap bootstrap =
        bootstrap(tls)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true);
    return TcpListeners.open(group, bootstrap, bind, port);
  }

  private ServerBootstrap bootstrap(boolean tls) {
    return new ServerBootstrap()
        .group(group)
        .option(ChannelOption.AUTO_READ, isAccepting)
        .option(ChannelOption.SO_BACKLOG, (int) settings.backlog.value())
        .option(ChannelOption.RECVBUF_ALLOCATOR, new AcceptBatch())
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(
            ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(settings.maxUnreadBytes() / 16, settings.maxUnreadBytes() / 4))
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                if (!SocketAddresses.isUnix(channel.localAddress())) {
                  KeepAlive.apply(group, settings.keepAlive.value(), channel.config()::setOption);
                }
                if (tls) {
                  channel.pipeline().addLast(IncomingTls.handler(settings.tls.context(), channel));
                }
                channel.pipeline().addLast(connections.apply(channel));
              }
            });
  }

  /** The plain TCP port, or 0 if there is none. */
  int port() {
    return plain.isEmpty() ? 0 : ((InetSocketAddress) plain.get(0).localAddress()).getPort();
  }

  /** The listening addresses, formatted for display. */
  public List<String> addresses() {
    List<String> all = new ArrayList<>();
    plain.forEach(channel -> all.add(SocketAddresses.of(channel.localAddress(), null)));
    encrypted.forEach(
        channel -> all.add(SocketAddresses.of(channel.localAddress(), null) + " (TLS)"));
    if (!settings.unixSocket.value().isEmpty()) {
      all.add(settings.unixSocket.value());
    }
    return all;
  }

  /** Closes the TCP listeners. On the event loop, this takes effect at once. */
  @SuppressWarnings("FutureReturnValueIgnored") // Only close() waits for completion.
  public void closePorts() {
    plain.forEach(Channel::close);
    encrypted.forEach(Channel::close);
  }

  /** Closes all listeners, and removes the Unix socket. Must not be called on the event loop. */
  public void close() {
    plain.forEach(channel -> channel.close().awaitUninterruptibly());
    encrypted.forEach(channel -> channel.close().awaitUninterruptibly());
    if (unix != null) {
      unix.close(1000);
    }
  }
}
