package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.Archive;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Effect.Audience;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.NextDeadline;
import io.sentinelha.core.engine.context.Times;
import java.util.Map;
import java.util.Optional;

/**
 * A link to a data node or a peer, and the signs of life that came over it. When to connect, when
 * to give a connection up and when to ping are decided here.
 */
public final class Link {

  private static final int MAX_PENDING = 100;
  private static final int MAX_CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final int MIN_CONNECT_TIMEOUT_MILLIS = 200;
  private static final long HELLOS_MISSED = 3;

  /**
   * How long a connection may be missing before clients hear of it. A change of role cuts the
   * connections of every client of a node, this one's too, and they are made anew at once: a client
   * that looked in between would leave a healthy node alone until the next event, if ever.
   */
  private static final long RENEWAL_MILLIS = 1_000;

  /**
   * A connection on which the login was refused is made anew after this time: a password that is
   * being changed on both ends is right again in a moment, and only a new connection tries it.
   */
  private static final long LOGIN_RETRY_MILLIS = 1_000;

  final LinkId id;
  final Audience audience;
  private final Channel command = new Channel(ChannelKind.COMMAND);
  private final Optional<Channel> pubsub;

  private String localHost = "";
  private int pending;
  private long lostAt;

  /** When the other end last cut a connection. */
  private long brokenAt = Times.NEVER;

  /** When to make a connection anew that seems to be stuck; {@link Times#NEVER} if none does. */
  private long renewAt = Times.NEVER;

  /** Whether a sign of life came over the present connection. */
  private boolean served;

  /** On which attempt the other end last demanded a login; 0 when it has served since. */
  private long lockedOutOn;

  /** Whether the first attempt to connect is still under way: nobody has been silent yet. */
  private boolean untried = true;

  // Signs of life. A link whose first attempt has ended counts as one with an unanswered ping, so
  // that a node that was never reached goes down like one that fell silent.
  private long unansweredSince;
  private long lastPingSent = Times.NEVER;
  private long lastValidReply;
  private long lastReply;
  private long refusedSince = Times.NEVER;
  private long lastRefusal = Times.NEVER;

  Link(LinkId id, Audience audience, long now) {
    this.id = id;
    this.audience = audience;
    this.pubsub =
        audience == Audience.DATA_NODE
            ? Optional.of(new Channel(ChannelKind.PUBSUB))
            : Optional.empty();
    this.lostAt = now;
    this.unansweredSince = now;
    this.lastValidReply = now;
    this.lastReply = now;
  }

  /**
   * What it takes to reach the other end.
   *
   * @param helloMillis how often something should be heard on the subscription
   */
  public record Target(
      Endpoint address,
      Credentials credentials,
      Map<String, String> renamedCommands,
      long downAfterMillis,
      long retryMillis,
      long helloMillis) {}

  /** Opens what is closed and closes what is stuck. */
  public void maintain(Context ctx, Target target, NextDeadline deadline) {
    if (!target.address.isReachable()) {
      return;
    }
    closeIfStuck(ctx, target, deadline);
    closeIfLockedOut(ctx, deadline);
    open(ctx, command, target, deadline);
    pubsub.ifPresent(
        channel -> {
          long silence = HELLOS_MISSED * target.helloMillis;
          if (channel.isStale(ctx.now, minimumAge(ctx), silence, deadline)) {
            close(ctx, channel);
          }
          // Whoever takes none takes no other.
          if (command.isOpen()) {
            open(ctx, channel, target, deadline);
          }
        });
  }

  private static void closeNow(Context ctx, LinkId id, Channel channel) {
    ctx.emit(new Effect.Close(id, channel.kind, channel.attempt()));
    channel.closed(ctx.now);
  }

