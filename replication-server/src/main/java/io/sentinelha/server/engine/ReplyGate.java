package io.sentinelha.server.engine;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.server.Client;
import io.sentinelha.resp.server.Command;

/** Sees every request before and after it is run, and may hold its reply back. */
public interface ReplyGate {

  /** A request begins; what the client is told from here on is its reply. */
  void begins(Client client, Command command);

  /** A command runs in it: the request itself, or one of the transaction that it ends. */
  void runs(Command command, Args args);

  /** It has ended, and its effects have been passed on. */
  void ended(Client client);

  /** A client's wait for keys has timed out. This may happen inside another client's request. */
  void timedOut(Client client, Runnable writeReply);
}
