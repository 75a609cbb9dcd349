package io.sentinelha.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.proxy.session.SessionEffects;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link ProxySession} to its client's channel and its server's channel, which share one
 * event loop. A side that cannot be written to stops the reading of the other.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in channelInactive.
final class ProxiedClient extends ChannelInboundHandlerAdapter implements SessionEffects {
  private static final Logger log = LoggerFactory.getLogger(ProxiedClient.class);

  /** Spaces the attempts when a server closes each new connection. */
  private static final long RECONNECT_MILLIS = 20;

  /** How long a closing connection waits for the client to read its last replies. */
  private static final long LINGER_MILLIS = 1_000;

  /** A slow client's outstanding replies must leave the master before it is demoted. */
  private static final int DRAIN_BYTES = 8 << 20;

  /**
   * Back pressure cannot stop the proxy's own errors: a crash yields one for each request at once.
   */
  private static final int MAX_OUTPUT_BYTES = 2 * DRAIN_BYTES;

  private final SessionGroup group;
  private final Channel client;
  private final boolean replicaPort;
  private final ProxySession session;
  private @Nullable ServerSide server;
  private boolean wantsServer;
  private long connectAt;
  private boolean ticking;
  private boolean flushPending;
  private boolean clientUnflushed;
  private boolean serverUnflushed;
  private boolean drainReserved;
  private boolean closing;

  ProxiedClient(SessionGroup group, Channel client, boolean replicaPort) {
    this.group = group;
    this.client = client;
    this.replicaPort = replicaPort;
    MasterService service = group.service;
    this.session = new ProxySession(this, service.limits, service.scripts, service.cursors);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    group.service.clients.incrementAndGet();
    group.add(this);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    session.close();
    reserveForDrain(false);
    group.service.clients.decrementAndGet();
    group.remove(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    session.onClientData((ByteBuf) message);
    settle();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      session.onClientInputEnded();
      settle();
      closeIfBothSidesEnded();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    flushLater(); // This can be called from within a write, and so from within the session.
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    logFailure("client", cause);
    client.close();
  }

  private void logFailure(String side, Throwable cause) {
    if (cause instanceof IOException || cause.getCause() instanceof IOException) {
      log.debug(
          "The {} connection of {} failed: {}", side, client.remoteAddress(), cause.toString());
    } else {
      log.error("The {} connection of {} failed", side, client.remoteAddress(), cause);
    }
  }

  /** Brings the session in line with the current route of its port. */
  void follow() {
    SessionRoute route = group.route(replicaPort);
    if (route.held()) {
      session.hold();
    }
    ServerSide side = server;
    if (side != null) {
      SessionRoute.Use use = route.backends().get(side.backend);
      boolean lacksBarrier = side.barrier != null && side.barrier.isClosed() && !route.held();
      if (!side.connected && (use != SessionRoute.Use.OPEN || lacksBarrier)) {
        disconnect();
        wantsServer = true;
      } else if (use == null || lacksBarrier) {
        session.onServerLost();
      } else if (use == SessionRoute.Use.LEAVE || side.toMaster != route.toMaster()) {
        session.leave();
      }
    }
    if (!route.held()) {
      session.release();
    }
    connectAt = 0;
    settle();
  }

  boolean isQuiet() {
    return !group.route(replicaPort).held() || session.isQuiet();
  }

  void tick() {
    session.onTick();
    settle();
  }

  void stop() {
    session.stop();
    settle();
  }

  /** Runs after each event of the session. */
  private void settle() {
    if (wantsServer && nowMillis() >= connectAt) {
      openServer();
    }
    if (ticking != (wantsServer || session.needsTick())) {
      ticking = !ticking;
      group.setTicking(this, ticking);
    }
    boolean reading = client.isWritable();
    setAutoRead(client, closing || session.wantsClientData(reading));
    reserveForDrain(!reading && (drainReserved || group.route(replicaPort).held()));
    if (server != null && server.channel != null) {
      boolean hasRoom = reading || (drainReserved && client.bytesBeforeWritable() < DRAIN_BYTES);
      setAutoRead(server.channel, hasRoom && session.wantsServerData());
    }
    if (group.isAwaitingQuiet() && isQuiet()) {
      group.onQuiet(this);
    }
  }

  /** Netty's setter is an atomic exchange, even if nothing changes. */
  private static void setAutoRead(Channel channel, boolean wanted) {
    if (channel.config().isAutoRead() != wanted) {
      channel.config().setAutoRead(wanted);
    }
  }

  private void reserveForDrain(boolean wanted) {
    if (wanted && !drainReserved) {
      drainReserved = group.resources.budget.reserve(DRAIN_BYTES);
    } else if (!wanted && drainReserved) {
      group.resources.budget.release(DRAIN_BYTES);
      drainReserved = false;
    }
  }

  private void openServer() {
    Backend backend = group.pick(replicaPort);
    if (backend == null) {
      return;
    }
    boolean toMaster = group.route(replicaPort).toMaster();
    ReplicationBarrier barrier = toMaster ? group.barrier(backend) : null;
    if (barrier == null || barrier.isOpen()) {
      wantsServer = false;
      connectAt = nowMillis() + RECONNECT_MILLIS;
      server = new ServerSide(backend, toMaster, barrier);
      server.open();
    }
  }

  private void flushLater() {
    if (!flushPending) {
      flushPending = true;
      group.flushLater(this);
    }
  }

  /** Writes to the sockets, and returns the number of requests answered since the last call. */
  long flush() {
    flushPending = false;
    if (clientUnflushed) {
      clientUnflushed = false;
      client.flush();
    }
    if (server != null) {
      server.flush();
    }
    settle();
    return session.takeAnsweredCount();
  }

  @Override
  public long nowMillis() {
    return group.resources.nowMillis();
  }

  @Override
  public void toClient(ByteBuf data) {
    if (client.bytesBeforeWritable() > MAX_OUTPUT_BYTES) { // Also true once it is closed.
      data.release();
      if (client.isActive()) {
        count(Incident.REJECTED);
        client.pipeline().firstContext().close(); // TLS would flush first.
      }
      return;
    }
    client.write(data, client.voidPromise());
    clientUnflushed = true;
    flushLater();
  }

  @Override
  public void toServer(ByteBuf data) {
    if (server == null || server.channel == null) {
      data.release();
      throw new IllegalStateException("the session sends without a server connection");
    }
    server.channel.write(data, server.channel.voidPromise());
    serverUnflushed = true;
    flushLater();
  }

  @Override
  public void connect() {
    wantsServer = true;
  }

  @Override
  public void disconnect() {
    ServerSide side = server;
    server = null;
    wantsServer = false;
    if (side != null && side.channel != null) {
      if (closing) {
        side.channel.flush();
      }
      side.channel.close();
    }
  }

  /** Closing a socket with unread input would reset it, and the client could lose its replies. */
  @Override
  public void closeClient() {
    closing = true;
    if (client.isActive()) {
      group.loop.execute(
          () -> client.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> endOutput()));
    }
  }