  private void open(Context ctx, Channel channel, Target target, NextDeadline deadline) {
    if (!channel.wantsOpening(ctx.now, deadline)) {
      return;
    }
    if (channel == command && channel.attempt() == 0) {
      lostAt = ctx.now + RENEWAL_MILLIS; // It is not known to be lost, but about to be made.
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

  /**
   * A connection that has existed for a while, whose ping is unanswered for half the time that
   * makes a node down, may itself be what is broken.
   */
  private void closeIfStuck(Context ctx, Target target, NextDeadline deadline) {
    if (!command.isOpen() || unansweredSince == Times.NEVER) {
      return;
    }
    long half = target.downAfterMillis / 2;
    long lag = ctx.loopLag.lag(ctx.now);
    boolean stuck =
        deadline.due(ctx.now, command.openedAt() + minimumAge(ctx))
            && deadline.due(ctx.now, unansweredSince + half + lag)
            && deadline.due(ctx.now, lastReply + half + lag);
    if (stuck && renewAt == Times.NEVER) {
      renewAt = ctx.throttle.nextRenewal(ctx.now);
    }
    if (stuck && deadline.due(ctx.now, renewAt)) {
      close(ctx, command);
      lostAt = ctx.now;
    }
  }

  private void closeIfLockedOut(Context ctx, NextDeadline deadline) {
    boolean lockedOut = command.isOpen() && lockedOutOn == command.attempt();
    if (lockedOut && deadline.due(ctx.now, command.openedAt() + LOGIN_RETRY_MILLIS)) {
      close(ctx, command);
      pubsub.ifPresent(channel -> close(ctx, channel)); // Nothing is heard there either.
    }
  }

  private static long minimumAge(Context ctx) {
    return ctx.tuning.of(Period.MIN_LINK_RECONNECT_PERIOD);
  }

  private void close(Context ctx, Channel channel) {
    closeNow(ctx, id, channel);
    if (channel == command) {
      pending = 0;
    }
  }

  /**
   * Closes both connections: the node is forgotten, or what to say to it changed, be it a password
   * or the name of a command.
   */
  public void closeAll(Context ctx) {
    lockedOutOn = 0;
    lostAt = ctx.now + RENEWAL_MILLIS;
    closeNow(ctx, id, command);
    pubsub.ifPresent(channel -> closeNow(ctx, id, channel));
    pending = 0;
  }

  /** Whether news concerns the present connection of that kind. */
  public boolean isPresent(ChannelKind kind, long attempt) {
    return channel(kind).map(c -> c.isPresent(attempt)).orElse(false);
  }

  private Optional<Channel> channel(ChannelKind kind) {
    return kind == ChannelKind.COMMAND ? Optional.of(command) : pubsub;
  }

  public void opened(Context ctx, ChannelKind kind, String host) {
    channel(kind).ifPresent(c -> c.opened(ctx.now));
    if (kind == ChannelKind.COMMAND) {
      renewAt = Times.NEVER;
      tried(ctx.now);
      pending = 0;
      served = false;
      localHost = host;
      lastPingSent = Times.NEVER; // The first thing to say on a new connection.
    }
  }

  public void closed(Context ctx, ChannelKind kind, Event.Cause cause) {
    if (kind == ChannelKind.COMMAND) {
      if (cause != Event.Cause.UNRESOLVED) {
        tried(ctx.now);
      }
      pending = 0;
      brokenAt = command.isOpen() ? ctx.now : brokenAt;
      lostAt = command.isOpen() && served ? ctx.now + RENEWAL_MILLIS : Math.min(lostAt, ctx.now);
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
      refusedSince = Times.NEVER;
    } else {
      refusedSince = refusedSince == Times.NEVER ? now : refusedSince;
      lastRefusal = now;
    }
  }

  public boolean isOpen() {
    return command.isOpen();
  }

  /** Whether a request can be sent now. */
  public boolean canSend(int references) {
    return command.isOpen() && pending < MAX_PENDING * references;
  }

  /** Whether so much is unanswered that something may be waiting to be sent. */
  public boolean isCrowded() {
    return pending > MAX_PENDING / 2;
  }

  public void send(Context ctx, Request request, Map<String, String> renamedCommands) {
    pending++;
    ctx.emit(new Effect.Send(id, command.attempt(), request, renamedCommands));
  }

  /** Pings when it is time to, whether the last ping was answered or not. */
  public void ping(Context ctx, long period, int references, NextDeadline deadline) {
    if (!canSend(references)) {
      return;
    }
    if (lastPingSent == Times.NEVER
        || deadline.due(ctx.now, Pace.nextPing(ctx, lastPingSent, period))) {
      lastPingSent = ctx.now;
      if (unansweredSince == Times.NEVER) {
        unansweredSince = ctx.now;
      }
      send(ctx, new Request.Ping(), Map.of());
      deadline.at(Pace.nextPing(ctx, ctx.now, period));
    }
  }

  /** Whether it is time for a ping that is not the first on its connection. */
  public boolean isNextPingDue(Context ctx, long period) {
    return lastPingSent != Times.NEVER && ctx.now >= Pace.nextPing(ctx, lastPingSent, period);
  }

  /** Something is sent that whoever answers pings answers at once. */
  public void asksLikePing(Context ctx) {
    if (lastPingSent != Times.NEVER) {
      lastPingSent = ctx.now;
      unansweredSince = unansweredSince == Times.NEVER ? ctx.now : unansweredSince;
    }
  }

  /**
   * The answer to what was sent like a ping; only a ping itself tells why it was refused. A server
   * that refuses pings, for example because it cannot save, may take a hello all the same: that
   * says nothing for it.
   */
  public void answeredLikePing(Context ctx, boolean accepted) {
    if (accepted && lastReply <= lastValidReply) {
      pingAnswered(ctx.now, Event.PingReply.PONG);
    } else {
      lastPingSent = Times.NEVER;
    }
  }

  public void answered() {
    pending = Math.max(0, pending - 1);
  }

  public void pingAnswered(long now, Event.PingReply reply) {
    lastReply = now;
    renewAt = Times.NEVER;
    if (reply.isSignOfLife()) {
      served = true;
      lockedOutOn = 0;
      lastValidReply = now;
      unansweredSince = Times.NEVER;
      refusedSince = Times.NEVER;
    } else if (reply == Event.PingReply.LOCKED_OUT) {
      lockedOutOn = command.attempt();
    }
  }

  public void heardOnPubsub(long now) {
    pubsub.ifPresent(c -> c.heard(now));
  }

  /**
   * For how long the node has given no sign of life; 0 when the last ping was answered and the
   * connection stands, and as long as nothing is known of it.
   */
  public long silence(long now) {
    if (untried) {
      return 0;
    }
    if (unansweredSince != Times.NEVER) {
      return Math.max(0, now - unansweredSince);
    }
    return command.isOpen() ? 0 : Math.max(0, now - lastValidReply);
  }

  /** Whether a sign of life is missing at this moment, for however short a time. */
  public boolean isSilent() {
    return unansweredSince != Times.NEVER || !command.isOpen();
  }

  /**
   * For how long connections are known to be refused or reset, without interruption: from the first
   * refusal to the last one, so that a single reset proves nothing while a slow connection is being
   * made. 0 when they are not.
   */
  public long refusedMillis() {
    return refusedSince == Times.NEVER ? 0 : lastRefusal - refusedSince;
  }

  /** Whether the last attempt to connect was refused: then the process is gone. */
  public boolean isRefused() {
    return refusedSince != Times.NEVER;
  }

  /**
   * Starts the count of silence anew: the node gets a new task, and the time that it was silent in
   * the old one must not count.
   */
  public void giveCredit(long now) {
    if (unansweredSince != Times.NEVER || !command.isOpen()) {
      unansweredSince = now;
    }
    if (refusedSince != Times.NEVER) {
      refusedSince = now;
      lastRefusal = now;
    }
  }

  /** When the last connection broke, if there has been none since; else {@link Times#NEVER}. */
  public long brokenAt() {
    return command.isOpen() ? Times.NEVER : brokenAt;
  }

  public String localHost() {
    return localHost;
  }

  void pass(Archive archive) {
    command.pass(archive);
    pubsub.ifPresent(channel -> channel.pass(archive));
    localHost = archive.value(String.class, localHost);
    pending = archive.small(pending);
    lostAt = archive.number(lostAt);
    served = archive.flag(served);
    unansweredSince = archive.number(unansweredSince);
    lastPingSent = archive.number(lastPingSent);
    lastValidReply = archive.number(lastValidReply);
    lastReply = archive.number(lastReply);
    refusedSince = archive.number(refusedSince);
    lastRefusal = archive.number(lastRefusal);
    lockedOutOn = archive.number(lockedOutOn);
    untried = archive.flag(untried);
    brokenAt = archive.number(brokenAt);
    renewAt = archive.number(renewAt);
  }

  /** Whether the other end answers, but with a demand to log in. */
  public boolean isLockedOut() {
    return lockedOutOn != 0;
  }

  /** What clients may see of a link. One that the other end does not let in connects nobody. */
  public LinkView view() {
    boolean lockedOut = lockedOutOn != 0;
    return new LinkView(
        command.isOpen() && !lockedOut,
        lockedOut ? lastValidReply : lostAt,
        pending,
        unansweredSince,
        lastValidReply,
        lastReply);
  }
}
