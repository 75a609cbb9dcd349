package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionContext.NEVER;

import io.netty.buffer.ByteBuf;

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
 *       otherwise see the result of a later command.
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

  public ProxySession(
      SessionEffects effects,
      SessionLimits limits,
      ScriptRegistry scripts,
      CursorRegistry cursors) {
    session = new SessionContext(effects, limits);
    responder = new LocalResponder(session);
    recovery = new LinkRecovery(session, responder);
    dispatcher = new RequestDispatcher(session, responder, recovery, cursors);
    matcher = new ReplyMatcher(session, new StateTracker(session, scripts, cursors), recovery);
  }

  /** Takes over the buffer. */
  public void onClientData(ByteBuf data) {
    if (session.closed) {
      data.release();
      return;
    }
    session.requests.append(data);
    dispatcher.advance();
  }

  /** The client will send nothing more. What it has sent is still executed. */
  public void onClientInputEnded() {
    dispatcher.endInput();
    dispatcher.advance();
  }

  /**
   * A server connection is open.
   *
   * @param serverId identifies the server process
   * @param confirmsWrites whether replies to writes wait for {@link SessionEffects#confirmWrites}
   */
  public void onConnected(String serverId, boolean confirmsWrites) {
    ServerLink opened = new ServerLink(serverId, confirmsWrites);
    session.state.replay(opened.internals);
    session.transaction.replay(session.requests, opened.internals);
    session.link = opened;
    session.connecting = false;
    dispatcher.advance();
  }

  /** Takes over the buffer. */
  public void onServerData(ByteBuf data) {
    session.replies.append(data);
    matcher.relay();
    dispatcher.advance();
  }

  public void onServerWritable(boolean writable) {
    if (session.link != null) {
      session.link.writable = writable;
      dispatcher.advance();
    }
  }

  /** The server connection has ended, or its server can no longer be trusted. */
  public void onServerLost() {
    recovery.dropLink();
    dispatcher.advance();
  }

  public void onConfirmed(boolean confirmed) {
    if (session.link != null && session.link.gate != null) {
      session.link.gate.onConfirmed(confirmed);
      matcher.relay();
      dispatcher.advance();
    }
  }

  /** If the server refused, a blocked write stays until the server's demotion releases it. */
  public void onUnblockAnswered(boolean accepted) {
    if (session.link != null) {
      session.link.unblockAnswered(accepted);
    }
  }

  public boolean needsTick() {
    return session.waitingSince != NEVER || session.blocking != null;
  }

  /** Checks the deadline of waiting requests, and repeats CLIENT UNBLOCK if it came too early. */
  public void onTick() {
    if (session.waitingSince != NEVER
        && session.effects.nowMillis() - session.waitingSince >= session.limits.holdMillis()
        && session.isIdle()) {
      recovery.dropLink(); // Its transaction state would no longer match what the client is told.
      responder.failWaitingRequests();
      dispatcher.advance();
    }
    dispatcher.unblockIfNeeded();
  }

  /** Stops forwarding at the next command boundary. */
  public void hold() {
    if (!session.held && session.link != null) {
      session.link.forgetUnblockRefusal();
    }
    session.held = true;
    dispatcher.unblockIfNeeded();
  }

  public void release() {
    session.held = false;
    dispatcher.advance();
  }

  /** Gives up the server connection once its outstanding replies and messages have arrived. */
  public void leave() {
    if (session.link != null) {
      session.link.leaving = true;
      dispatcher.unblockIfNeeded();
      dispatcher.advance();
    }
  }

  /** Ends the session after the requests received so far and an open transaction. */
  public void stop() {
    dispatcher.stop();
    dispatcher.unblockIfNeeded();
    dispatcher.advance();
  }

  /**
   * Whether a held session lets the switch take its next step: no effect is in flight on the
   * current server, and a subscriber is subscribed there.
   */
  public boolean isQuiet() {
    if (session.closed || session.passingThrough) {
      return true;
    }
    if (session.link == null || session.link.leaving) {
      return !session.state.isSubscribed();
    }
    return session.link.running() == null
        && (session.isIdle()
            || session.isBlockedRead()
            || (session.isBlockedWrite() && !session.link.canUnblock()));
  }

  /**
   * Whether to read from the client. One that is not reading its replies is read up to the hard
   * limit, because it may not begin to read before it has written everything.
   */
  public boolean wantsClientData(boolean clientIsReading) {
    return session.requests.unsentBytes() < MAX_BACKLOG_BYTES
        || !clientIsReading
        || (!session.passingThrough && isNextIncomplete());
  }

  private boolean isNextIncomplete() {
    CommandKind next = session.requests.next();
    return next == null || next == CommandKind.REJECTED;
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
