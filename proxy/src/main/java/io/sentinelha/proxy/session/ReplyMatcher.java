package io.sentinelha.proxy.session;

import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.ProtocolException;

/** Matches each reply of the server to its request, and decides what the client gets. */
final class ReplyMatcher {
  private final SessionContext session;
  private final StateTracker tracker;
  private final LinkRecovery recovery;
  private final ReplyRelay replies;
  private long answeredRequests;

  ReplyMatcher(SessionContext session, StateTracker tracker, LinkRecovery recovery) {
    this.session = session;
    this.tracker = tracker;
    this.recovery = recovery;
    this.replies = session.replies;
  }

  void relay() {
    if (session.passingThrough) {
      replies.passRaw();
    } else {
      try {
        boolean progress = true;
        while (progress && session.link != null && !session.link.finished && replies.next()) {
          progress = onReply(session.link);
        }
      } catch (ProtocolException e) {
        session.abandon();
      }
    }
    if (session.link != null && session.link.finished) {
      recovery.dropLink();
    }
  }

  /** The number of requests that a server has answered since the last call. */
  long takeAnsweredCount() {
    long count = answeredRequests;
    answeredRequests = 0;
    return count;
  }

  /** Returns false if the reply must wait. */
  private boolean onReply(ServerLink server) {
    InternalCommand internal = server.running();
    if (isMessage(internal != null || session.exclusive != null)) {
      replies.pass(true);
    } else if (internal != null) {
      onInternalReply(internal, server);
    } else if (session.requests.inFlight() == 0) {
      replies.pass(true); // The server explains why it is about to hang up.
      session.abandon();
    } else if (session.blocking != null && replies.isError() && wasInterrupted(server)) {
      replies.pass(false);
      session.exclusive = null;
      session.requests.rewind();
    } else {
      return onClientReply(session.requests.kind(0), server);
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
        && !session.state.isResp3()
        && session.state.isSubscribed()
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
      session.effects.count(Incident.SESSION_LOST);
      session.closeWith(ProxyReplies.cannotRestore(error));
    }
  }

  /** Whether the error says that the switch ended a blocking command before it had any effect. */
  private boolean wasInterrupted(ServerLink server) {
    String error = replies.firstText();
    server.finished = error.startsWith("UNBLOCKED force unblock");
    return server.finished
        || (error.startsWith("UNBLOCKED client unblocked")
            && server.expectsUnblock(session.effects.nowMillis()));
  }

  private boolean onClientReply(CommandKind kind, ServerLink server) {
    boolean isError = replies.isError();
    boolean executed = !isError && !(session.transaction.isOpen() && kind.isQueued());
    String replacement = null;
    if (server.gate != null && executed && kind.writes()) {
      WriteGate.Verdict verdict = server.gate.check(replies, session.effects);
      if (verdict == WriteGate.Verdict.PENDING) {
        return false;
      }
      if (verdict == WriteGate.Verdict.UNCONFIRMED) {
        session.effects.count(Incident.NOT_REPLICATED);
        replacement = ProxyReplies.NOT_REPLICATED;
      }
    }
    if (executed && session.exclusive != null && session.exclusive.takeIntermediateReply()) {
      replies.pass(true);
      return true;
    }
    if (kind == CommandKind.DISCARD && session.exclusive != null) { // It was sent in place of EXEC.
      replacement = ProxyReplies.abortedExec(session.state.isResp3());
    }
    tracker.learn(kind, executed, server);
    replies.pass(replacement == null);
    if (replacement != null) {
      replies.inject(replacement);
    }
    answeredRequests++;
    session.acknowledge(kind, isError);
    session.reserveStateAfter(kind);
    return true;
  }
}
