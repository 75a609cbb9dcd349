package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.sentinelha.proxy.MoveQueue.Place;
import io.sentinelha.proxy.net.Channels;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.session.BufferBudget;
import io.sentinelha.proxy.session.ProxySession;
import io.sentinelha.proxy.session.SessionEffects;
import io.sentinelha.proxy.session.SharedLogin;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link ProxySession} to its client's channel and its server's channel, which share one
 * event loop. A side that cannot be written to stops the reading of the other.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in channelInactive.
final class ProxiedClient extends ChannelInboundHandlerAdapter implements SessionEffects {
  private static final Logger log = LoggerFactory.getLogger(ProxiedClient.class);

  private static final long UNTIMED = Long.MIN_VALUE;

  final SessionGroup group;
  final boolean replicaPort;
  final ProxySession session;
  final Upstream upstream;
  final ClientOutput output;
  Place place = Place.OUTSIDE;

  /** Whether the {@link MoveQueue} keeps the publishers waiting for this client. */
  boolean holdsPublishers;

  private final Channel client;
  private final BufferBudget budget;
  private long timedSince = UNTIMED;
  private int idleSeconds;
  private boolean wantsTurn;
  private boolean connectsInTurn;
  private boolean countsAsSubscriber;
  private boolean needsSpare;
  private boolean ticking;
  private boolean flushPending;

