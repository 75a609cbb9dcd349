package io.sentinelha.proxy.session;

import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/** Learns from replies what a switch must carry over: settings, scripts and writes. */
record StateTracker(SessionContext session, ScriptRegistry scripts) {
  private static final Pattern NOT_COMPILED =
      Pattern.compile("NOAUTH|NOPERM|ERR Error compiling|ERR [\\w ]{0,40}shebang");

  /** Records what the current reply says about the session and the server. */
  void learn(CommandKind kind, boolean executed, ServerLink server) {
    if (!session.transaction.isOpen() ? kind != CommandKind.MULTI : !kind.isQueued()) {
      session.state.commandEnded();
    }
    if (executed && kind.writes()) {
      session.unwaited.onWrite();
      server.sharing.onWritten(kind);
    }
    switch (kind) {
      case EVAL, EVAL_RO, SCRIPT -> {
        if (!session.replies.isError() || (kind != CommandKind.SCRIPT && mayHaveCompiled())) {
          scripts.record(session.requests.oldestArguments(3));
        }
      }
      default -> {
        if (session.exclusive != null && kind.changesSession() && !session.replies.isError()) {
          changeSession(kind, session.exclusive.arguments(), executed, server);
        }
      }
    }
  }

  /** Takes the position of each result of the current EXEC that is no error. */
  IntConsumer resultListener() {
    Map<Integer, List<String>> settings = Map.copyOf(session.transaction.queuedSettings());
    return position -> {
      List<String> args = settings.get(position);
      if (args != null) {
        session.state.apply(CommandKind.SETTING, args);
        session.reserveStateAfter(CommandKind.SETTING);
      }
    };
  }

  /** A script that failed at run time is cached too. A client without permission adds none. */
  private boolean mayHaveCompiled() {
    return !NOT_COMPILED.matcher(session.replies.firstText()).lookingAt();
  }

  private void changeSession(
      CommandKind kind, List<String> args, boolean executed, ServerLink server) {
    if (!executed) {
      session.transaction.queueSetting(args);
      return;
    }
    session.state.apply(kind, args);
    if (kind == CommandKind.LOGIN || kind == CommandKind.RESET) {
      session.transaction.userChanged();
      server.userChanged();
    }
  }
}
