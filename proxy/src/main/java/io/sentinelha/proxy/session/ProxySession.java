package io.sentinelha.proxy.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
 */
public final class ProxySession {
  /** The client is not read while this much waits for the server. */
  private static final int MAX_BACKLOG_BYTES = 64 << 10;

  /** The server is not read while this much waits for a confirmation. */
  private static final int MAX_GATED_BYTES = 4 * ReplyRelay.STREAMING_BYTES;

  private static final long NEVER = Long.MAX_VALUE;

  /** The channel of a PUBLISH that makes the following WAIT cover all earlier writes. */
  public static final String BARRIER_CHANNEL = "__sentinel__:barrier";

  /** The fate of the writes since the last WAIT, from best to worst. */
  private enum Unwaited {
    NONE,
    ON_THIS_CONNECTION,
    MOVED,
    POSSIBLY_LOST
  }

  private final SessionEffects effects;
  private final SessionLimits limits;
  private final ScriptRegistry scripts;
  private final CursorRegistry cursors;
  private final RequestLog requests;
  private final ReplyRelay replies;
  private final SessionState state = new SessionState();
  private final TransactionState transaction = new TransactionState();

  private @Nullable ServerLink link;
  private boolean connecting;
  private boolean held;
  private boolean passingThrough;
  private boolean inputEnded;
  private boolean closed;

  /** Requests from this offset on are not served, because the proxy is stopping. */
  private long stopAt = NEVER;

  private long waitingSince = NEVER;
  private Unwaited unwaited = Unwaited.NONE;
  private long answeredRequests;
  private long reservedStateBytes;

  /** The arguments of the exclusive command in flight. */
  private @Nullable List<String> exclusive;

  private int confirmationsLeft;
  private boolean partlyConfirmed;

  /** The oldest unanswered request, if it is a blocking command that has been prepared. */
  private @Nullable BlockingRequest blocking;

  public ProxySession(
      SessionEffects effects,
      SessionLimits limits,
      ScriptRegistry scripts,
      CursorRegistry cursors) {
    this.effects = effects;
    this.limits = limits;
    this.scripts = scripts;
    this.cursors = cursors;
    this.requests = new RequestLog(limits, effects);
    this.replies = new ReplyRelay(effects);
  }

  /** Takes over the buffer. */
  public void onClientData(ByteBuf data) {
    if (closed) {
      data.release();
      return;
    }
    requests.append(data);
    advance();
  }

  /** The client will send nothing more. What it has sent is still executed. */
  public void onClientInputEnded() {
    inputEnded = true;
    advance();
  }

  /**
   * A server connection is open.
   *
   * @param serverId identifies the server process
   * @param confirmsWrites whether replies to writes wait for {@link SessionEffects#confirmWrites}
   */
  public void onConnected(String serverId, boolean confirmsWrites) {
    ServerLink opened = new ServerLink(serverId, confirmsWrites);
    state.replay(opened.internals);
    transaction.replay(requests, opened.internals);
    link = opened;
    connecting = false;
    advance();
  }

  /** Takes over the buffer. */
  public void onServerData(ByteBuf data) {
    replies.append(data);
    relay();
  }

  public void onServerWritable(boolean writable) {
    if (link != null) {
      link.writable = writable;
      advance();
    }
  }

  /** The server connection has ended, or its server can no longer be trusted. */
  public void onServerLost() {
    dropLink();
    advance();
  }

  public void onConfirmed(boolean confirmed) {
    if (link != null && link.gate != null) {
      link.gate.onConfirmed(confirmed);
      relay();
    }
  }

  /** If the server refused, a blocked write stays until the server's demotion releases it. */
  public void onUnblockAnswered(boolean accepted) {
    if (link != null) {
      link.unblockAnswered(accepted);
    }
  }

  public boolean needsTick() {
    return waitingSince != NEVER || blocking != null;
  }

  /** Checks the deadline of waiting requests, and repeats CLIENT UNBLOCK if it came too early. */
  public void onTick() {
    if (waitingSince != NEVER
        && effects.nowMillis() - waitingSince >= limits.holdMillis()
        && isIdle()) {
      failWaitingRequests();
      advance();
    }
    unblockIfNeeded();
  }

  /** Stops forwarding at the next command boundary. */
  public void hold() {
    if (!held && link != null) {
      link.forgetUnblockRefusal();
    }
    held = true;
    unblockIfNeeded();
  }

  public void release() {
    held = false;
    advance();
  }

  /** Gives up the server connection once its outstanding replies and messages have arrived. */
  public void leave() {
    if (link != null) {
      link.leaving = true;
      unblockIfNeeded();
      advance();
    }
  }

