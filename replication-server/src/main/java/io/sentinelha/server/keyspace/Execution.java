package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the rules about keys need of the part that runs commands. */
public interface Execution {
  /** Whose command is running; null between commands. */
  @Nullable Client running();

  boolean isInScript();

  /** Runs a command of a client that was blocked; returns whether it has answered. */
  boolean rerun(Client client, Command command, Args args, byte @Nullable [] readyKey);

  /** Writes the reply to a client whose wait for keys has timed out. */
  void timedOut(Client client, Runnable writeReply);

  /** Runs the commands of a transaction. */
  void runAll(Client client, List<DataSession.Queued> queue);
}
