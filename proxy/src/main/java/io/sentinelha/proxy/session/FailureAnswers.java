package io.sentinelha.proxy.session;

import io.sentinelha.resp.OnExecFailure.Answer;

/** Applies {@code on-failure} and {@code on-exec-failure} to one session. */
record FailureAnswers(SessionContext session) {

  private Answer answerFor(CommandKind failed) {
    if (session.limits.disconnectsOnFailure()) {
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

  /** Ends the session in the place of a reply. If a QUEUED is withheld, the error is sent first. */
  void disconnect(String error) {
    session.replies.replaceWithheld(error + error);
    session.close();
  }
}
