package io.sentinelha.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.net.BindAddress;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.IncomingTls;
import io.sentinelha.resp.net.TcpListeners;
import io.sentinelha.resp.net.UnixListener;
import io.sentinelha.resp.server.ListenException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The proxy's ports and Unix sockets, which admit clients. */
@SuppressWarnings("FutureReturnValueIgnored") // A rejected client needs no further attention.
final class Listeners {
  private static final Logger log = LoggerFactory.getLogger(Listeners.class);
  private static final int BACKLOG = 4096;
  private static final long CLOSE_MILLIS = 2_000;
  private static final byte[] TOO_MANY_CLIENTS =
      "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);

  private final ProxyResources resources;
  private final ProxyConfig config;
  private final List<Channel> ports = new ArrayList<>();
  private final List<UnixListener> sockets = new ArrayList<>();

  Listeners(ProxyResources resources) {
    this.resources = resources;
    this.config = resources.config;
  }

  void open(MasterService service) throws ListenException {
    MasterSection master = service.section;
    for (BindAddress address : config.bindAddresses()) {
      listen(service, address, master.port, false, false);
      listen(service, address, master.tlsPort, false, true);
      listen(service, address, master.replicaPort, true, false);
      listen(service, address, master.tlsReplicaPort, true, true);
    }
    if (!master.unixSocket.value().isEmpty()) {
      Path file = Path.of(master.unixSocket.value()).toAbsolutePath();
      // If the proxy replaced a live socket, its owner would delete the new one when it exits.
      if (UnixListener.isListening(file)) {
        throw new ListenException(file, "another process listens on it: stop that one first", null);
      }
      int mode = Integer.parseInt(master.unixMode.value(), 8);
      sockets.add(
          UnixListener.open(resources.io, bootstrap(service, false, false), file, mode, ""));
      log.info("unixsocket of {}: {}", master.name, file);
    }
  }

  private ServerBootstrap bootstrap(MasterService service, boolean toReplicas, boolean tls) {
    return new ServerBootstrap()
        .group(resources.io)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, resources.readSizes)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel client) {
                accept(service, client, toReplicas, tls);
              }
            });
  }

  private void listen(
      MasterService service, BindAddress address, LongSetting port, boolean toReplicas, boolean tls)
      throws ListenException {
    if (port.value() == 0) {
      return;
    }
    Throwable failure;
    try {
      InetAddress host = address.resolve();
      SocketProtocolFamily family =
          host instanceof Inet6Address ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET;
      ServerBootstrap bootstrap =
          bootstrap(service, toReplicas, tls)
              .channelFactory(EventLoops.listener(resources.io, family))
              .option(ChannelOption.SO_REUSEADDR, true)
              .childOption(ChannelOption.TCP_NODELAY, true);
      if (config.reusePort.value()) {
        bootstrap.option(
            EventLoops.usesEpoll(resources.io)
                ? UnixChannelOption.SO_REUSEPORT
                : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT),
            true);
      }
      ChannelFuture attempt = bootstrap.bind(host, (int) port.value()).awaitUninterruptibly();
      if (attempt.isSuccess()) {
        ports.add(attempt.channel());
        log.info(
            "{} of {}: {}",
            port.name(),
            service.section.name,
            new HostPort(host.getHostAddress(), (int) port.value()));
        return;
      }
      failure = attempt.cause();
    } catch (UnknownHostException | UnsupportedOperationException e) {
      failure = e;
    }
    if (!address.isOptional()) {
      throw new ListenException(
          address.host(), (int) port.value(), TcpListeners.reason(failure), failure);
    }
  }

  private void accept(MasterService service, Channel client, boolean toReplicas, boolean tls) {
    client.closeFuture().addListener(closed -> resources.clients.decrementAndGet());
    if (resources.clients.incrementAndGet() > resources.maxClients) {
      service.count(Incident.REJECTED);
      // As in Redis, a rejected TLS client costs no handshake.
      client
          .writeAndFlush(tls ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(TOO_MANY_CLIENTS))
          .addListener(ChannelFutureListener.CLOSE);
      return;
    }
    if (client.localAddress() instanceof InetSocketAddress) {
      resources.keepAlive(client.config()::setOption);
    }
    if (tls) {
      client.pipeline().addLast(IncomingTls.handler(config.tls.context(), client));
    }
    SessionGroup group = Objects.requireNonNull(service.groups.get(client.eventLoop()));
    client.pipeline().addLast(new ProxiedClient(group, client, toReplicas));
  }

  void close() {
    ports.forEach(port -> port.close().awaitUninterruptibly());
    sockets.forEach(socket -> socket.close(CLOSE_MILLIS));
  }
}
