package io.sentinelha.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketProtocolFamily;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.config.LongSetting;
import io.sentinelha.resp.net.BindAddress;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.TcpListeners;
import io.sentinelha.resp.server.ListenException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running proxy. */
@SuppressWarnings("FutureReturnValueIgnored") // Timers end with their event loop.
public final class ProxyServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ProxyServer.class);
  private static final long TICK_MILLIS = 25;
  private static final long TLS_TICK_MILLIS = 100;
  private static final long TLS_REFRESH_SECONDS = 10;
  private static final long STALLED_MILLIS = 5_000;
  private static final int BACKLOG = 4096;
  private static final byte[] TOO_MANY_CLIENTS =
      "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);

  private final ProxyConfig config;
  private final ProxyResources resources;
  private final List<MasterService> services = new ArrayList<>();
  private final List<Channel> listeners = new ArrayList<>();
  private final CountDownLatch drained = new CountDownLatch(1);
  private volatile List<ProxyStatus> status = List.of();
  private volatile long tickedAt;
  private volatile boolean stopping;

  private ProxyServer(ProxyConfig config) {
    this.config = config;
    this.resources = new ProxyResources(config);
  }

  /** Listens on all ports. The proxy starts even if no supervisor is reachable yet. */
  public static ProxyServer start(ProxyConfig config) throws ListenException, ProxyConfigException {
    ProxyServer proxy = new ProxyServer(config);
    try {
      proxy.open();
      return proxy;
    } catch (ListenException e) {
      proxy.resources.close();
      throw e;
    } catch (IllegalArgumentException e) {
      proxy.resources.close();
      throw new ProxyConfigException(String.valueOf(e.getMessage()));
    }
  }

  private void open() throws ListenException {
    config.tls.start(config.listensWithTls());
    resources.refreshOutgoingTls();
    List<BindAddress> addresses = config.bindAddresses();
    for (MasterSection master : config.masters) {
      MasterService service = new MasterService(resources, master);
      services.add(service);
      service.groups.values().forEach(SessionGroup::start);
      for (BindAddress address : addresses) {
        listen(service, address, master.port, false, false);
        listen(service, address, master.tlsPort, false, true);
        listen(service, address, master.replicaPort, true, false);
        listen(service, address, master.tlsReplicaPort, true, true);
      }
    }
    status = services.stream().map(MasterService::status).toList();
    var control = resources.control;
    control.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    control.scheduleWithFixedDelay(
        config.tls::reloadIfChanged, TLS_TICK_MILLIS, TLS_TICK_MILLIS, TimeUnit.MILLISECONDS);
    control.scheduleWithFixedDelay(
        resources::refreshOutgoingTls, TLS_REFRESH_SECONDS, TLS_REFRESH_SECONDS, TimeUnit.SECONDS);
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
      ChannelFuture attempt =
          new ServerBootstrap()
              .group(resources.io)
              .channelFactory(EventLoops.listener(resources.io, family))
              .option(ChannelOption.SO_BACKLOG, BACKLOG)
              .option(ChannelOption.SO_REUSEADDR, true)
              .childOption(ChannelOption.TCP_NODELAY, true)
              .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
              .childOption(ChannelOption.RECVBUF_ALLOCATOR, resources.readSizes)
              .childHandler(
                  new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                      accept(service, client, toReplicas, tls);
                    }
                  })
              .bind(host, (int) port.value())
              .awaitUninterruptibly();
      if (attempt.isSuccess()) {
        listeners.add(attempt.channel());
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
    if (resources.clients.incrementAndGet() > config.maxClients.value()) {
      service.count(Incident.REJECTED);
      // As in Redis, a rejected TLS client costs no handshake.
      client
          .writeAndFlush(tls ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(TOO_MANY_CLIENTS))
          .addListener(ChannelFutureListener.CLOSE);
      return;
    }
    resources.keepAlive(client.config()::setOption);
    if (tls) {
      client.pipeline().addLast(config.tls.context().newHandler(client.alloc()));
    }
    SessionGroup group = Objects.requireNonNull(service.groups.get(client.eventLoop()));
    client.pipeline().addLast(new ProxiedClient(group, client, toReplicas));
  }

  private void tick() {
    services.forEach(MasterService::tick);
    status = services.stream().map(MasterService::status).toList();
    tickedAt = resources.nowMillis();
    if (stopping && resources.clients.get() == 0) {
      drained.countDown();
    }
  }

  /** One entry for each master, at most a few milliseconds old. */
  public List<ProxyStatus> status() {
    return status;
  }

  /** The bytes in use of {@code maxmemory-clients}. */
  public long bufferedBytes() {
    return resources.budget.used();
  }

  /** Whether the control thread is running. */
  public boolean isAlive() {
    return resources.nowMillis() - tickedAt < STALLED_MILLIS;
  }

  /**
   * Whether the proxy should get new clients. It stays ready during a failover: another proxy could
   * do no better, and this one holds the requests.
   */
  public boolean isReady() {
    return !stopping && status.stream().allMatch(master -> master.address().isPresent());
  }

  /** Stops accepting, and gives clients {@code shutdown-timeout} to get their replies. */
  @Override
  public void close() {
    if (stopping) {
      return;
    }
    listeners.forEach(listener -> listener.close().awaitUninterruptibly());
    stopping = true;
    services.forEach(s -> s.groups.forEach((loop, group) -> loop.execute(group::stop)));
    try {
      if (!drained.await(config.shutdownTimeout.value(), TimeUnit.SECONDS)) {
        log.warn("Closing {} clients after shutdown-timeout", resources.clients.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    resources.control.submit(() -> services.forEach(MasterService::close)).awaitUninterruptibly();
    resources.close();
  }
}
