package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.routing.SessionRoute.Use;
import io.sentinelha.proxy.session.BufferBudget;
import io.sentinelha.proxy.session.LinkLoss;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.proxy.session.ScanCursors;
import io.sentinelha.proxy.session.ServerInfo;
import io.sentinelha.proxy.session.ServerInfo.Trait;
import io.sentinelha.proxy.session.SessionEffects;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  /** How long the proxy keeps the last replies of an ended session. */
  private static final long LAST_REPLIES_MILLIS = 60_000;

  /** How long a closing connection waits for the client to read what its socket holds. */
  private static final long LINGER_MILLIS = 1_000;

  /** A slow client's outstanding replies must leave the master before it is demoted. */
  private static final int DRAIN_BYTES = 8 << 20;

  /**
   * Back pressure cannot stop the proxy's own errors: a crash yields one for each request at once.
   */
  private static final int MAX_OUTPUT_BYTES = 2 * DRAIN_BYTES;

  /** A client with less output is not to blame when memory is exhausted. */
  private static final int SMALL_OUTPUT_BYTES = 256 << 10;

  /** A client that reads nothing for so long must not keep a switchover from happening. */
  private static final long STUCK_MILLIS = 1_000;

  private static final long UNTIMED = Long.MIN_VALUE;

  /** What the session has asked for, on the server's side. */
  private sealed interface Upstream permits None, Wanted, ServerSide {}

  private enum None implements Upstream {
    FOR_NOW,
    /** The session has ended, and the client gets its last replies. */
    FOR_GOOD
  }

  private enum Wanted implements Upstream {
    SERVER
  }

  private enum Stage {
    CONNECTING,
    OPEN,
    /** The probe is asking the server why it has closed the connection. */
    CLOSED
  }

  private final SessionGroup group;
  private final Channel client;
  private final boolean replicaPort;
  private final BufferBudget budget;
  private final ProxySession session;
  private Upstream upstream = None.FOR_NOW;

  /** The server that has issued the cursor of the next request. */
  private @Nullable Backend sought;

  private long connectAt;

  /** What has been written to the client but has not reached its socket. */
  private long outputBytes;

  /** Since when the server is not read because the client takes no replies. */
  private long stuckSince = UNTIMED;

  private long timedSince = UNTIMED;
  private int idleSeconds;
  private boolean clientWritable = true;
  private boolean wantsTurn;
  private boolean ticking;
  private boolean flushPending;
  private boolean clientUnflushed;

  ProxiedClient(SessionGroup group, Channel client, boolean replicaPort) {
    this.group = group;
    this.client = client;
    this.replicaPort = replicaPort;
    this.budget = group.resources.budget;
    MasterService service = group.service;
    this.session = new ProxySession(this, service.limits, service.scripts, () -> service.commands);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    group.service.clients.incrementAndGet();
    group.add(this);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    session.close();
    setOutputBytes(0);
    group.service.clients.decrementAndGet();
    group.remove(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    idleSeconds = 0;
    if (wantsTurn) {
      group.turns.renew(this, nowMillis());
    }
    if (timedSince == UNTIMED && session.expectsNothing() && group.samplesLatency()) {
      timedSince = System.nanoTime();
    }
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
    stuckSince = UNTIMED;
    if (route.held()) {
      session.hold();
    }
    if (upstream instanceof ServerSide side) {
      side.follow(route);
    }
    if (!route.held()) {
      session.release();
    }
    connectAt = 0;
    settle();
  }

  boolean isQuiet() {
    return !group.route(replicaPort).held() || session.isQuiet() || isStuck();
  }

  private boolean isStuck() {
    return stuckSince != UNTIMED && nowMillis() - stuckSince >= STUCK_MILLIS;
  }

  void tick() {
    session.onTick();
    measureOutput();
    if (hasRoomForReplies(budget.isScarce())) {
      stuckSince = UNTIMED;
    } else if (stuckSince == UNTIMED) {
      stuckSince = nowMillis();
    }
    settle();
  }

  void stop(long seconds) {
    String host = group.resources.config.movingHost.value();
    session.stop(
        seconds,
        !host.isEmpty() && client.localAddress() instanceof InetSocketAddress local
            ? Optional.of(host + ":" + local.getPort())
            : Optional.empty());
    settle();
  }

  ClientEntry entry() {
    String address = ClientEntry.text(client.remoteAddress());
    return upstream instanceof ServerSide side && side.stage == Stage.OPEN && side.channel != null
        ? new ClientEntry(
            address, Optional.of(side.backend), ClientEntry.text(side.channel.localAddress()))
        : new ClientEntry(address, Optional.empty(), "");
  }

  boolean isFreeToLeave(Backend server) {
    return replicaPort
        && upstream instanceof ServerSide side
        && side.backend.equals(server)
        && session.isFreeToMove();
  }

  void leave() {
    session.leave();
    settle();
  }

  /** As in Redis, the timeout spares subscribers and blocked clients. */
  void countIdleSecond(long timeout) {
    idleSeconds = session.expectsNothing() && !wantsTurn ? idleSeconds + 1 : 0;
    if (idleSeconds > timeout) {
      client.close();
    }
  }

  /** Runs after each event of the session. */
  private void settle() {
    if (clientWritable != client.isWritable()) {
      clientWritable = !clientWritable;
      session.onClientWritable(clientWritable);
    }
    if (upstream == Wanted.SERVER) {
      openServer();
    }
    if (timedSince != UNTIMED && session.waitsByDesign()) {
      timedSince = UNTIMED;
    }
    boolean scarce = budget.isScarce();
    boolean throttled = scarce && session.unsentBytes() > 0;
    boolean mustRead = throttled && canFreeMemory();
    boolean hasTurn = takeTurn(mustRead) && mustRead;
    setAutoRead(
        client, upstream == None.FOR_GOOD || (throttled ? hasTurn : session.wantsClientData()));
    if (upstream instanceof ServerSide side && side.channel != null) {
      setAutoRead(side.channel, hasRoomForReplies(scarce) && session.wantsServerData());
    }
    boolean needsTick =
        upstream == Wanted.SERVER
            || session.needsTick()
            || throttled
            || wantsTurn
            || (outputBytes > 0 && !clientUnflushed);
    if (ticking != needsTick) {
      ticking = needsTick;
      group.setTicking(this, ticking);
    }
    if (group.isAwaitingQuiet() && isQuiet()) {
      group.onQuiet(this);
    }
  }

  /** Whether reading on would let the buffered requests leave the proxy. */
  private boolean canFreeMemory() {
    SessionRoute route = group.route(replicaPort);
    boolean isServed =
        group.hasServer(replicaPort)
            || (upstream instanceof ServerSide side && side.stage == Stage.OPEN);
    return (route.overdue() || (isServed && !route.held())) && session.needsClientData();
  }

  private boolean takeTurn(boolean wanted) {
    if (wantsTurn
        && group.turns.isTurnOf(this)
        && budget.isNearlyExhausted()
        && session.awaitsReply()) {
      // If the server is paused, further turns would only fill the rest of the memory.
      group.turns.renew(this, nowMillis());
      return false;
    }
    if (wantsTurn && !wanted) {
      group.turns.withdraw(this, nowMillis());
    }
    wantsTurn = wanted;
    return wanted && group.turns.request(this, nowMillis());
  }

  private boolean hasRoomForReplies(boolean scarce) {
    if (scarce) {
      return outputBytes == 0;
    }
    return clientWritable || (group.route(replicaPort).held() && outputBytes < DRAIN_BYTES);
  }

  private void measureOutput() {
    ChannelOutboundBuffer output = client.unsafe().outboundBuffer();
    setOutputBytes(output == null || !client.isActive() ? 0 : output.totalPendingWriteBytes());
  }

  private void setOutputBytes(long bytes) {
    budget.charge(bytes - outputBytes);
    outputBytes = bytes;
  }

  /** Netty's setter is an atomic exchange, even if nothing changes. */
  private static void setAutoRead(Channel channel, boolean wanted) {
    if (channel.config().isAutoRead() != wanted) {
      channel.config().setAutoRead(wanted);
    }
  }

  private void openServer() {
    SessionRoute route = group.route(replicaPort);
    // A subscriber must be in place before the leader releases the publishers.
    List<Backend> early = session.isSubscribed() ? route.with(Use.SUBSCRIBERS_ONLY) : List.of();
    if (early.isEmpty() && !group.hasServer(replicaPort)) {
      session.onNoServer();
      if (route.overdue()) {
        session.failWaitingRequests();
      }
      return;
    }
    if (nowMillis() < connectAt) {
      return;
    }
    Backend backend =
        !early.isEmpty()
            ? early.get(0)
            : sought != null ? sought : requireNonNull(group.pick(replicaPort));
    boolean scanOnly = early.isEmpty() && route.backends().get(backend) != Use.OPEN;
    ReplicationBarrier barrier = route.toMaster() && !scanOnly ? group.barrier(backend) : null;
    if (barrier == null || barrier.isOpen()) {
      sought = null;
      connectAt = nowMillis() + RECONNECT_MILLIS;
      ServerSide side = new ServerSide(backend, route.toMaster(), scanOnly, barrier);
      upstream = side;
      side.open();
    } else if (barrier.isClosed()) {
      session.onNoServer();
    }
  }

  void flushLater() {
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
      if (timedSince != UNTIMED) {
        group.service.latencyNanos.accept(System.nanoTime() - timedSince);
        timedSince = UNTIMED;
      }
    }
    measureOutput();
    if (upstream instanceof ServerSide side) {
      side.flush();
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
    if (!client.isActive()
        || outputBytes > MAX_OUTPUT_BYTES
        || (outputBytes > SMALL_OUTPUT_BYTES && !clientWritable && budget.isExhausted())) {
      data.release();
      if (client.isActive()) {
        count(Incident.REJECTED);
        client.pipeline().firstContext().close(); // TLS would flush first.
      }
      return;
    }
    idleSeconds = 0;
    setOutputBytes(outputBytes + data.readableBytes());
    client.write(data, client.voidPromise());
    clientUnflushed = true;
    flushLater();
  }

  @Override
  public void toServer(ByteBuf data) {
    if (!(upstream instanceof ServerSide side) || side.channel == null) {
      data.release();
      throw new IllegalStateException("the session sends without a server connection");
    }
    side.channel.write(data, side.channel.voidPromise());
    side.unflushed = true;
    flushLater();
  }

  @Override
  public void connect() {
    upstream = Wanted.SERVER;
  }

  @Override
  public boolean seek(String tag) {
    Map<Backend, Use> uses = replicaPort ? group.route(true).backends() : Map.of();
    uses.forEach(
        (backend, use) -> {
          if ((use == Use.OPEN || use == Use.SPARE)
              && tag.equals(ScanCursors.tagOf(backend.id()))) {
            sought = backend;
            connectAt = 0;
          }
        });
    return sought != null;
  }

  @Override
  public void disconnect() {
    replaceUpstream(None.FOR_NOW);
  }

  private void replaceUpstream(Upstream next) {
    Upstream last = upstream;
    upstream = last == None.FOR_GOOD ? last : next;
    if (last instanceof ServerSide side) {
      side.close(next == None.FOR_GOOD);
    }
  }

  /** Closing a socket with unread input would reset it, and the client could lose its replies. */
  @Override
  public void closeClient() {
    replaceUpstream(None.FOR_GOOD);
    if (client.isActive()) {
      group.loop.execute(
          () -> client.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> endOutput()));
      closeAfter(LAST_REPLIES_MILLIS);
    }
  }

  private void endOutput() {
    if (client.isActive()) {
      ((DuplexChannel) client).shutdownOutput().addListener(done -> closeIfBothSidesEnded());
      closeAfter(LINGER_MILLIS);
    }
  }

  private void closeAfter(long millis) {
    var timer = group.loop.schedule(() -> client.close(), millis, TimeUnit.MILLISECONDS);
    client.closeFuture().addListener(closed -> timer.cancel(false));
  }

  private void closeIfBothSidesEnded() {
    if (((DuplexChannel) client).isShutdown()) {
      client.close();
    }
  }

  @Override
  public void unblock(long serverClientId) {
    if (upstream instanceof ServerSide side) {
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
    if (upstream instanceof ServerSide side && side.barrier != null) {
      side.barrier.confirm(confirmed -> side.deliver(() -> session.onConfirmed(confirmed)));
      flushLater();
    }
  }

  @Override
  public void count(Incident incident) {
    group.service.count(incident);
  }

  /** One server connection. Its events are ignored once the session has given it up. */
  private final class ServerSide extends ChannelInboundHandlerAdapter implements Upstream {
    final Backend backend;
    final @Nullable ReplicationBarrier barrier;
    @Nullable Channel channel;
    Stage stage = Stage.CONNECTING;
    boolean unflushed;
    private final boolean toMaster;
    private final boolean scanOnly;
    private final long openedAt = nowMillis();
    private boolean writable = true;

    ServerSide(
        Backend backend, boolean toMaster, boolean scanOnly, @Nullable ReplicationBarrier barrier) {
      this.backend = backend;
      this.toMaster = toMaster;
      this.scanOnly = scanOnly;
      this.barrier = barrier;
    }

    void open() {
      if (replicaPort) {
        group.balancer.onOpened(backend);
      }
      ChannelFuture attempt = group.resources.connect(group.loop, backend.socket(), this);
      channel = attempt.channel();
      attempt.addListener(done -> group.loop.execute(() -> deliver(this::onAttemptEnded)));
    }

    void close(boolean flushFirst) {
      if (replicaPort) {
        group.balancer.onClosed(backend);
      }
      if (channel != null) {
        if (flushFirst) {
          channel.flush();
        }
        channel.close();
      }
    }

    void follow(SessionRoute route) {
      Use use = route.backends().get(backend);
      boolean lacksBarrier = barrier != null && barrier.isClosed() && !route.held();
      if (stage == Stage.CONNECTING) {
        boolean isEarly = use == Use.SUBSCRIBERS_ONLY && session.isSubscribed();
        if ((use != (scanOnly ? Use.SPARE : Use.OPEN) && !isEarly) || lacksBarrier) {
          retry();
        }
      } else if (use == null) {
        session.onServerLost(LinkLoss.GIVEN_UP);
      } else if (use == Use.STALLED) {
        if (group.hasServer(replicaPort)) {
          session.flee();
        }
      } else if (use == Use.LEAVE
          || (use == Use.SPARE && !scanOnly)
          || toMaster != route.toMaster()) {
        session.leave();
      } else if (lacksBarrier && stage == Stage.OPEN) {
        session.onServerLost(LinkLoss.CRASH);
      }
    }

    private void retry() {
      replaceUpstream(Wanted.SERVER);
      session.onNoServer();
    }

    private void onAttemptEnded() {
      if (stage != Stage.CONNECTING) {
        return;
      }
      if (channel == null || !channel.isActive()) {
        retry();
      } else {
        stage = Stage.OPEN;
        session.onConnected(new ServerInfo(backend.id(), traits()));
      }
    }

    private Set<Trait> traits() {
      Set<Trait> traits = EnumSet.noneOf(Trait.class);
      if (barrier != null) {
        traits.add(Trait.CONFIRMS_WRITES);
      }
      if (group.resources.config.tlsReplication.value()) {
        traits.add(Trait.SAW_CERTIFICATE);
      }
      if (!toMaster && group.isReadOnly(backend)) {
        traits.add(Trait.READ_ONLY);
      }
      if (scanOnly) {
        traits.add(Trait.SCAN_ONLY);
      }
      return traits;
    }

    private void onClosed() {
      if (stage == Stage.CONNECTING) {
        retry();
        return;
      }
      stage = Stage.CLOSED;
      if (session.onServerClosed()) {
        var inquiry =
            new CloseInquiries.Inquiry(
                backend,
                openedAt,
                loss -> group.loop.execute(() -> deliver(() -> session.onServerLost(loss))));
        group.toControl(() -> group.service.inquire(inquiry));
      }
    }

    private boolean isCurrent() {
      return equals(upstream);
    }

    void deliver(Runnable event) {
      if (isCurrent()) {
        event.run();
        settle();
      }
    }

    void flush() {
      if (channel != null && unflushed) {
        unflushed = false;
        channel.flush();
      }
      if (channel != null
          && stage == Stage.OPEN
          && isCurrent()
          && writable != channel.isWritable()) {
        writable = !writable;
        session.onServerWritable(writable);
      }
      if (barrier != null) {
        barrier.flush();
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
      if (isCurrent()) {
        onAttemptEnded();
      }
      if (isCurrent()) {
        stuckSince = UNTIMED;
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