  /** Ends the session after the requests received so far and an open transaction. */
  public void stop() {
    stopAt = Math.min(stopAt, requests.end());
    unblockIfNeeded();
    advance();
  }

  /** Ends the session at once and frees its buffers. */
  public void close() {
    if (!closed) {
      closed = true;
      link = null;
      requests.flush();
      requests.close();
      limits.budget().release(reservedStateBytes);
      replies.reset();
      effects.closeClient();
      effects.disconnect();
    }
  }

  /**
   * Whether a held session lets the switch take its next step: no effect is in flight on the
   * current server, and a subscriber is subscribed there.
   */
  public boolean isQuiet() {
    if (closed || passingThrough) {
      return true;
    }
    if (link == null || link.leaving) {
      return !state.isSubscribed();
    }
    return link.running() == null
        && (isIdle() || isBlockedRead() || (isBlockedWrite() && !link.canUnblock()));
  }

  /**
   * Whether to read from the client. One that is not reading its replies is read up to the hard
   * limit, because it may not begin to read before it has written everything.
   */
  public boolean wantsClientData(boolean clientIsReading) {
    return requests.unsentBytes() < MAX_BACKLOG_BYTES
        || !clientIsReading
        || (!passingThrough && isNextIncomplete());
  }

  private boolean isNextIncomplete() {
    CommandKind next = requests.next();
    return next == null || next == CommandKind.REJECTED;
  }

  public boolean wantsServerData() {
    return replies.end() - replies.offset() < MAX_GATED_BYTES;
  }

  /** The number of requests that a server has answered since the last call. */
  public long takeAnsweredCount() {
    long count = answeredRequests;
    answeredRequests = 0;
    return count;
  }

  private boolean isIdle() {
    return requests.inFlight() == 0 && !replies.isMidReply();
  }

  private boolean isBlockedWrite() {
    return blocking != null && exclusive != null && requests.kind(0).hasEffect();
  }

  /** A blocked read needs no unblocking: it is abandoned and sent again. */
  private boolean isBlockedRead() {
    return blocking != null && exclusive != null && !isBlockedWrite() && !replies.isMidReply();
  }

  private void unblockIfNeeded() {
    if (link != null && (held || link.leaving || stopAt != NEVER) && isBlockedWrite()) {
      link.unblock(effects);
    }
  }

  // From the client to the server.

  private void advance() {
    boolean progress = true;
    while (progress && !closed) {
      progress = step();
    }
    if (!closed) {
      requests.flush();
      long needed = transaction.isOpen() ? transaction.bodyStart() : requests.answered();
      requests.trim(requests.isKept(needed) ? needed : requests.answered(), exclusive == null);
      replies.flush();
    }
  }

  /** Takes one step if one is possible. */
  private boolean step() {
    ServerLink server = link;
    if (passingThrough) {
      passThrough();
      return false;
    }
    if (server != null && server.runInternals(effects)) {
      return false;
    }
    if (server != null && server.leaving) {
      return stepTowardsLeaving(server);
    }
    CommandKind kind = requests.next();
    if (mustEnd(kind)) {
      close();
      return false;
    }
    if (server == null && (state.isSubscribed() || state.isTracking())) {
      connect();
    }
    if (kind == null || exclusive != null || isStopped()) {
      return false;
    }
    if (kind.isLocal()) {
      return isIdle() && handleLocally(kind);
    }
    if (server == null || held) {
      waitingSince = Math.min(waitingSince, effects.nowMillis());
      connect();
      return false;
    }
    if (!server.writable || !requests.reserveSlot()) {
      return false;
    }
    if (!isExclusive(kind, server)) {
      requests.send(kind);
      return true;
    }
    return isIdle() && sendExclusive(kind, server);
  }

  private void connect() {
    if (link == null && !connecting) {
      connecting = true;
      effects.connect();
    }
  }

  private void passThrough() {
    if (link == null || link.leaving) {
      abandon();
    } else if (link.writable) {
      requests.sendRaw();
    }
    if (stopAt != NEVER || (inputEnded && requests.unsentBytes() == 0)) {
      close();
    }
  }

  private boolean isStopped() {
    return requests.sent() >= stopAt && !(transaction.isOpen() && isIdle());
  }

  private boolean mustEnd(@Nullable CommandKind next) {
    if (!inputEnded && stopAt == NEVER) {
      return false;
    }
    if (!isIdle()) {
      return isBlockedRead() || (inputEnded && isBlockedWrite());
    }
    return isStopped()
        || (next == null ? inputEnded : stopAt != NEVER && next.blocks() && !transaction.isOpen());
  }

