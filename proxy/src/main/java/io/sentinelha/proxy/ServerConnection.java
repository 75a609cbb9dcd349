package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.routing.SessionRoute.Use;
import io.sentinelha.proxy.session.LinkLoss;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.proxy.session.ServerInfo;
import io.sentinelha.proxy.session.ServerInfo.Trait;
import io.sentinelha.proxy.session.SharedLogin;
import io.sentinelha.proxy.session.SharedStream;
import io.sentinelha.resp.net.TcpListeners;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One server connection of a client. Its events are ignored once the session has given it up. */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in channelInactive.
final class ServerConnection extends ChannelInboundHandlerAdapter
    implements Upstream.State, SharedStream.Sender {
  private enum Stage {
    CONNECTING,
    OPEN,
    /** The probe is asking the server why it has closed the connection. */
    CLOSED
  }

  final Backend backend;
  private final ProxiedClient client;
  private final SessionGroup group;
  private final ProxySession session;
  private final Upstream upstream;
  private final boolean replicaPort;
  private final @Nullable ReplicationBarrier barrier;
  private final boolean toMaster;
  private final boolean scanOnly;
  private final long openedAt;
  private @Nullable Channel channel;
  private @Nullable SharedConnection shared;
  private @Nullable Throwable failure;
  private Stage stage = Stage.CONNECTING;
  private boolean unflushed;
  private @Nullable ChannelFuture suspension;
  private boolean prepared;
  private boolean hungUp;
  private boolean writable = true;

  ServerConnection(
      ProxiedClient client,
      Backend backend,
      boolean toMaster,
      boolean scanOnly,
      @Nullable ReplicationBarrier barrier) {
    this.client = client;
    this.group = client.group;
    this.session = client.session;
    this.upstream = client.upstream;
    this.replicaPort = client.replicaPort;
    this.backend = backend;
    this.toMaster = toMaster;
    this.scanOnly = scanOnly;
    this.barrier = barrier;
    this.openedAt = client.nowMillis();
  }

  void open() {
    if (replicaPort) {
      group.balancer.onOpened(backend);
    }
    ChannelFuture attempt =
        group.resources.connect(
            group.loop, backend.socket(), group.service.tls(backend.isSource()), this);
    channel = attempt.channel();
    attempt.addListener(done ->
        group.loop.execute(() -> {
          failure = done.cause();
          deliver(this::onAttemptEnded);
        }));
  }

  /**
   * Continues on a connection that is older than the barrier's. Both still lead to one process,
   * because this one answers a PING after the barrier has opened.
   */
  void adopt(SpareConnection spare) {
    prepared = true;
    channel = spare.channel();
    spare.handTo(this);
  }

  /**
   * Takes the connection off its event loop. A demoted master closes thousands of connections at
   * once, and epoll reports each close even if reading is turned off.
   */
  void suspend() {
    if (channel != null && stage == Stage.OPEN && channel.isActive()) {
      suspension = channel.deregister();
    }
  }

  /**
   * Reads the last messages. The server's close then leaves the costly close of this end for later.
   */
  void resume() {
    ChannelFuture ended = suspension;
    suspension = null;
    if (ended != null) {
      ended.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
      ended.addListener(done -> group.loop.register(ended.channel()));
    }
  }

  /** Whether the server has closed the connection, and the session has not been told. */
  boolean hasHungUp() {
    return hungUp;
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      hungUp = true;
      if (client.place != MoveQueue.Place.QUEUED) {
        ctx.close();
      }
    }
  }

  /**
   * The side that closes first keeps its port in TIME_WAIT for a minute, so Linux's 28,232 local
   * ports would allow only 470 connections a second. A reset frees the port at once, but drops what
   * is still on its way.
   */
  private void resetIfAnswered(Channel open) {
    if (session.hasEndedIdle() && stage == Stage.OPEN && open.isActive()) {
      open.config().setOption(ChannelOption.SO_LINGER, 0);
    }
  }

  void close(boolean flushFirst) {
    if (replicaPort) {
      group.balancer.onClosed(backend);
    }
    ChannelFuture suspended = suspension;
    if (suspended != null) { // Only a registered channel frees its handlers when it closes.
      resume();
      suspended.addListener(done -> suspended.channel().close());
      return;
    }
    if (channel != null && hungUp && group.spares.has(client)) {
      group.moves.closeLater(channel); // Its successor needs no further file descriptor.
      return;
    }
    // Without a free file descriptor, the channel was never created.
    if (channel != null && channel.isRegistered()) {
      if (flushFirst) {
        channel.flush();
      }
      resetIfAnswered(channel);
      channel.close();
    }
  }

  void follow(SessionRoute route) {
    Use use = route.backends().get(backend);
    boolean lacksBarrier = barrier != null && barrier.isClosed() && !group.holdsAll(replicaPort);
    if (stage == Stage.CONNECTING) {
      boolean isEarly = use == Use.SUBSCRIBERS_ONLY && session.isSubscribed();
      if ((use != (scanOnly ? Use.SPARE : Use.OPEN) && !isEarly) || lacksBarrier) {
        upstream.retry();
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

  /** Whether it was opened before the proxy began or ceased to wait for replicas. */
  boolean isOutdated(boolean waits) {
    return toMaster && !scanOnly && waits != (barrier != null);
  }

  private void onAttemptEnded() {
    if (stage != Stage.CONNECTING) {
      return;
    }
    if (channel == null || !channel.isActive()) {
      if (failure != null) {
        group.service.connectFailures.record(
            Channels.text(backend.socket()), TcpListeners.reason(failure));
      }
      upstream.retry();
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
    if (group.service.tls(backend.isSource()) != null) {
      traits.add(Trait.SAW_CERTIFICATE);
    }
    if (!toMaster && group.isReadOnly(backend)) {
      traits.add(Trait.READ_ONLY);
    }
    if (backend.mayBeBundled()) {
      traits.add(Trait.MAY_BE_BUNDLED);
    }
    if (backend.isSource()) {
      traits.add(Trait.SOURCE);
    }
    if (prepared) {
      traits.add(Trait.PREPARED);
    }
    if (scanOnly) {
      traits.add(Trait.SCAN_ONLY);
    }
    return traits;
  }

  private void onClosed() {
    if (shared != null) {
      shared.flush(); // The client's next connection must not overtake its write.
    }
    if (stage == Stage.CONNECTING) {
      upstream.retry();
      return;
    }
    stage = Stage.CLOSED;
    if (session.onServerClosed()) {
      var inquiry =
          new CloseInquiries.Inquiry(
              backend, openedAt, loss -> group.loop.execute(() -> onCloseExplained(loss)));
      group.toControl(() -> group.service.inquire(inquiry));
    }
  }

  /**
   * A queued client has not seen the new route, which explains the close. It leaves in its turn.
   */
  private void onCloseExplained(LinkLoss loss) {
    if (client.place != MoveQueue.Place.QUEUED) {
      deliver(() -> session.onServerLost(loss));
    }
  }

  private boolean isCurrent() {
    return equals(upstream.connection());
  }

  private void deliver(Runnable event) {
    if (isCurrent()) {
      event.run();
      client.settle();
    }
  }

  boolean isOpen() {
    return stage == Stage.OPEN;
  }

  /** The address that the server sees. */
  String localAddress() {
    return channel == null ? "" : Channels.text(channel.localAddress());
  }

  void setReading(boolean wanted) {
    if (channel != null && channel.isRegistered()) {
      Channels.setAutoRead(channel, wanted);
    }
  }

  void write(ByteBuf data) {
    Channel open = requireNonNull(channel);
    open.write(data, open.voidPromise());
    unflushed = true;
  }

  boolean mayShare(SharedLogin login) {
    shared = barrier == null ? null : group.shared.find(this, barrier, login);
    return shared != null;
  }

  void writeShared(ByteBuf requests, int count) {
    requireNonNull(shared).send(requests, count, this);
  }

  @Override
  public void onSharedReplies(ByteBuf replies) {
    shared = null;
    if (isCurrent()) {
      session.onSharedReplies(replies);
      client.settle();
    } else {
      replies.release();
    }
  }

  /** For the client, the connection that has carried its request is closed. */
  @Override
  public void onSharedLost() {
    if (isCurrent()) {
      requireNonNull(channel).close();
    }
  }

  @Override
  public boolean awaitsReplies() {
    return isCurrent();
  }

  void unblock(long serverClientId) {
    group.toControl(() ->
        group.service.unblock(
            backend,
            serverClientId,
            accepted ->
                group.loop.execute(() -> deliver(() -> session.onUnblockAnswered(accepted)))));
  }

  void confirmWrites(boolean isBlocking) {
    if (barrier != null) {
      barrier.confirm(isBlocking, confirmed -> deliver(() -> session.onConfirmed(confirmed)));
    }
  }

  void flush() {
    if (channel != null && unflushed) {
      unflushed = false;
      channel.flush();
    }
    if (channel != null && stage == Stage.OPEN && isCurrent() && writable != channel.isWritable()) {
      writable = !writable;
      session.onServerWritable(writable);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (isCurrent()) {
      onAttemptEnded();
    }
    if (isCurrent()) {
      client.output.onProgress();
      session.onServerData((ByteBuf) message);
      client.settle();
    } else {
      ((ByteBuf) message).release();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    client.flushLater();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    deliver(this::onClosed);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    client.logFailure("server", cause);
    group.loop.execute(() -> ctx.close());
  }
}
