package io.sentinelha.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.link.LinkSession;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.IncomingTls;
import io.sentinelha.resp.net.TcpListeners;
import io.sentinelha.resp.net.UnixListener;
import io.sentinelha.resp.server.ListenException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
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

  private enum Purpose {
    MASTER,
    REPLICAS,
    LINK
  }

  private final ProxyResources resources;
  private final ProxyConfig config;

  /** What closes each port and socket of a master. */
  private final Map<MasterService, List<Runnable>> closers = new HashMap<>();

  private final AtomicInteger linkConnections = new AtomicInteger();
  private boolean closed;

  Listeners(ProxyResources resources) {
    this.resources = resources;
    this.config = resources.config;
  }

  synchronized void open(MasterService service) throws ListenException {
    if (closed) {
      return;
    }
    MasterSection master = service.section;
    listen(service, master.port, Purpose.MASTER, false);
    listen(service, master.tlsPort, Purpose.MASTER, true);
    listen(service, master.replicaPort, Purpose.REPLICAS, false);
    listen(service, master.tlsReplicaPort, Purpose.REPLICAS, true);
    listen(service, master.source.port, Purpose.LINK, false);
    listen(service, master.source.tlsPort, Purpose.LINK, true);
    if (!master.unixSocket.value().isEmpty()) {
      Path file = Path.of(master.unixSocket.value()).toAbsolutePath();
      // If the proxy replaced a live socket, its owner would delete the new one when it exits.
      UnixListener.requireUnused(file);
      int mode = Integer.parseInt(master.unixMode.value(), 8);
      UnixListener socket =
          UnixListener.open(
              resources.io, bootstrap(service, Purpose.MASTER, false), file, mode, "");
      closersOf(service).add(() -> socket.close(CLOSE_MILLIS));
      log.info("unixsocket of {}: {}", master.name, file);
    }
    service.offer.isListening = true;
  }

  private ServerBootstrap bootstrap(MasterService service, Purpose purpose, boolean tls) {
    return new ServerBootstrap()
        .group(resources.io)
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.RECVBUF_ALLOCATOR, resources.readSizes)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel client) {
                accept(service, client, purpose, tls);
              }
            });
  }

  private void listen(MasterService service, LongSetting port, Purpose purpose, boolean tls)
      throws ListenException {
    if (port.value() == 0) {
      return;
    }
    ServerBootstrap bootstrap =
        bootstrap(service, purpose, tls)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true);
    if (config.reusePort.value()) {
      bootstrap.option(
          EventLoops.usesEpoll(resources.io)
              ? UnixChannelOption.SO_REUSEPORT
              : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT),
          true);
    }
    for (Channel open : TcpListeners.open(resources.io, bootstrap, bind(tls), (int) port.value())) {
      closersOf(service).add(() -> open.close().awaitUninterruptibly());
      log.info(
          "{} of {}: {}", port.name(), service.section.name, Channels.text(open.localAddress()));
    }
  }

  /** The IPv6 wildcard alone also serves IPv4 clients. */
  private List<String> bind(boolean tls) {
    String bind = config.bindOf(tls);
    return bind.matches("-?(::\\*|[0:]*:[0:]*)") ? List.of(bind, "-*") : List.of(bind.split(" +"));
  }

  private void accept(MasterService service, Channel client, Purpose purpose, boolean tls) {
    // Clients must not crowd out the link, and a shutdown does not wait for it.
    AtomicInteger count = purpose == Purpose.LINK ? linkConnections : resources.clients;
    client.closeFuture().addListener(closed -> count.decrementAndGet());
    if (count.incrementAndGet() > resources.maxClients) {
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
    client
        .pipeline()
        .addLast(
            purpose == Purpose.LINK
                ? new LinkSession(service.link.orElseThrow(), client)
                : new ProxiedClient(group, client, purpose == Purpose.REPLICAS));
  }

  private List<Runnable> closersOf(MasterService service) {
    return closers.computeIfAbsent(service, _ -> new ArrayList<>());
  }

  synchronized void close(MasterService service) {
    service.offer.isListening = false;
    closersOf(service).forEach(Runnable::run);
    closers.remove(service);
  }

  synchronized void close() {
    closed = true;
    List.copyOf(closers.keySet()).forEach(this::close);
  }
}