  private boolean stepTowardsLeaving(ServerLink server) {
    if (!isIdle() && !isBlockedRead()) {
      return false;
    }
    if (state.isSubscribed() && isIdle() && !server.flushing) {
      // The reply follows every message that was published on this server.
      server.flushing = true;
      server.internals.add(InternalCommand.query(reply -> {}, "PING"));
    } else {
      dropLink();
    }
    return true;
  }

  private boolean handleLocally(CommandKind kind) {
    switch (kind) {
      case EMPTY -> {
        requests.take(kind);
        requests.acknowledge();
      }
      case QUIT -> closeWith(ProxyReplies.OK);
      case REJECTED -> reject(ProxyReplies.error(requests.rejection()));
      default -> {
        effects.count(Incident.REJECTED);
        close();
      }
    }
    return true;
  }

  private boolean isExclusive(CommandKind kind, ServerLink server) {
    return switch (kind) {
      case READ, WRITE -> false;
      case MULTI -> !transaction.isPermitted();
      case EXEC -> transaction.isWatchLost();
      case SCAN -> cursors.isForeign(requests.nextArguments(), server.serverId);
      default -> kind.blocks() || kind.changesSession();
    };
  }

  private boolean sendExclusive(CommandKind kind, ServerLink server) {
    List<String> args = requests.nextArguments();
    boolean queued = transaction.isOpen() && kind.isQueued();
    if (kind == CommandKind.PASS_THROUGH
        || (queued && (kind == CommandKind.LOGIN || kind == CommandKind.SUBSCRIPTION))) {
      if (server.gate != null) {
        reject(ProxyReplies.CANNOT_CONFIRM);
      }
      passingThrough = true;
      replies.passRaw();
    } else if (kind.blocks() && !queued) {
      sendBlocking(kind, args, server);
    } else if (kind == CommandKind.EXEC && transaction.isOpen()) {
      sendInstead(CommandKind.DISCARD, args, InternalCommand.encode(List.of("DISCARD")));
    } else if (kind == CommandKind.SCAN) {
      sendInstead(kind, args, InternalCommand.encode(CursorRegistry.restarted(args)));
    } else {
      confirmationsLeft = kind == CommandKind.SUBSCRIPTION ? state.confirmations(args) : 0;
      exclusive = args;
      requests.send(kind);
    }
    return true;
  }

  private void sendInstead(CommandKind kind, List<String> args, byte[] replacement) {
    exclusive = args;
    requests.take(kind);
    effects.toServer(Unpooled.wrappedBuffer(replacement));
  }

  private void sendBlocking(CommandKind kind, List<String> args, ServerLink server) {
    if (kind == CommandKind.WAIT && unwaited == Unwaited.POSSIBLY_LOST) {
      // This server would count replicas that may never have had the writes.
      requests.take(kind);
      replies.inject(ProxyReplies.noCopies(CommandClassifier.keyword(args, 0)));
      acknowledge(kind, false);
      return;
    }
    if (blocking == null) {
      blocking = new BlockingRequest(args, effects.nowMillis());
      blocking.resolveLastIds(server.internals);
    }
    if (kind == CommandKind.BLOCKING_WRITE) {
      server.askClientId();
    } else if (kind == CommandKind.WAIT && unwaited == Unwaited.MOVED) {
      unwaited = Unwaited.ON_THIS_CONNECTION;
      server.internals.add(InternalCommand.query(reply -> {}, "PUBLISH", BARRIER_CHANNEL, ""));
    }
    if (server.internals.isEmpty()) {
      waitingSince = NEVER;
      sendInstead(kind, args, blocking.encode(effects.nowMillis()));
    }
  }

  // From the server to the client.

  private void relay() {
    if (passingThrough) {
      replies.passRaw();
    } else {
      try {
        boolean progress = true;
        while (progress && link != null && !link.finished && replies.next()) {
          progress = onReply(link);
        }
      } catch (ProtocolException e) {
        abandon();
      }
    }
    if (link != null && link.finished) {
      dropLink();
    }
    advance();
  }

  /** Returns false if the reply must wait. */
  private boolean onReply(ServerLink server) {
    InternalCommand internal = server.running();
    if (isMessage(internal != null || exclusive != null)) {
      replies.pass(true);
    } else if (internal != null) {
      onInternalReply(internal, server);
    } else if (requests.inFlight() == 0) {
      replies.pass(true); // The server explains why it is about to hang up.
      abandon();
    } else if (blocking != null && replies.isError() && wasInterrupted(server)) {
      replies.pass(false);
      exclusive = null;
      requests.rewind();
    } else {
      return onClientReply(requests.kind(0), server);
    }
    return true;
  }

