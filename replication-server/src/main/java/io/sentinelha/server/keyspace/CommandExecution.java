package io.sentinelha.server.keyspace;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Command;
import io.sentinelha.resp.server.ServerClient;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of the command executor that this package calls back into. */
public interface CommandExecution {
  /** The client whose command is running; null between commands. */
  @Nullable ServerClient running();

  boolean isInScript();

  /**
   * Call before a change that cannot be undone. The running command is refused now or never.
   *
   * @param growth the bytes that the change adds to the dataset
   */
  void commit(long growth);

  /** Call before a lookup removes an expired key. */
  void beforeExpiry();

  /** Runs a blocked client's command again; returns whether it replied. */
  boolean rerun(ServerClient client, Command command, Args args, byte @Nullable [] readyKey);

  /** Writes the reply to a client whose wait for keys has timed out. */
  void timedOut(ServerClient client, Runnable writeReply);

  /** Runs the commands of a transaction. */
  void runAll(ServerClient client, List<DataSession.Queued> queue);
}
