package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Reply;

/**
 * The context of one command execution: the client, the command and its arguments. Instances are
 * reused, so handlers must not keep them.
 */
public class Call {

  private final CommandServer server;
  private Client client;
  private Command command;
  private Args args;
  private boolean leftOpen;

  protected Call(CommandServer server, Client client, Command command, Args args) {
    this.server = server;
    this.client = client;
    this.command = command;
    this.args = args;
  }

  /** Reinitializes this instance for another command. */
  protected void begin(Client who, Command what, Args with) {
    client = who;
    command = what;
    args = with;
    leftOpen = false;
  }

  public final CommandServer server() {
    return server;
  }

  public final Client client() {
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

  public final Reply reply() {
    return client.reply();
  }

  /** Unix time in milliseconds, constant during a command. */
  public final long now() {
    return server.now();
  }

  /** Defers the reply and blocks the client's later requests until it is sent. */
  public final Deferred defer() {
    return new Deferred(server, client, command);
  }

  /** Defers the reply but keeps executing later requests. Their replies are queued behind it. */
  public final OpenReply leaveOpen() {
    leftOpen = true;
    return new OpenReply(server, client, command);
  }

  /** Whether {@link #leaveOpen} was called. */
  final boolean isLeftOpen() {
    return leftOpen;
  }

  /** Whether this execution resumes a blocked command. */
  protected boolean hasWaited() {
    return false;
  }
}
