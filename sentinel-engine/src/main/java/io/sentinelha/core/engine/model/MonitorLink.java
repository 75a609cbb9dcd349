package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import java.util.Map;
import java.util.Optional;

/**
 * The connections to one data node or peer. Decides when to connect, reconnect and ping, and tracks
 * the replies that failure detection relies on.
 */
public final class MonitorLink {

  private static final int MAX_PENDING = 100;
  private static final int MAX_CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final int MIN_CONNECT_TIMEOUT_MILLIS = 200;
  private static final long HELLOS_MISSED = 3;

  /**
   * How long a connection may be missing before clients see the node as disconnected. A role change
   * drops all of a node's connections, and a client that checked just then might avoid a healthy
   * node indefinitely.
   */
  private static final long RENEWAL_MILLIS = 1_000;

  /**
   * After an authentication error the link reconnects after this time: the password may be in
   * rotation, and only a new connection tries it again.
   */
  private static final long LOGIN_RETRY_MILLIS = 1_000;

  private final EngineContext ctx;
  final LinkId id;
  final Audience audience;
  private final ConnectionState command = new ConnectionState(ChannelKind.COMMAND);
  private final Optional<ConnectionState> pubsub;

  private String localHost = "";
  private int pending;
  private long lostAt;

  /** When the remote end last closed a connection. */
  private long brokenAt = EngineTime.NEVER;

  /** When to replace a connection that seems stuck; {@link EngineTime#NEVER} if it does not. */
  private long renewAt = EngineTime.NEVER;

  /** Whether a valid reply arrived on the current connection. */
  private boolean hadValidReply;

  /** The attempt that last got an authentication error; 0 after a valid reply. */
  private long authRejectedOn;

  /**
   * Whether the first connection attempt is still pending; silence is not counted until it ends.
   */
  private boolean untried = true;

  /** Whether a connection or an attempt has ever ended. */
  private boolean hasEnded;

  // The end of the first connection attempt counts as an unanswered ping, so that a node that was
  // never reached is marked as down too.
  private long unansweredSince;
  private long lastPingSent = EngineTime.NEVER;
  private long lastValidReply;
  private long lastReply;
  private boolean hasAnswered;
  private long refusedSince = EngineTime.NEVER;
  private long lastRefusal = EngineTime.NEVER;

  MonitorLink(EngineContext ctx, Audience audience) {
    this.ctx = ctx;
    this.id = ctx.newLink();
    this.audience = audience;
    this.pubsub =
        audience == Audience.DATA_NODE
            ? Optional.of(new ConnectionState(ChannelKind.PUBSUB))
            : Optional.empty();
    this.lostAt = ctx.now;
    this.unansweredSince = ctx.now;
    this.lastValidReply = ctx.now;
    this.lastReply = ctx.now;
  }

  /** The remote end's address, credentials and timings, including its expected hello interval. */
  public record Target(
      Endpoint address,
      Credentials credentials,
      Map<String, String> renamedCommands,
      long downAfterMillis,
      long retryMillis,
      long refusedDownAfterMillis,
      long helloMillis) {}

  /** Opens closed connections and replaces stuck ones. */
  public void maintain(Target target) {
    if (!target.address.isReachable()) {
      return;
    }
    closeIfStuck(target);
    closeIfAuthRejected();
    if (isRefused() && refusedMillis() < target.refusedDownAfterMillis) {
      command.retryBy(refusedSince + target.refusedDownAfterMillis); // That attempt decides.
    }
    open(command, target);
    pubsub.ifPresent(channel -> {
      long silence = HELLOS_MISSED * target.helloMillis;
      if (channel.isStale(ctx, minimumAge(), silence)) {
        close(channel);
      }
      // If the command connection fails, this one would fail too.
      if (command.isOpen()) {
        open(channel, target);
      }
    });
  }

  private void open(ConnectionState channel, Target target) {
    if (!channel.shouldConnect(ctx)) {
      return;
    }
    if (channel == command && channel.attempt() == 0) {
      lostAt = ctx.now + RENEWAL_MILLIS; // Not lost yet: this is the first attempt.
    }
    channel.opening(ctx.now, target.retryMillis);
    int timeout =
        (int)
            Math.max(
                MIN_CONNECT_TIMEOUT_MILLIS,
                Math.min(MAX_CONNECT_TIMEOUT_MILLIS, target.downAfterMillis));
    ctx.emit(
        new Effect.Open(
            id,
            channel.kind,
            channel.attempt(),
            target.address,
            audience,
            target.credentials,
            target.renamedCommands,
            timeout));
  }

