package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionContext.NEVER;

import io.netty.buffer.ByteBuf;
import io.sentinelha.proxy.session.LinkState.Unlinked;
import io.sentinelha.proxy.session.ServerLink.Phase;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One client's session, which outlives its server connections. Three rules keep it correct:
 *
 * <ol>
 *   <li>Ordinary commands are pipelined. A command that blocks or changes the session is
 *       <em>exclusive</em>: nothing else is in flight with it. The state of the session is
 *       therefore always known from replies, and never guessed from requests.
 *   <li>A new connection gets that state replayed before it gets a request of the client.
 *   <li>When a connection is lost, the requests up to the last one that may have had an effect
 *       fail, and the others are sent again. A read before such a write fails too, because it could
 *       otherwise see the result of a later command. A read survives one failed server only.
 * </ol>
 *
 * <p>A planned switch is {@link #hold}, {@link #leave}, {@link #release}. Nothing is in flight when
 * the connection ends, so the third rule has nothing to fail.
 *
 * <p>This class takes the events. {@link RequestDispatcher} applies the first two rules, {@link
 * LinkRecovery} the third, and {@link ReplyMatcher} handles what the server sends.
 */
public final class ProxySession {
  /** The client is not read while this much waits for the server. */
  private static final int MAX_BACKLOG_BYTES = 64 << 10;

  /** The server is not read while this much waits for a confirmation. */
  private static final int MAX_GATED_BYTES = 4 * ReplyRelay.STREAMING_BYTES;

  /** The channel of a PUBLISH that makes the following WAIT cover all earlier writes. */
  public static final String BARRIER_CHANNEL = "__sentinel__:barrier";

  private final SessionContext session;
  private final LocalResponder responder;
  private final LinkRecovery recovery;
  private final RequestDispatcher dispatcher;
  private final ReplyMatcher matcher;
  private final SubscriberHandover subscriber;

  public ProxySession(
      SessionEffects effects,
      SessionLimits limits,
      ScriptRegistry scripts,
      Supplier<CommandClassifier> commands) {
    session = new SessionContext(effects, limits, commands);
    responder = new LocalResponder(session);
    subscriber = new SubscriberHandover(session);
    recovery = new LinkRecovery(session, responder, subscriber);
    dispatcher = new RequestDispatcher(session, responder, recovery, subscriber, scripts);
    matcher = new ReplyMatcher(session, new StateTracker(session, scripts), recovery);
  }

  /** Takes over the buffer. */
  public void onClientData(ByteBuf data) {
    if (session.isEnded()) {
      data.release();
      return;
    }
    session.requests.append(data);
    dispatcher.advance();
  }

  /** The client will send nothing more. What it has sent is executed, unless it has to wait. */
  public void onClientInputEnded() {
    session.inputEnded = true;
    dispatcher.advance();
  }

  public void onClientWritable(boolean writable) {
    session.clientReads = writable;
    dispatcher.advance();
  }

  public void onConnected(ServerInfo server) {
    recovery.beforeConnecting(server);
    if (session.state.observesOwnEvents() && !server.has(ServerInfo.Trait.PREPARED)) {
      abandon(); // Keys may have expired on that server while the client was not subscribed there.
    }
    if (!session.isEnded()) {
      ServerLink opened = new ServerLink(server, session.replies.end());
      if (!server.has(ServerInfo.Trait.PREPARED)) {
        session.state.replay(opened.internals);
      }
      session.transaction.replay(session.requests, opened.internals);
      session.linkState = opened;
      dispatcher.advance();
    }
  }

  /** No server takes a connection now. The attempts go on. */
  public void onNoServer() {
    if (session.linkState == Unlinked.CONNECTING) {
      session.linkState = Unlinked.AWAITING_SERVER;
      dispatcher.advance();
    }
  }

  /** Takes over the buffer. */
  public void onServerData(ByteBuf data) {
    session.reachedServer = true;
    session.replies.append(data);
    matcher.relay();
    dispatcher.advance();
  }

  /** Takes over the replies to all requests of {@link SessionEffects#toShared}. */
  public void onSharedReplies(ByteBuf replies) {
    if (session.linkState instanceof ServerLink link) {
      link.sharing.onAnswered();
    }
    onServerData(replies);
  }

  public void onServerWritable(boolean writable) {
    if (session.linkState instanceof ServerLink link) {
      link.writable = writable;
      dispatcher.advance();
    }
  }

  /**
   * The server has closed the connection, and all its data has been passed in.
   *
   * @return whether the session waits for {@link #onServerLost} to tell it why
   */
  public boolean onServerClosed() {
    if (!(session.linkState instanceof ServerLink link)) {
      return false;
    }
    if (link.phase == Phase.PASSING_THROUGH) {
      session.close();
      return false;
    }
    boolean wasLeaving = link.isLeaving();
    link.phase = Phase.CLOSED;
    if (wasLeaving) {
      onServerLost(LinkLoss.SWITCH);
    }
    return !wasLeaving;
  }

  public void onServerLost(LinkLoss loss) {
    recovery.dropLink(loss);
    dispatcher.advance();
  }

  public void onConfirmed(boolean confirmed) {
    if (session.linkState instanceof ServerLink link && link.gate != null) {
      link.gate.onConfirmed(confirmed);
      matcher.relay();
      dispatcher.advance();
    }
  }

  /** If the server refused, a blocked write stays until the server's demotion releases it. */
  public void onUnblockAnswered(boolean accepted) {
    if (session.linkState instanceof ServerLink link) {
      link.unblockAnswered(accepted);
    }
  }

  public boolean needsTick() {
    return session.waitingSince != NEVER || session.blocking != null;
  }

  /** Checks the deadlines, and repeats CLIENT UNBLOCK if it came too early. */
  public void onTick() {
    if (session.waitingSince != NEVER
        && session.effects.nowMillis() - session.waitingSince
            >= session.limits.holdMillis().getAsLong()) {
      failWaitingRequests();
    }
    if (session.linkState instanceof ServerLink link
        && link.isLeaving()
        && subscriber.isTooSlow()) {
      session.abandon();
    }
    if (!session.isEnded()) {
      session.notices.update();
    }
    dispatcher.unblockIfNeeded();
  }

  /** Answers the requests that wait for a server with an error. */
  public void failWaitingRequests() {
    if (session.waitingSince != NEVER && session.isIdle()) {
      // The connection's transaction state would no longer match what the client is told.
      recovery.dropLink(LinkLoss.GIVEN_UP);
      responder.failWaitingRequests();
      dispatcher.advance();
    }
  }

  /** Stops forwarding at the next command boundary. */
  public void hold() {
    if (!session.held) {
      session.held = true;
      subscriber.onHold();
      if (session.linkState instanceof ServerLink link) {
        link.forgetUnblockRefusal();
      }
      dispatcher.advance();
    }
    dispatcher.unblockIfNeeded();
  }

  public void release() {
    if (session.held && subscriber.isLeftBehind()) {
      abandon();
    }
    session.held = false;
    session.publishingHeld = false;
    dispatcher.advance();
  }

  /**
   * Narrows a hold to the requests that may publish. A subscriber stays held until it has moved, so
   * this must be repeated. So does an open transaction, which may have queued a PUBLISH.
   */
  public void holdOnlyPublishing() {
    session.publishingHeld = true;
    if (!session.held) {
      return;
    }
    if (subscriber.isLeftBehind()) {
      if (session.state.observesKeys()) {
        abandon();
      }
    } else if (!session.transaction.isOpen() && (session.isIdle() || session.blocking != null)) {
      session.held = false;
      dispatcher.advance();
    }
  }

  public boolean isHeld() {
    return session.held;
  }

  /** Whether a held session would miss nothing if writes resumed before it has moved. */
  public boolean canMoveLater() {
    boolean isAtRest =
        session.linkState instanceof ServerLink link
            ? (link.phase == Phase.SERVING || link.phase == Phase.CLOSED) && !link.hasInternals()
            : !session.isEnded();
    return session.held
        && isAtRest
        // A blocked subscriber cannot be asked with a PING for its last messages.
        && (session.isIdle() || (session.isBlockedRead() && !session.state.isSubscribed()))
        && (session.blocking != null || session.requests.unsentBytes() == 0)
        && session.state.isMovable()
        && !session.state.isTracking()
        && !session.state.observesKeys();
  }

  /** Whether the session is leaving a server, or is not yet served by the next one. */
  public boolean isMoving() {
    return !session.isEnded() && session.linkState != Unlinked.IDLE && !session.isIn(Phase.SERVING);
  }

  /** Disconnects a client that could not be moved in time. */
  public void abandon() {
    if (!session.isEnded()) {
      session.abandon();
    }
  }

  /** Whether a {@link SpareSubscription} can stand in for the next connection. */
  public boolean canPrepare() {
    return !session.isEnded()
        && session.state.isSubscribed()
        && session.state.isMovable()
        && !session.state.isTracking();
  }

  public SpareSubscription prepare(boolean showsCertificate, Consumer<byte[]> toServer) {
    return new SpareSubscription(session, showsCertificate, toServer);
  }

  /** Gives up the server connection once its outstanding replies and messages have arrived. */
  public void leave() {
    if (!(session.linkState instanceof ServerLink link)) {
      return;
    }
    switch (link.phase) {
      case RESTORING, SERVING -> link.phase = Phase.LEAVING;
      case PASSING_THROUGH -> session.abandon();
      case CLOSED -> recovery.dropLink(LinkLoss.SWITCH);
      case LEAVING, FLUSHING, FINISHED -> {}
    }
    dispatcher.unblockIfNeeded();
    dispatcher.advance();
  }

  /** Gives up a server that has stopped answering, unless the client would get an error. */
  public void flee() {
    if (session.linkState instanceof ServerLink link && recovery.isLossHarmless(link)) {
      onServerLost(LinkLoss.GIVEN_UP);
    }
  }

  /** Whether the client would not notice a change of its server. */
  public boolean isFreeToMove() {
    return session.isIn(Phase.SERVING)
        && session.blocking == null
        && session.state.isMovable()
        && !session.state.isSubscribed()
        && !session.state.isTracking()
        && !session.transaction.isInUse();
  }

  /**
   * Ends the session after the requests received so far and an open transaction. A client that
   * takes notifications, and would lose nothing, is instead asked to leave within so many seconds.
   *
   * @param address where clients reach the next proxy, as HOST:PORT
   */
  public void stop(long seconds, Optional<String> address) {
    if (!session.notices.planMove(seconds, address)) {
      dispatcher.stop();
    }
    dispatcher.unblockIfNeeded();
    dispatcher.advance();
  }

  /**
   * Whether a held session lets the switch take its next step: no effect is in flight on the
   * current server, and a subscriber is subscribed there.
   */
  public boolean isQuiet() {
    if (!(session.linkState instanceof ServerLink link)) {
      return session.isEnded() || !session.state.isSubscribed();
    }
    return switch (link.phase) {
      case PASSING_THROUGH -> true;
      case RESTORING -> false;
      case LEAVING, FLUSHING, FINISHED, CLOSED -> !session.state.isSubscribed();
      case SERVING ->
          (subscriber.isTooSlow() && session.requests.inFlight() == 0)
              || (link.running() == null
                  && (session.isIdle()
                      || session.isBlockedRead()
                      || (session.isBlockedWrite() && !link.canUnblock())));
    };
  }

  /**
   * Whether to read from the client. One that is not reading its replies is read up to the hard
   * limit, because it may not begin to read before it has written everything.
   */
  public boolean wantsClientData() {
    return session.requests.unsentBytes() < MAX_BACKLOG_BYTES || needsClientData();
  }

  /** Whether the requests that wait in the proxy cannot leave it unless more is read. */
  public boolean needsClientData() {
    if (!session.clientReads) {
      return true;
    }
    if (session.isIn(Phase.PASSING_THROUGH)) {
      return false;
    }
    CommandKind next = session.requests.next();
    return next == null || next == CommandKind.REJECTED;
  }

  /** Whether a complete request keeps its memory until the server answers, and does not block. */
  public boolean awaitsReply() {
    return session.blocking == null
        && session.clientReads
        && (session.requests.inFlight() > 0 || !needsClientData());
  }

  /** Whether the time until the next reply says nothing about the server's speed. */
  public boolean waitsByDesign() {
    return session.blocking != null
        || session.isIn(Phase.PASSING_THROUGH)
        || session.isReplySkipped();
  }

  public boolean isSubscribed() {
    return session.state.isSubscribed();
  }

  /** Whether it can change its server only by a {@link SpareSubscription}. */
  public boolean needsSpare() {
    return session.state.observesOwnEvents();
  }

  public long unsentBytes() {
    return session.requests.unsentBytes();
  }

  /** Whether the client is waiting neither for a reply nor for messages. */
  public boolean expectsNothing() {
    return session.isIdle()
        && session.waitingSince == NEVER
        && !session.state.isSubscribed()
        && !session.isIn(Phase.PASSING_THROUGH);
  }

  /** Whether the session has ended after the server had answered all that it was sent. */
  public boolean hasEndedIdle() {
    return session.endedIdle;
  }

  public boolean wantsServerData() {
    return session.replies.end() - session.replies.offset() < MAX_GATED_BYTES;
  }

  /** The number of requests that a server has answered since the last call. */
  public long takeAnsweredCount() {
    return matcher.takeAnsweredCount();
  }

  /** Ends the session at once and frees its buffers. */
  public void close() {
    session.close();
  }
}