  private void endOutput() {
    if (client.isActive()) {
      ((DuplexChannel) client).shutdownOutput().addListener(done -> closeIfBothSidesEnded());
      var linger = group.loop.schedule(() -> client.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
      client.closeFuture().addListener(closed -> linger.cancel(false));
    }
  }

  private void closeIfBothSidesEnded() {
    if (((DuplexChannel) client).isShutdown()) {
      client.close();
    }
  }

  @Override
  public void unblock(long serverClientId) {
    ServerSide side = server;
    if (side != null) {
      group.toControl(
          () ->
              group.service.unblock(
                  side.backend,
                  serverClientId,
                  accepted ->
                      group.loop.execute(
                          () -> side.deliver(() -> session.onUnblockAnswered(accepted)))));
    }
  }

  @Override
  public void confirmWrites() {
    ServerSide side = server;
    if (side != null && side.barrier != null) {
      side.barrier.confirm(confirmed -> side.deliver(() -> session.onConfirmed(confirmed)));
      flushLater();
    }
  }

  @Override
  public void count(Incident incident) {
    group.service.count(incident);
  }

  /** One server connection. Its events are ignored once the session has given it up. */
  private final class ServerSide extends ChannelInboundHandlerAdapter {
    final Backend backend;
    final boolean toMaster;
    final @Nullable ReplicationBarrier barrier;
    @Nullable Channel channel;
    boolean connected;
    private boolean writable = true;

    ServerSide(Backend backend, boolean toMaster, @Nullable ReplicationBarrier barrier) {
      this.backend = backend;
      this.toMaster = toMaster;
      this.barrier = barrier;
    }

    void open() {
      ChannelFuture attempt = group.resources.connect(group.loop, backend.socket(), this);
      channel = attempt.channel();
      attempt.addListener(done -> group.loop.execute(() -> deliver(this::onAttemptEnded)));
    }

    private void onAttemptEnded() {
      if (channel == null || !channel.isActive()) {
        onClosed();
      } else if (!connected) {
        connected = true;
        session.onConnected(backend.toString(), barrier != null);
      }
    }

    private void onClosed() {
      if (connected) {
        session.onServerLost();
      } else {
        disconnect();
        wantsServer = true;
      }
    }

    void deliver(Runnable event) {
      if (server == this) {
        event.run();
        settle();
      }
    }

    void flush() {
      if (channel != null && serverUnflushed) {
        serverUnflushed = false;
        channel.flush();
      }
      if (channel != null && connected && server == this && writable != channel.isWritable()) {
        writable = !writable;
        session.onServerWritable(writable);
      }
      if (barrier != null) {
        barrier.flush();
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      if (server == this && !connected) {
        onAttemptEnded();
      }
      if (server == this) {
        session.onServerData((ByteBuf) message);
        settle();
      } else {
        ((ByteBuf) message).release();
      }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
      flushLater();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      deliver(this::onClosed);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      logFailure("server", cause);
      group.loop.execute(() -> ctx.close());
    }
  }
}