  /** If a ping is unanswered for half of down-after, the connection itself may be broken. */
  private void closeIfStuck(Target target) {
    if (!command.isOpen() || unansweredSince == EngineTime.NEVER) {
      return;
    }
    long half = target.downAfterMillis / 2;
    long lag = ctx.loopLag.lag(ctx.now);
    boolean stuck =
        ctx.isDue(command.openedAt() + minimumAge())
            && ctx.isDue(unansweredSince + half + lag)
            && ctx.isDue(lastReply + half + lag);
    if (stuck && renewAt == EngineTime.NEVER) {
      renewAt = ctx.throttle.nextRenewal(ctx.now);
    }
    if (stuck && ctx.isDue(renewAt)) {
      close(command);
      lostAt = ctx.now;
    }
  }

  private void closeIfAuthRejected() {
    boolean lockedOut = command.isOpen() && authRejectedOn == command.attempt();
    if (lockedOut && ctx.isDue(command.openedAt() + LOGIN_RETRY_MILLIS)) {
      close(command);
      pubsub.ifPresent(this::close); // It is not authenticated either.
    }
  }

  private long minimumAge() {
    return ctx.tuning.of(TunablePeriod.MIN_LINK_RECONNECT_PERIOD);
  }

  private void close(ConnectionState channel) {
    ctx.emit(new Effect.Close(id, channel.kind, channel.attempt()));
    channel.closed(ctx.now);
    if (channel == command) {
      pending = 0;
    }
  }

  /**
   * Closes both connections, because the node is removed or its credentials or commands changed. A
   * rejected login is remembered until the next valid reply: it shows that the node is running.
   */
  public void closeAll() {
    lostAt = ctx.now + RENEWAL_MILLIS;
    close(command);
    pubsub.ifPresent(this::close);
  }

  /** Whether an event concerns one of the current connections. */
  public boolean isCurrent(Event.OfConnection event) {
    ChannelKind kind = ChannelKind.COMMAND;
    if (event instanceof Event.ChannelOpened e) {
      kind = e.kind();
    } else if (event instanceof Event.ChannelClosed e) {
      kind = e.kind();
    } else if (event instanceof Event.HelloHeard
        || event instanceof Event.HelloRequested
        || event instanceof Event.PrimaryLeaves) {
      kind = ChannelKind.PUBSUB;
    }
    return channel(kind).filter(c -> c.isCurrent(event.attempt())).isPresent();
  }

  private Optional<ConnectionState> channel(ChannelKind kind) {
    return kind == ChannelKind.COMMAND ? Optional.of(command) : pubsub;
  }

  public void opened(ChannelKind kind, String host) {
    channel(kind).ifPresent(c -> c.opened(ctx.now));
    if (kind == ChannelKind.COMMAND) {
      renewAt = EngineTime.NEVER;
      tried(ctx.now);
      pending = 0;
      hadValidReply = false;
      localHost = host;
      lastPingSent = EngineTime.NEVER; // Ping at once on a new connection.
    }
  }

  public void closed(ChannelKind kind, Event.Cause cause) {
    if (kind == ChannelKind.COMMAND) {
      hasEnded = true;
      if (cause != Event.Cause.UNRESOLVED) {
        tried(ctx.now);
      }
      pending = 0;
      brokenAt = command.isOpen() ? ctx.now : brokenAt;
      lostAt =
          command.isOpen() && hadValidReply ? ctx.now + RENEWAL_MILLIS : Math.min(lostAt, ctx.now);
      noteRefusal(ctx.now, cause);
    }
    channel(kind).ifPresent(c -> c.closed(ctx.now));
  }

  private void tried(long now) {
    if (untried) {
      untried = false;
      unansweredSince = now;
      lastValidReply = now;
    }
  }

  private void noteRefusal(long now, Event.Cause cause) {
    boolean proof = cause == Event.Cause.REFUSED || cause == Event.Cause.RESET;
    if (!proof) {
      refusedSince = EngineTime.NEVER;
    } else {
      refusedSince = refusedSince == EngineTime.NEVER ? now : refusedSince;
      lastRefusal = now;
    }
  }

  public boolean isOpen() {
    return command.isOpen();
  }

  /** Whether the connection is missing, but does not count as lost yet. */
  public boolean isReconnecting() {
    return !command.isOpen() && !ctx.isDue(lostAt);
  }

  /** Whether the first attempt to connect is under way, or a connection is younger than this. */
  public boolean isNewerThan(long millis) {
    return command.isOpen() ? command.openedAt() > ctx.now - millis : !hasEnded;
  }

  /** Whether one connection has lasted since that moment, and so leads to the same process. */
  public boolean isOpenSince(long moment) {
    return command.isOpen() && command.openedAt() <= moment;
  }

  /** Whether a request can be sent now; {@code references} scales the limit of pending ones. */
  public boolean canSend(int references) {
    return command.isOpen() && pending < MAX_PENDING * references;
  }

  /** Whether so many requests are pending that another may be waiting to be sent. */
  public boolean isBacklogged() {
    return pending > MAX_PENDING / 2;
  }

  public void send(LinkRequest request, Map<String, String> renamedCommands) {
    pending++;
    ctx.emit(new Effect.Send(id, command.attempt(), request, renamedCommands));
  }

