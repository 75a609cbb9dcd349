package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionContext.NEVER;

import io.netty.buffer.Unpooled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides when a session's next request goes to the server, and in which form. */
final class RequestDispatcher {
  private final SessionContext session;
  private final LocalResponder responder;
  private final LinkRecovery recovery;
  private final CursorRegistry cursors;
  private final RequestLog requests;
  private boolean inputEnded;

  /** Requests from this offset on are not served, because the proxy is stopping. */
  private long stopAt = NEVER;

  RequestDispatcher(
      SessionContext session,
      LocalResponder responder,
      LinkRecovery recovery,
      CursorRegistry cursors) {
    this.session = session;
    this.responder = responder;
    this.recovery = recovery;
    this.cursors = cursors;
    this.requests = session.requests;
  }

  void endInput() {
    inputEnded = true;
  }

  void stop() {
    stopAt = Math.min(stopAt, requests.end());
  }

  /** Sends and answers all that is possible now, and writes to both sides. */
  void advance() {
    boolean progress = true;
    while (progress && !session.closed) {
      progress = step();
    }
    if (!session.closed) {
      requests.flush();
      long needed =
          session.transaction.isOpen() ? session.transaction.bodyStart() : requests.answered();
      requests.trim(
          requests.isKept(needed) ? needed : requests.answered(), session.exclusive == null);
      session.replies.flush();
    }
  }

  void unblockIfNeeded() {
    if (session.link != null
        && (session.held || session.link.leaving || stopAt != NEVER)
        && session.isBlockedWrite()) {
      session.link.unblock(session.effects);
    }
  }

  /** Takes one step if one is possible. */
  private boolean step() {
    ServerLink server = session.link;
    if (session.passingThrough) {
      passThrough();
      return false;
    }
    if (server != null && server.runInternals(session.effects)) {
      return false;
    }
    if (server != null && server.leaving) {
      return stepTowardsLeaving(server);
    }
    CommandKind kind = requests.next();
    if (mustEnd(kind)) {
      session.close();
      return false;
    }
    if (server == null && (session.state.isSubscribed() || session.state.isTracking())) {
      connect();
    }
    if (kind == null || session.exclusive != null || isStopped()) {
      return false;
    }
    if (kind.isLocal()) {
      return session.isIdle() && responder.handleLocally(kind);
    }
    if (server == null || session.held) {
      session.waitingSince = Math.min(session.waitingSince, session.effects.nowMillis());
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
    return session.isIdle() && sendExclusive(kind, server);
  }

  private void connect() {
    if (session.link == null && !session.connecting) {
      session.connecting = true;
      session.effects.connect();
    }
  }

  private void passThrough() {
    if (session.link == null || session.link.leaving) {
      session.abandon();
    } else if (session.link.writable) {
      requests.sendRaw();
    }
    if (stopAt != NEVER || (inputEnded && requests.unsentBytes() == 0)) {
      session.close();
    }
  }

  private boolean isStopped() {
    return requests.sent() >= stopAt && !(session.transaction.isOpen() && session.isIdle());
  }

  private boolean mustEnd(@Nullable CommandKind next) {
    if (!inputEnded && stopAt == NEVER) {
      return false;
    }
    if (!session.isIdle()) {
      return session.isBlockedRead() || (inputEnded && session.isBlockedWrite());
    }
    return isStopped()
        || (next == null
            ? inputEnded
            : stopAt != NEVER && next.blocks() && !session.transaction.isOpen());
  }

  private boolean stepTowardsLeaving(ServerLink server) {
    if (!session.isIdle() && !session.isBlockedRead()) {
      return false;
    }
    if (session.state.isSubscribed() && session.isIdle() && !server.flushing) {
      // The reply follows every message that was published on this server.
      server.flushing = true;
      server.internals.add(InternalCommand.query(reply -> {}, "PING"));
    } else {
      recovery.dropLink();
    }
    return true;
  }

  private boolean isExclusive(CommandKind kind, ServerLink server) {
    return switch (kind) {
      case READ, WRITE -> false;
      case MULTI -> !session.transaction.isPermitted();
      case EXEC -> session.transaction.isWatchLost();
      case SCAN -> cursors.isForeign(requests.nextArguments(), server.serverId);
      default -> kind.blocks() || kind.changesSession();
    };
  }

  private boolean sendExclusive(CommandKind kind, ServerLink server) {
    List<String> args = requests.nextArguments();
    boolean queued = session.transaction.isOpen() && kind.isQueued();
    if (kind == CommandKind.PASS_THROUGH
        || (queued && (kind == CommandKind.LOGIN || kind == CommandKind.SUBSCRIPTION))) {
      if (server.gate != null) {
        session.reject(ProxyReplies.CANNOT_CONFIRM);
      }
      session.passingThrough = true;
      session.replies.passRaw();
    } else if (kind.blocks() && !queued) {
      sendBlocking(kind, args, server);
    } else if (kind == CommandKind.EXEC && session.transaction.isOpen()) {
      sendInstead(CommandKind.DISCARD, args, InternalCommand.encode(List.of("DISCARD")));
    } else if (kind == CommandKind.SCAN) {
      sendInstead(kind, args, InternalCommand.encode(CursorRegistry.restarted(args)));
    } else {
      int expected = kind == CommandKind.SUBSCRIPTION ? session.state.confirmations(args) : 1;
      session.exclusive = new ExclusiveRequest(args, expected);
      requests.send(kind);
    }
    return true;
  }

  private void sendInstead(CommandKind kind, List<String> args, byte[] replacement) {
    session.exclusive = new ExclusiveRequest(args, 1);
    requests.take(kind);
    session.effects.toServer(Unpooled.wrappedBuffer(replacement));
  }

  private void sendBlocking(CommandKind kind, List<String> args, ServerLink server) {
    if (kind == CommandKind.WAIT && session.unwaited.mayBeLost()) {
      // This server would count replicas that may never have had the writes.
      requests.take(kind);
      session.replies.inject(ProxyReplies.noCopies(CommandClassifier.keyword(args, 0)));
      session.acknowledge(kind, false);
      return;
    }
    if (session.blocking == null) {
      session.blocking = new BlockingRequest(args, session.effects.nowMillis());
      session.blocking.resolveLastIds(server.internals);
    }
    if (kind == CommandKind.BLOCKING_WRITE) {
      server.askClientId();
    } else if (kind == CommandKind.WAIT) {
      session.unwaited.prepareWait(server.internals);
    }
    if (server.internals.isEmpty()) {
      session.waitingSince = NEVER;
      sendInstead(kind, args, session.blocking.encode(session.effects.nowMillis()));
    }
  }
}
