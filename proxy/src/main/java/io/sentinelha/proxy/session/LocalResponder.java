package io.sentinelha.proxy.session;

import static io.sentinelha.proxy.session.SessionContext.NEVER;

import io.sentinelha.proxy.session.SessionEffects.Incident;

/** Answers the requests that need no server, or that no server will answer. */
final class LocalResponder {
  private final SessionContext session;
  private final RequestLog requests;

  /** The requests before this offset have been sent to a server. */
  private long sentUntil;

  LocalResponder(SessionContext session) {
    this.session = session;
    this.requests = session.requests;
  }

  boolean handleLocally(CommandKind kind) {
    switch (kind) {
      case EMPTY -> {
        requests.take(kind);
        requests.acknowledge();
      }
      case QUIT -> {
        session.answer(ProxyReplies.OK);
        session.close();
      }
      case REJECTED -> session.reject(ProxyReplies.error(requests.rejection()));
      default -> {
        session.effects.count(Incident.REJECTED);
        session.close();
      }
    }
    return true;
  }

  /** Call before the requests in flight become unsent again. */
  void markAsSent() {
    sentUntil = Math.max(sentUntil, requests.sent());
  }

  void failWaitingRequests() {
    CommandKind kind;
    while (!session.isEnded() && (kind = requests.next()) != null) {
      String error =
          requests.sent() < sentUntil
              ? ProxyReplies.OUTCOME_UNKNOWN
              : ProxyReplies.noServer(session.limits.connectProblem().get());
      Incident incident =
          requests.sent() < sentUntil ? Incident.OUTCOME_UNKNOWN : Incident.TIMED_OUT;
      if (kind.isLocal()) {
        handleLocally(kind);
      } else if (incident == Incident.TIMED_OUT
          && (isReadyCheck() || beginsFailedTransaction(kind))) {
        session.effects.count(incident);
        session.close();
      } else if (kind.changesSession()) {
        // The commands behind it would run as the wrong user or in the wrong database.
        session.effects.count(incident);
        if (!session.failures.disconnectsSilently(kind, requests.nextArguments())) {
          session.replies.inject(error);
        }
        session.close();
      } else {
        requests.take(kind);
        failOldest(error, incident);
      }
    }
    session.waitingSince = NEVER;
  }

  /**
   * Whether the next request is the INFO with which a library tests a new connection. Without the
   * proxy, the connection would have been refused. Libraries retry that, but may take an error as
   * final.
   */
  private boolean isReadyCheck() {
    return !session.reachedServer
        && !session.transaction.isOpen()
        && requests.nextName().equals("info");
  }

  /** No server has seen any of this transaction, so a library can safely send all of it again. */
  private boolean beginsFailedTransaction(CommandKind next) {
    return next == CommandKind.MULTI
        && !session.transaction.isInUse()
        && session.failures.disconnectsOn(CommandKind.EXEC);
  }

  /**
   * Answers the oldest request without a server. A transaction fails only at its EXEC: after a
   * failed MULTI, the rest of it would be executed command by command. A library that resends
   * unanswered commands after the disconnect then repeats only the EXEC, which fails.
   *
   * <p>A blocking command gets a disconnect, as it would directly. An idle worker always has one in
   * flight, and most workers reconnect after a disconnect but exit on an error. WAIT gets its own
   * answer for a failure, because Redisson would repeat the writes before it.
   */
  void failOldest(String error, Incident incident) {
    CommandKind kind = requests.kind(0);
    boolean open = session.transaction.isOpen();
    boolean succeeds =
        switch (kind) {
          case MULTI, WATCH -> !open;
          case DISCARD -> open;
          case EXEC -> false;
          case UNWATCH -> true;
          default -> open;
        };
    boolean queued = open && kind.isQueued();
    if (queued && session.failures.withholdsQueued()) {
      session.replies.withholdQueued();
    } else if (succeeds) {
      session.answer(queued ? ProxyReplies.QUEUED : ProxyReplies.OK);
    } else if (kind == CommandKind.WAIT && !session.failures.disconnectsOn(kind)) {
      session.effects.count(incident);
      session.answer(
          ProxyReplies.noCopies(CommandClassifier.keyword(requests.oldestArguments(1), 0)));
    } else {
      session.effects.count(incident);
      if (kind.blocks() || session.failures.disconnectsOn(kind)) {
        session.failures.disconnect(error);
        return;
      }
      session.answer(error);
    }
    boolean dropsSettings =
        kind == CommandKind.EXEC && !session.transaction.queuedSettings().isEmpty();
    session.acknowledge(kind, !succeeds);
    if (dropsSettings) {
      session.failures.onExecFailed();
      session.failures.answerBehindFailedExec();
      session.abandon(); // The commands behind it could run in the wrong database.
    }
  }
}
