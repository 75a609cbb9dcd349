package io.sentinelha.server.replication.master;

import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.OnExecFailure;
import io.sentinelha.resp.OnExecFailure.Answer;
import io.sentinelha.resp.command.ClientLibrary;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.spec.CommandFlag;
import io.sentinelha.server.keyspace.DataSession;
import io.sentinelha.server.replication.stream.ReplicationSettings;
import java.util.regex.Pattern;

/** Applies {@link OnExecFailure} to transactions that are unconfirmed or refused. */
record FailedTransactions(ReplicationSettings settings) {

  /** The errors of a server that takes no writes for now. Wrong commands keep their EXECABORT. */
  private static final Pattern UNAVAILABLE =
      Pattern.compile("(NOREPLICAS|READONLY|MASTERDOWN|LOADING) ");

  /** What the client gets if this request fails. */
  Answer answerFor(ServerClient client, Command command) {
    if (!isExec(command)) {
      return Answer.ERROR;
    }
    return OnExecFailure.of(settings.onExecFailure.value())
        .answerFor(
            ClientLibrary.of(client).name(),
            client.protocol() == 3,
            DataSession.of(client).multiSpelling);
  }

  void rejects(ServerClient client, Command command, CommandError refusal) {
    DataSession session = DataSession.of(client);
    if (session.queue == null || client.attachment(LinkRole.class) != null) {
      return;
    }
    boolean isWrite =
        isExec(command)
            ? session.queue.stream().anyMatch(queued -> mayWrite(queued.command()))
            : mayWrite(command);
    session.hasRefusedWrite |= isWrite && UNAVAILABLE.matcher(refusal.text()).lookingAt();
    begins(client, command);
  }

  /** Only EXEC is left unanswered: a library would resend a write outside its transaction. */
  void begins(ServerClient client, Command command) {
    if (DataSession.of(client).hasRefusedWrite && answerFor(client, command) != Answer.ERROR) {
      disconnect(client);
    }
  }

  /** Closes the connection after the replies so far. */
  static void disconnect(ServerClient client) {
    client.replyMode(ServerClient.ReplyMode.OFF);
    client.closeAfterReply();
  }

  private static boolean mayWrite(Command command) {
    return command.has(CommandFlag.WRITE) || command.isScript();
  }

  private static boolean isExec(Command command) {
    return command.name().equals("exec");
  }
}