  ProxiedClient(SessionGroup group, Channel client, boolean replicaPort) {
    this.group = group;
    this.client = client;
    this.replicaPort = replicaPort;
    this.budget = group.resources.budget;
    MasterService service = group.service;
    this.session = new ProxySession(this, service.limits, service.scripts, () -> service.commands);
    this.upstream = new Upstream(group, session, replicaPort);
    this.output = new ClientOutput(client, budget);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext ctx) {
    group.service.clients.incrementAndGet();
    group.add(this);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    session.close();
    output.release();
    countAsSubscriber();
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
    if (place == Place.QUEUED) {
      move();
    }
    session.onClientData((ByteBuf) message);
    settle();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      session.onClientInputEnded();
      settle();
      output.closeIfBothSidesEnded();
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

  void logFailure(String side, Throwable cause) {
    if (cause instanceof IOException || cause.getCause() instanceof IOException) {
      log.debug(
          "The {} connection of {} failed: {}", side, client.remoteAddress(), cause.toString());
    } else {
      log.error("The {} connection of {} failed", side, client.remoteAddress(), cause);
    }
  }

  /** Brings the session in line with the current route of its port. */
  void follow() {
    if (place == Place.QUEUED) {
      return;
    }
    SessionRoute route = group.route(replicaPort);
    output.onProgress();
    if (group.holdsAll(replicaPort)) {
      session.hold();
    }
    upstream.follow(route);
    if (!route.held()) {
      session.release();
    }
    settle();
  }

  /** Whether it has yet to leave the former master, and need not do so before writes resume. */
  boolean canMoveLater(Backend former) {
    ServerConnection server = upstream.connection();
    return place == Place.OUTSIDE
        && !replicaPort
        && (server == null ? upstream.isWanted() : Objects.equals(server.backend, former))
        && !(group.service.modulesMayPublish && session.isSubscribed())
        && session.canMoveLater();
  }

  void awaitTurn() {
    place = Place.QUEUED;
    ServerConnection server = upstream.connection();
    if (server != null) {
      server.suspend();
    }
  }

  void readLastMessages() {
    ServerConnection server = upstream.connection();
    if (server != null) {
      server.resume();
    }
  }

  /** Its wait in the {@link MoveQueue} is over. */
  void move() {
    place = Place.MOVING;
    readLastMessages();
    ServerConnection server = upstream.connection();
    if (server != null && server.hasHungUp()) {
      session.onServerClosed();
    }
    session.leave();
    follow();
  }

  boolean mayConnect() {
    if (!group.moves.hasSubscribers() || session.isSubscribed()) {
      return true;
    }
    connectsInTurn = true;
    return group.moves.turns.request(this, nowMillis());
  }

  private void countAsSubscriber() {
    if (countsAsSubscriber != (session.isSubscribed() && !upstream.hasEnded())) {
      countsAsSubscriber = !countsAsSubscriber;
      group.service.subscribers.onSubscribed(countsAsSubscriber);
    }
    if (needsSpare != (countsAsSubscriber && !replicaPort && session.needsSpare())) {
      needsSpare = !needsSpare;
      if (group.service.subscribers.onNeedsSpare(needsSpare)) {
        group.reportProgress();
      }
    }
  }

  /** The {@link MoveQueue} answers for its own clients. */
  boolean isQuiet() {
    return place != Place.OUTSIDE
        || !session.isHeld()
        || session.isQuiet()
        || output.isStuck(nowMillis());
  }

  void tick() {
    session.onTick();
    output.tick(nowMillis(), group.route(replicaPort).held());
    settle();
  }

  void stop(long seconds) {
    session.stop(
        seconds,
        client.localAddress() instanceof InetSocketAddress local
            ? group.resources.config.movingAddress(local.getPort())
            : Optional.empty());
    settle();
  }

  /** Closes the connection without waiting for replies. */
  void abort() {
    client.close();
  }

  ClientEntry entry() {
    String address =
        client.localAddress() instanceof InetSocketAddress
            ? Channels.text(client.remoteAddress())
            : group.service.section.unixSocket.value() + ":0";
    ServerConnection server = upstream.connection();
    return server != null && server.isOpen()
        ? new ClientEntry(address, Optional.of(server.backend), server.localAddress())
        : new ClientEntry(address, Optional.empty(), "");
  }

  boolean isFreeToLeave(Backend server) {
    ServerConnection current = upstream.connection();
    return replicaPort
        && current != null
        && current.backend.equals(server)
        && session.isFreeToMove();
  }

  boolean hasOutdatedConnection(boolean waits) {
    ServerConnection current = upstream.connection();
    return current != null && current.isOutdated(waits);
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
  void settle() {
    if (output.updateWritable()) {
      session.onClientWritable(output.isWritable());
    }
    if (place != Place.QUEUED) {
      if (group.holdsOnlyPublishers(replicaPort)) {
        session.holdOnlyPublishing();
      }
      upstream.openIfWanted(this);
    }
    if (connectsInTurn && !session.isMoving()) {
      connectsInTurn = false;
      group.moves.turns.onEnded(this);
    }
    if (place == Place.MOVING && !session.isMoving()) {
      group.moves.remove(this);
    }
    countAsSubscriber();
    if (timedSince != UNTIMED && session.waitsByDesign()) {
      timedSince = UNTIMED;
    }
    boolean scarce = budget.isScarce();
    boolean throttled = scarce && session.unsentBytes() > 0;
    boolean mustRead = throttled && canFreeMemory();
    boolean hasTurn = takeTurn(mustRead) && mustRead;
    Channels.setAutoRead(
        client, upstream.hasEnded() || (throttled ? hasTurn : session.wantsClientData()));
    ServerConnection server = upstream.connection();
    if (server != null) {
      server.setReading(
          output.hasRoom(scarce, group.route(replicaPort).held()) && session.wantsServerData());
    }
    boolean needsTick =
        upstream.isWanted() || session.needsTick() || throttled || wantsTurn || output.needsTick();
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
    ServerConnection server = upstream.connection();
    boolean isServed = group.hasServer(replicaPort) || (server != null && server.isOpen());
    return (route.overdue() || (isServed && !group.holdsAll(replicaPort)))
        && session.needsClientData();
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

  void flushLater() {
    if (!flushPending) {
      flushPending = true;
      group.flushLater(this);
    }
  }

  /** Writes to the sockets, and returns the number of requests answered since the last call. */
  long flush() {
    flushPending = false;
    if (output.flush() && timedSince != UNTIMED) {
      group.service.latencyNanos.accept(System.nanoTime() - timedSince);
      timedSince = UNTIMED;
    }
    ServerConnection server = upstream.connection();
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
    if (!client.isActive() || output.isOverLimit()) {
      data.release();
      if (client.isActive()) {
        count(Incident.REJECTED);
        client.pipeline().firstContext().close(); // TLS would flush first.
      }
      return;
    }
    idleSeconds = 0;
    output.write(data);
    flushLater();
  }

  @Override
  public void toServer(ByteBuf data) {
    ServerConnection server = upstream.connection();
    if (server == null) {
      data.release();
      throw new IllegalStateException("the session sends without a server connection");
    }
    server.write(data);
    flushLater();
  }

  @Override
  public boolean mayShare(SharedLogin login) {
    return requireNonNull(upstream.connection()).mayShare(login);
  }

  @Override
  public void toShared(ByteBuf requests, int count) {
    requireNonNull(upstream.connection()).writeShared(requests, count);
  }

  @Override
  public void connect() {
    upstream.want();
  }

  @Override
  public boolean seek(String tag) {
    return upstream.seek(tag);
  }

  @Override
  public void disconnect() {
    upstream.disconnect();
  }

  @Override
  public void closeClient() {
    upstream.end();
    output.end();
  }

  @Override
  public void unblock(long serverClientId) {
    ServerConnection server = upstream.connection();
    if (server != null) {
      server.unblock(serverClientId);
    }
  }

  @Override
  public void confirmWrites(boolean isBlocking) {
    ServerConnection server = upstream.connection();
    if (server != null) {
      server.confirmWrites(isBlocking);
    }
  }

  @Override
  public void count(Incident incident) {
    group.service.count(incident);
    if (incident == Incident.SESSION_LOST && session.isHeld() && !replicaPort) {
      group.service.subscribers.onAbandoned();
    }
  }
}
