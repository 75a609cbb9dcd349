package io.sentinelha.proxy.session;

import io.sentinelha.proxy.session.ServerLink.Phase;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.resp.ProtocolException;
import java.util.regex.Pattern;

/** Matches each reply of the server to its request, and decides what the client gets. */
final class ReplyMatcher {

  /** The errors of a server that takes no writes for now. */
  private static final Pattern UNAVAILABLE =
      Pattern.compile("(EXECABORT [^:]*: )?(NOREPLICAS|READONLY|MASTERDOWN|LOADING) ");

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
    if (session.isIn(Phase.PASSING_THROUGH)) {
      replies.passRaw();
      return;
    }
    try {
      boolean progress = true;
      while (progress
          && session.linkState instanceof ServerLink link
          && link.phase != Phase.FINISHED
          && replies.next()) {
        progress = onReply(link);
      }
    } catch (ProtocolException e) {
      session.abandon();
    }
    if (session.isIn(Phase.FINISHED)) {
      recovery.dropLink(LinkLoss.SWITCH);
    } else if (hasStrayBytes()) {
      session.abandon();
    }
  }

  /**
   * Whether a value has begun that is neither a reply nor a message. An error with a line break
   * leaves such a rest. It would swallow later replies, and a switchover would wait for them.
   */
  private boolean hasStrayBytes() {
    if (session.requests.inFlight() > 0
        || !(session.linkState instanceof ServerLink link)
        || link.running() != null
        || !replies.hasBegun()) {
      return false;
    }
    byte type = replies.type();
    boolean isMessage =
        session.state.isResp3() ? type == '>' : type == '*' && session.state.isSubscribed();
    return !isMessage && type != '-';
  }

  /** The number of requests that a server has answered since the last call. */
  long takeAnsweredCount() {
    long count = answeredRequests;
    answeredRequests = 0;
    return count;
  }

  /** Returns false if the reply must wait, or the session has ended. */
  private boolean onReply(ServerLink server) {
    InternalCommand internal = server.running();
    if (isMessage(internal != null || session.exclusive != null)) {
      replies.pass(true);
      return true;
    }
    server.repliedAt = replies.offset();
    if (internal != null) {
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
    boolean accepted = internal.accept(replies);
    String error =
        accepted ? "" : replies.isError() ? replies.firstText() : ProxyReplies.LENT_LOGIN;
    if (internal.isAnswered()) {
      server.internalAnswered();
    }
    replies.pass(false);
    if (accepted) {
      return;
    }
    if (error.startsWith("LOADING") || error.startsWith("BUSY") || server.isLeaving()) {
      server.phase = Phase.FINISHED;
    } else if (error.startsWith("ERR max number of clients")) {
      if (session.held) {
        session.effects.count(Incident.SESSION_LOST);
      }
      session.closeWith(ProxyReplies.error(error));
    } else {
      session.effects.count(Incident.SESSION_LOST);
      session.closeWith(ProxyReplies.cannotRestore(error));
    }
  }

  /** Whether the error says that the switch ended a blocking command before it had any effect. */
  private boolean wasInterrupted(ServerLink server) {
    String error = replies.firstText();
    if (error.startsWith("UNBLOCKED force unblock")) {
      server.phase = Phase.FINISHED;
      return true;
    }
    return error.startsWith("UNBLOCKED client unblocked")
        && server.expectsUnblock(session.effects.nowMillis());
  }

  private boolean onClientReply(CommandKind kind, ServerLink server) {
    boolean isError = replies.isError();
    boolean executed = !isError && !(session.transaction.isOpen() && kind.isQueued());
    String replacement = null;
    if (isError && server.gate != null && UNAVAILABLE.matcher(replies.firstText()).lookingAt()) {
      session.transaction.onRefused();
    }
    // A DISCARD that is exclusive was sent in place of EXEC.
    boolean replacesExec = kind == CommandKind.DISCARD && session.exclusive != null;
    boolean isAborted =
        replacesExec ? session.transaction.hasFailed() : kind == CommandKind.EXEC && isError;
    if (isAborted
        && session.transaction.isClientBlameless()
        && session.failures.disconnectsOn(CommandKind.EXEC)) {
      replies.sendWithheld();
      session.abandon();
      return false;
    }
    // A bundled server waits for its replicas itself.
    if (isError
        && kind != CommandKind.EXEC
        && session.failures.disconnectsOn(kind)
        && replies.firstText().startsWith("UNCONFIRMED")) {
      session.failures.disconnect(ProxyReplies.NOT_REPLICATED);
      return false;
    }
    // A pop that has timed out took nothing, so an idle worker does not depend on the replicas.
    boolean timedOut = kind == CommandKind.BLOCKING_WRITE && replies.isNull();
    if (server.gate != null && executed && kind.writes() && !timedOut) {
      WriteGate.Verdict verdict = server.gate.check(replies, kind, session.effects);
      if (verdict == WriteGate.Verdict.PENDING) {
        return false;
      }
      if (verdict == WriteGate.Verdict.UNCONFIRMED) {
        session.effects.count(Incident.NOT_REPLICATED);
        if (session.failures.disconnectsOn(kind)) {
          session.failures.disconnect(ProxyReplies.NOT_REPLICATED);
          return false;
        }
        replacement = ProxyReplies.NOT_REPLICATED;
      }
    }
    if (executed && session.exclusive != null && session.exclusive.takeIntermediateReply()) {
      replies.pass(true);
      return true;
    }
    if (replacesExec) {
      replacement =
          session.transaction.hasFailed()
              ? ProxyReplies.FAILED_EXEC
              : ProxyReplies.abortedExec(session.state.isResp3());
    }
    if (kind == CommandKind.EXEC && isError && replies.firstText().startsWith("UNCONFIRMED")) {
      session.failures.onExecFailed();
    }
    tracker.learn(kind, executed, server);
    boolean skipsNext = kind == CommandKind.SKIP_REPLY && !isError;
    boolean forwards = replacement == null && !skipsNext && !session.isReplySkipped();
    if (forwards && executed && kind == CommandKind.SCAN) {
      replies.passScan(server.info.id());
    } else if (kind == CommandKind.EXEC && session.transaction.hasScansOrSettings()) {
      replies.passResults(
          forwards, session.transaction.queuedScans(), server.info.id(), tracker.resultListener());
    } else if (forwards && !isError && !executed && session.failures.withholdsQueued()) {
      replies.pass(false);
      replies.withholdQueued();
    } else {
      replies.pass(forwards);
    }
    if (replacement != null) {
      session.answer(replacement);
    }
    answeredRequests++;
    session.acknowledge(kind, isError);
    if (skipsNext) {
      session.skippedRequest = session.requests.answered();
    }
    session.reserveStateAfter(kind);
    return true;
  }
}