  /** Whether the server sent this on its own, and not in answer to a request. */
  private boolean isMessage(boolean mayConfirm) {
    byte type = replies.type();
    if (type == '>') {
      return !(mayConfirm && replies.firstTextEndsWith("subscribe"));
    }
    return type == '*'
        && !state.isResp3()
        && state.isSubscribed()
        && replies.firstTextEndsWith("message");
  }

  private void onInternalReply(InternalCommand internal, ServerLink server) {
    String error = replies.isError() ? replies.firstText() : null;
    if (internal.onReply(replies)) {
      server.internalAnswered();
    }
    replies.pass(false);
    if (error == null || !internal.isRequired()) {
      return;
    }
    if (error.startsWith("LOADING") || error.startsWith("BUSY") || server.leaving) {
      server.finished = true;
    } else {
      effects.count(Incident.SESSION_LOST);
      closeWith(ProxyReplies.cannotRestore(error));
    }
  }

  /** Whether the error says that the switch ended a blocking command before it had any effect. */
  private boolean wasInterrupted(ServerLink server) {
    String error = replies.firstText();
    server.finished = error.startsWith("UNBLOCKED force unblock");
    return server.finished
        || (error.startsWith("UNBLOCKED client unblocked")
            && server.expectsUnblock(effects.nowMillis()));
  }

  private boolean onClientReply(CommandKind kind, ServerLink server) {
    boolean isError = replies.isError();
    boolean executed = !isError && !(transaction.isOpen() && kind.isQueued());
    String replacement = null;
    if (server.gate != null && executed && kind.writes()) {
      WriteGate.Verdict verdict = server.gate.check(replies, effects);
      if (verdict == WriteGate.Verdict.PENDING) {
        return false;
      }
      if (verdict == WriteGate.Verdict.UNCONFIRMED) {
        effects.count(Incident.NOT_REPLICATED);
        replacement = ProxyReplies.NOT_REPLICATED;
      }
    }
    if (executed && confirmationsLeft > 1) {
      confirmationsLeft--;
      partlyConfirmed = true;
      replies.pass(true);
      return true;
    }
    if (kind == CommandKind.DISCARD && exclusive != null) { // It was sent in place of EXEC.
      replacement = ProxyReplies.abortedExec(state.isResp3());
    }
    learn(kind, executed, server);
    replies.pass(replacement == null);
    if (replacement != null) {
      replies.inject(replacement);
    }
    answeredRequests++;
    acknowledge(kind, isError);
    if (kind.changesSession() || (!kind.isQueued() && reservedStateBytes > 0)) {
      reserveState();
    }
    return true;
  }

  /** Counts what is kept for a replay against the limits of this client and of all clients. */
  private void reserveState() {
    long bytes = state.retainedBytes() + transaction.retainedBytes();
    limits.budget().release(reservedStateBytes);
    reservedStateBytes = 0;
    if (bytes > limits.maxRequestBytes()) {
      reject(ProxyReplies.STATE_TOO_LARGE);
    } else if (limits.budget().reserve(bytes)) {
      reservedStateBytes = bytes;
    } else {
      reject(ProxyReplies.error(ProxyReplies.BUFFERS_FULL_MESSAGE));
    }
  }

  /** Records what the current reply says about the session and the server. */
  private void learn(CommandKind kind, boolean executed, ServerLink server) {
    if (!transaction.isOpen() ? kind != CommandKind.MULTI : !kind.isQueued()) {
      state.commandEnded();
    }
    if (executed && kind.writes() && unwaited != Unwaited.POSSIBLY_LOST) {
      unwaited = Unwaited.ON_THIS_CONNECTION;
    }
    switch (kind) {
      case EVAL, SCRIPT -> {
        if (!replies.isError() || (kind == CommandKind.EVAL && mayHaveCompiled())) {
          scripts.record(requests.oldestArguments(3));
        }
      }
      case SCAN -> {
        if (executed) {
          cursors.advance(requests.oldestArguments(3), replies.firstText(), server.serverId);
        }
      }
      case EXEC -> {
        if (executed && !replies.isNull()) {
          transaction.queuedSettings().forEach(args -> state.apply(CommandKind.SETTING, args));
        }
      }
      default -> {
        if (exclusive != null && kind.changesSession() && !replies.isError()) {
          changeSession(kind, exclusive, executed, server);
        }
      }
    }
  }

