package io.sentinelha.proxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.proxy.config.ClientLimit;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.net.ChosenAddresses;
import io.sentinelha.proxy.net.Transport;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.session.BufferBudget;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.KeepAlive;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The threads, limits and identity that all masters of one proxy share. */
final class ProxyResources implements Transport, AutoCloseable {
  private static final int CONNECT_MILLIS = 2_000;

  final String id = UUID.randomUUID().toString().replace("-", "");
  final ProxyConfig config;
  final IoEventLoopGroup io;
  final EventLoop control;
  final BufferBudget budget;
  final RecvByteBufAllocator readSizes;
  final AtomicInteger clients = new AtomicInteger();
  final AtomicInteger spares = new AtomicInteger();

  /** {@code maxclients}, or less if there are too few file descriptors. */
  volatile long maxClients;

  /** For name lookups, which block. */
  final ExecutorService resolver =
      Executors.newCachedThreadPool(new DefaultThreadFactory("proxy-dns", true));

  private final ChosenAddresses addresses =
      new ChosenAddresses(InetAddress::getAllByName, CONNECT_MILLIS);
  private final IoEventLoopGroup controlGroup = EventLoops.create(1, "proxy-control");
  private final long startNanos = System.nanoTime();
  private volatile @Nullable SslContext outgoingTls;

  ProxyResources(ProxyConfig config) {
    this.config = config;
    this.io = EventLoops.create((int) config.ioThreads.value(), "proxy-io");
    this.control = controlGroup.next();
    this.budget = new BufferBudget(config.maxMemoryClients.value());
    this.readSizes = new ReadSizes(budget);
  }

  /** How many more spare connections fit into the two connections per client of maxclients. */
  long spareRoom() {
    return 2 * (maxClients - clients.get()) - spares.get();
  }

  void applyLimits() {
    maxClients = ClientLimit.of(config);
    budget.setLimit(config.maxMemoryClients.value());
  }

  @Override
  public EventLoop controlLoop() {
    return control;
  }

  @Override
  public long nowMillis() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  /** Picks up renewed certificates. It looks at files, so I/O threads must not call it. */
  void refreshOutgoingTls() {
    if (config.tlsReplication.value()) {
      outgoingTls = config.tls.clientContext();
    }
    config.masters.forEach(master -> master.source.refreshTls());
  }

  @Override
  public @Nullable SslContext outgoingTls() {
    return outgoingTls;
  }

  @Override
  public void resolve(HostPort address, EventLoop loop, Consumer<InetSocketAddress> then) {
    resolver.execute(() -> {
      InetSocketAddress resolved = addresses.of(address);
      if (!loop.isShuttingDown()) {
        loop.execute(() -> then.accept(resolved));
      }
    });
  }

  @Override
  public ChannelFuture connect(
      EventLoop loop, InetSocketAddress address, @Nullable SslContext tls, ChannelHandler handler) {
    Bootstrap bootstrap = new Bootstrap();
    keepAlive(bootstrap::option);
    return bootstrap
        .group(loop)
        .channelFactory(EventLoops.connector(io))
        .disableResolver()
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.RECVBUF_ALLOCATOR, readSizes)
        // After a failed write, the replies that have already arrived are still read.
        .option(ChannelOption.AUTO_CLOSE, false)
        .handler(tls == null ? handler : behindTls(tls, address, handler))
        .connect(address)
        .addListener(done -> {
          if (!done.isSuccess() && !done.isCancelled()) {
            addresses.failed(address);
          }
        });
  }

  void keepAlive(KeepAlive.SocketOptions socket) {
    KeepAlive.apply(io, config.tcpKeepAlive.value(), socket);
  }

  private static ChannelHandler behindTls(
      SslContext tls, InetSocketAddress address, ChannelHandler handler) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        var encryption =
            tls.newHandler(channel.alloc(), address.getHostString(), address.getPort());
        channel.pipeline().addLast(encryption, handler);
      }
    };
  }

  @Override
  public void close() {
    controlGroup.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2_000);
    io.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2_000);
    resolver.shutdownNow();
  }
}
