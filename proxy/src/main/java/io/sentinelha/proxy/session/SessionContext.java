package io.sentinelha.proxy.session;

import io.sentinelha.proxy.session.SessionEffects.Incident;
import org.jspecify.annotations.Nullable;

/** The state that the parts of one {@link ProxySession} share, and the ways in which it ends. */
final class SessionContext {
  static final long NEVER = Long.MAX_VALUE;

  final SessionEffects effects;
  final SessionLimits limits;
  final RequestLog requests;
  final ReplyRelay replies;
  final SessionState state = new SessionState();
  final TransactionState transaction = new TransactionState();
  final UnwaitedWrites unwaited = new UnwaitedWrites();

  @Nullable ServerLink link;
  boolean connecting;
  boolean held;
  boolean passingThrough;
  boolean closed;

  /** Since when the oldest request has been waiting for a server. */
  long waitingSince = NEVER;

  @Nullable ExclusiveRequest exclusive;

  /** The oldest unanswered request, if it is a blocking command that has been prepared. */
  @Nullable BlockingRequest blocking;

  private long reservedStateBytes;

  SessionContext(SessionEffects effects, SessionLimits limits) {
    this.effects = effects;
    this.limits = limits;
    this.requests = new RequestLog(limits, effects);
    this.replies = new ReplyRelay(effects);
  }

  boolean isIdle() {
    return requests.inFlight() == 0 && !replies.isMidReply();
  }

  boolean isBlockedWrite() {
    return blocking != null && exclusive != null && requests.kind(0).hasEffect();
  }

  /** A blocked read needs no unblocking: it is abandoned and sent again. */
  boolean isBlockedRead() {
    return blocking != null && exclusive != null && !isBlockedWrite() && !replies.isMidReply();
  }

  /** The oldest request in flight has its reply. */
  void acknowledge(CommandKind kind, boolean isError) {
    if (kind == CommandKind.WAIT && !isError && !transaction.isOpen()) {
      unwaited.onWaitAnswered();
    }
    requests.acknowledge();
    transaction.onReply(kind, isError, requests.answered());
    exclusive = null;
    blocking = null;
    waitingSince = NEVER;
  }

  /** Counts what is kept for a replay against the limits of this client and of all clients. */
  void reserveStateAfter(CommandKind kind) {
    if (!kind.changesSession() && (kind.isQueued() || reservedStateBytes == 0)) {
      return;
    }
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

  void abandon() {
    effects.count(Incident.SESSION_LOST);
    close();
  }

  void reject(String error) {
    effects.count(Incident.REJECTED);
    closeWith(error);
  }

  void closeWith(String reply) {
    replies.inject(reply);
    close();
  }

  /** Ends the session at once and frees its buffers. */
  void close() {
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
}
