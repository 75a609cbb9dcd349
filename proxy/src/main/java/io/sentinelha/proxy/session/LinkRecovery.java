package io.sentinelha.proxy.session;

import io.sentinelha.proxy.session.SessionEffects.Incident;

/** Ends a server connection, and decides which requests in flight fail and which are resent. */
final class LinkRecovery {
  private final SessionContext session;
  private final LocalResponder responder;
  private final RequestLog requests;

  LinkRecovery(SessionContext session, LocalResponder responder) {
    this.session = session;
    this.responder = responder;
    this.requests = session.requests;
  }

  void dropLink() {
    if (session.link == null) {
      return;
    }
    if (session.passingThrough || isPartlyAnswered() || !session.state.isMovable()) {
      session.abandon();
      return;
    }
    session.unwaited.onConnectionEnded(session.held);
    session.link = null;
    session.effects.disconnect();
    session.replies.reset();
    for (int doubtful = countDoubtful(); doubtful > 0 || isOldestForgotten(); doubtful--) {
      responder.failOldest(ProxyReplies.OUTCOME_UNKNOWN, Incident.OUTCOME_UNKNOWN);
      if (session.closed) {
        return;
      }
    }
    session.exclusive = null;
    requests.rewind();
    if (session.state.isTracking() && session.state.isResp3()) {
      session.replies.inject(ProxyReplies.INVALIDATE_ALL);
    }
  }

  private boolean isPartlyAnswered() {
    return session.replies.isMidReply()
        || (session.exclusive != null && session.exclusive.isPartlyAnswered());
  }

  private boolean isOldestForgotten() {
    return !requests.isKept(requests.answered());
  }

  /** The number of requests in flight, up to the last one that may have had an effect. */
  private int countDoubtful() {
    int count = 0;
    boolean inTransaction = session.transaction.isOpen();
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
}