  /** Sends a ping if one is due, even if the last one is unanswered. */
  public void ping(long period, int references) {
    if (!canSend(references)) {
      return;
    }
    if (lastPingSent == EngineTime.NEVER
        || ctx.isDue(PollIntervals.nextPing(ctx, lastPingSent, period))) {
      lastPingSent = ctx.now;
      if (unansweredSince == EngineTime.NEVER) {
        unansweredSince = ctx.now;
      }
      send(new LinkRequest.Ping(), Map.of());
      ctx.wakeAt(PollIntervals.nextPing(ctx, ctx.now, period));
    }
  }

  /** Whether a ping is due, not counting the first one of a connection. */
  public boolean isNextPingDue(long period) {
    return lastPingSent != EngineTime.NEVER
        && ctx.now >= PollIntervals.nextPing(ctx, lastPingSent, period);
  }

  /** Counts the request that is about to be sent as a ping. */
  public void countAsPing() {
    if (lastPingSent != EngineTime.NEVER) {
      lastPingSent = ctx.now;
      unansweredSince = unansweredSince == EngineTime.NEVER ? ctx.now : unansweredSince;
    }
  }

  /**
   * Handles the reply to a request that replaced a ping. After an error a real ping follows, to
   * learn the cause. The same holds while the server rejects pings, since it may still accept
   * hellos.
   */
  public void pingSubstituteAnswered(boolean accepted) {
    if (accepted && lastReply <= lastValidReply) {
      pingAnswered(ctx.now, Event.PingReply.PONG);
    } else {
      lastPingSent = EngineTime.NEVER;
    }
  }

  public void answered() {
    pending = Math.max(0, pending - 1);
  }

  public void pingAnswered(long now, Event.PingReply reply) {
    lastReply = now;
    renewAt = EngineTime.NEVER;
    if (reply.isSignOfLife()) {
      hadValidReply = true;
      hasAnswered = true;
      authRejectedOn = 0;
      lastValidReply = now;
      unansweredSince = EngineTime.NEVER;
      refusedSince = EngineTime.NEVER;
    } else if (reply == Event.PingReply.LOCKED_OUT) {
      authRejectedOn = command.attempt();
    }
  }

  public void receivedOnPubsub(long now) {
    pubsub.ifPresent(c -> c.received(now));
  }

  /**
   * How long a valid reply has been outstanding; 0 if none is, or before the first connection
   * attempt has ended.
   */
  public long silence(long now) {
    if (untried) {
      return 0;
    }
    if (unansweredSince != EngineTime.NEVER) {
      return Math.max(0, now - unansweredSince);
    }
    return command.isOpen() ? 0 : Math.max(0, now - lastValidReply);
  }

  /** Whether the remote end is connected and its last valid reply is recent. */
  public boolean answersWithin(long now, long millis) {
    return command.isOpen() && silence(now) <= millis;
  }

  /** Whether a ping is unanswered or the connection is closed, however briefly. */
  public boolean isSilent() {
    return unansweredSince != EngineTime.NEVER || !command.isOpen();
  }

  /**
   * How long connections have been continuously refused or reset; 0 if they are not. It is measured
   * from the first refusal to the last, so that a single reset before a slow connect proves
   * nothing.
   */
  public long refusedMillis() {
    return refusedSince == EngineTime.NEVER ? 0 : lastRefusal - refusedSince;
  }

  /** Whether the last connection attempt was refused, which means that the process is gone. */
  public boolean isRefused() {
    return refusedSince != EngineTime.NEVER;
  }

  /** Whether connections have been refused since that moment. A single reset proves nothing. */
  public boolean isRefusedSince(long moment) {
    return refusedMillis() > 0 && refusedSince <= moment;
  }

  /** Restarts the down-after timers, for example because the node has a new role. */
  public void resetDownTimer(long now) {
    if (unansweredSince != EngineTime.NEVER || !command.isOpen()) {
      unansweredSince = now;
    }
    if (refusedSince != EngineTime.NEVER) {
      refusedSince = now;
      lastRefusal = now;
    }
  }

  /** When the connection broke; {@link EngineTime#NEVER} if it is open. */
  public long brokenAt() {
    return command.isOpen() ? EngineTime.NEVER : brokenAt;
  }

  public String localHost() {
    return localHost;
  }

  /** Whether the remote end replies with an authentication error. */
  public boolean isAuthRejected() {
    return authRejectedOn != 0;
  }

  /** A link that fails to authenticate is shown as disconnected. */
  public LinkView view() {
    boolean lockedOut = authRejectedOn != 0;
    return new LinkView(
        command.isOpen() && !lockedOut,
        lockedOut ? lastValidReply : lostAt,
        pending,
        unansweredSince,
        lastValidReply,
        lastReply,
        hasAnswered);
  }
}
