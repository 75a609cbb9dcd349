package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.ReplyBuffer;

/**
 * The context of one command execution: the client, the command and its arguments. Instances are
 * reused, so handlers must not keep them.
 */
public class CommandCall {

  private final CommandServer server;
  private ServerClient client;
  private Command command;
  private Args args;
  private boolean pipelined;

  protected CommandCall(CommandServer server, ServerClient client, Command command, Args args) {
    this.server = server;
    this.client = client;
    this.command = command;
    this.args = args;
  }

  /** Reinitializes this instance for another command. */
  protected void begin(ServerClient newClient, Command newCommand, Args newArgs) {
    client = newClient;
    command = newCommand;
    args = newArgs;
    pipelined = false;
  }

  public final CommandServer server() {
    return server;
  }

  public final ServerClient client() {
    return client;
  }

  public final Command command() {
    return command;
  }

  public final Args args() {
    return args;
  }

  /** Replaces the arguments with those to use when the command is run again. */
  protected final void args(Args other) {
    args = other;
  }

  public final ReplyBuffer reply() {
    return client.reply();
  }

  /** Unix time in milliseconds, constant during a command. */
  public final long now() {
    return server.now();
  }

  /** Defers the reply and blocks the client's later requests until it is sent. */
  public final DeferredReply defer() {
    return new DeferredReply(server, client, command);
  }

  /** Defers the reply but keeps executing later requests. Their replies are queued behind it. */
  public final PipelinedReply deferPipelined() {
    pipelined = true;
    return new PipelinedReply(server, client, command);
  }

  /** Whether {@link #deferPipelined} was called. */
  final boolean isPipelined() {
    return pipelined;
  }

  /** Whether this execution resumes a blocked command. */
  protected boolean isResumed() {
    return false;
  }
}
