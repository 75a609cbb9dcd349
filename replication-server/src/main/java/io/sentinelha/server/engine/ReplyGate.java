package io.sentinelha.server.engine;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;

/** Observes every request before and after its execution, and may delay its reply. */
public interface ReplyGate {

  /** A request starts. All output to the client from now on is its reply. */
  void begins(Client client, Command command);

  /** A command runs: the request itself, or a command of its transaction or script. */
  void runs(Command command, Args args);

  /** The request has finished, and its writes have been propagated. */
  void ended(Client client);

  /** A blocked command has timed out. This may happen during another client's request. */
  void timedOut(Client client, Runnable writeReply);
}
