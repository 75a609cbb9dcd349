package io.sentinelha.proxy.session;

import io.sentinelha.resp.OnExecFailure;
import io.sentinelha.resp.OnExecFailure.Answer;
import java.util.List;

/** Applies {@code on-failure} and {@code on-exec-failure} to one session. */
final class FailureAnswers {

  private final SessionContext session;

  /** The requests before this offset had arrived when the last EXEC got an error. */
  private long behindFailedExec;

  FailureAnswers(SessionContext session) {
    this.session = session;
  }

  private Answer answerFor(CommandKind failed) {
    if (session.limits.disconnectsUser().test(session.state.user())) {
      return Answer.DISCONNECT;
    }
    if (failed != CommandKind.EXEC) {
      return Answer.ERROR;
    }
    ClientHandshake client = session.handshake;
    return session
        .limits
        .onExecFailure()
        .answerFor(client.library(), session.state.isResp3(), client.multiSpelling());
  }

  /** Whether a change of the session that finds no server ends it without an error. */
  boolean disconnectsSilently(CommandKind kind, List<String> args) {
    SessionState after = new SessionState();
    if (kind == CommandKind.LOGIN) {
      after.apply(kind, args);
    }
    boolean logsIn = !after.user().equals(SessionState.DEFAULT_USER);
    return session.limits.disconnectsUser().test((logsIn ? after : session.state).user());
  }

  /** Whether the failure of such a request ends the session. */
  boolean disconnectsOn(CommandKind failed) {
    return answerFor(failed) != Answer.ERROR;
  }

  /**
   * Whether the QUEUED for the oldest request must wait for the outcome of the transaction, so that
   * an error can take its place. The client has then sent EXEC, and so does not wait for it.
   */
  boolean withholdsQueued() {
    RequestLog requests = session.requests;
    CommandKind next = requests.inFlight() > 1 ? requests.kind(1) : requests.next();
    return next == CommandKind.EXEC && answerFor(next) == Answer.EARLY_ERROR;
  }

  /** Ends the session because the oldest request has failed. */
  void disconnect(String error) {
    if (answerFor(session.requests.kind(0)) == Answer.EARLY_ERROR
        && (session.replies.isWithholding() || session.requests.countUnanswered(2) > 1)) {
      answerEarly(error);
    }
    session.close();
  }

  /** Fails the oldest request, which is an EXEC, and all others. The session must then end. */
  void answerEarly(String error) {
    session.replies.replaceWithheld(error);
    session.replies.inject(error);
    int behind = session.requests.countUnanswered(OnExecFailure.MAX_ANSWERS_BEHIND) - 1;
    // If EXEC has reached no server, neither have they.
    answer(behind, isUnconfirmed(error) ? OnExecFailure.BEHIND_UNCONFIRMED : error);
  }

  private static boolean isUnconfirmed(String error) {
    return error.startsWith("-UNCONFIRMED");
  }

  void onExecFailed() {
    behindFailedExec = session.requests.end();
  }

  /** Call before ending a session for the failure of an EXEC that has had its error. */
  void answerBehindFailedExec() {
    if (session.requests.answered() < behindFailedExec
        && !session.replies.isMidReply()
        && !session.replies.isWithholding()) {
      answer(
          session.requests.countUnanswered(OnExecFailure.MAX_ANSWERS_BEHIND),
          OnExecFailure.BEHIND_UNCONFIRMED);
    }
  }

  private void answer(int count, String error) {
    for (int i = 0; i < count; i++) {
      session.replies.inject(error);
    }
  }
}