  /** A script that failed is cached too, but a client without permission must not add any. */
  private boolean mayHaveCompiled() {
    String error = replies.firstText();
    return !error.startsWith("NOAUTH") && !error.startsWith("NOPERM");
  }

  private void changeSession(
      CommandKind kind, List<String> args, boolean executed, ServerLink server) {
    if (!executed) {
      transaction.queueSetting(args);
      return;
    }
    state.apply(kind, args);
    if (kind == CommandKind.LOGIN || kind == CommandKind.RESET) {
      transaction.userChanged();
      server.userChanged();
    }
  }

  /** The oldest request in flight has its reply. */
  private void acknowledge(CommandKind kind, boolean isError) {
    if (kind == CommandKind.WAIT && !isError && !transaction.isOpen()) {
      unwaited = Unwaited.NONE;
    }
    requests.acknowledge();
    transaction.onReply(kind, isError, requests.answered());
    exclusive = null;
    blocking = null;
    confirmationsLeft = 0;
    partlyConfirmed = false;
    waitingSince = NEVER;
  }

  // Without a server.

  private void dropLink() {
    if (link == null) {
      return;
    }
    if (passingThrough || replies.isMidReply() || partlyConfirmed || !state.isMovable()) {
      abandon();
      return;
    }
    if (unwaited != Unwaited.NONE && unwaited != Unwaited.POSSIBLY_LOST) {
      unwaited = held ? Unwaited.MOVED : Unwaited.POSSIBLY_LOST;
    }
    link = null;
    effects.disconnect();
    replies.reset();
    for (int doubtful = countDoubtful(); doubtful > 0 || isOldestForgotten(); doubtful--) {
      failOldest(ProxyReplies.OUTCOME_UNKNOWN, Incident.OUTCOME_UNKNOWN);
      if (closed) {
        return;
      }
    }
    exclusive = null;
    confirmationsLeft = 0;
    requests.rewind();
    if (state.isTracking() && state.isResp3()) {
      replies.inject(ProxyReplies.INVALIDATE_ALL);
    }
  }

  private boolean isOldestForgotten() {
    return !requests.isKept(requests.answered());
  }

  /** The number of requests in flight, up to the last one that may have had an effect. */
  private int countDoubtful() {
    int count = 0;
    boolean inTransaction = transaction.isOpen();
    for (int i = 0; i < requests.inFlight(); i++) {
      CommandKind kind = requests.kind(i);
      if (kind == CommandKind.EXEC ? inTransaction : !inTransaction && kind.hasEffect()) {
        count = i + 1;
      }
      inTransaction =
          kind == CommandKind.MULTI
              || (inTransaction && kind != CommandKind.EXEC && kind != CommandKind.DISCARD);
    }
    return count;
  }

  private void failWaitingRequests() {
    dropLink(); // Its transaction state would no longer match what the client is told.
    CommandKind kind;
    while (!closed && (kind = requests.next()) != null) {
      if (kind.isLocal()) {
        handleLocally(kind);
      } else if (kind.changesSession()) {
        // The commands behind it would run as the wrong user or in the wrong database.
        effects.count(Incident.TIMED_OUT);
        closeWith(ProxyReplies.NO_SERVER);
      } else {
        requests.take(kind);
        failOldest(ProxyReplies.NO_SERVER, Incident.TIMED_OUT);
      }
    }
    waitingSince = NEVER;
  }

  /**
   * Answers the oldest request without a server. A transaction fails only at its EXEC: after a
   * failed MULTI, the rest of it would be executed command by command.
   */
  private void failOldest(String error, Incident incident) {
    CommandKind kind = requests.kind(0);
    boolean open = transaction.isOpen();
    boolean succeeds =
        switch (kind) {
          case MULTI, WATCH -> !open;
          case DISCARD -> open;
          case EXEC -> false;
          case UNWATCH -> true;
          default -> open;
        };
    if (succeeds) {
      replies.inject(open && kind.isQueued() ? ProxyReplies.QUEUED : ProxyReplies.OK);
    } else {
      effects.count(incident);
      replies.inject(error);
    }
    boolean dropsSettings = kind == CommandKind.EXEC && !transaction.queuedSettings().isEmpty();
    acknowledge(kind, !succeeds);
    if (dropsSettings) {
      abandon(); // The commands behind it could run in the wrong database.
    }
  }

  private void abandon() {
    effects.count(Incident.SESSION_LOST);
    close();
  }

  private void reject(String error) {
    effects.count(Incident.REJECTED);
    closeWith(error);
  }

  private void closeWith(String reply) {
    replies.inject(reply);
    close();
  }
}
