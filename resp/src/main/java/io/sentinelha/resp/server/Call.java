package io.sentinelha.resp.server;

import io.sentinelha.resp.Args;
import io.sentinelha.resp.Reply;

/** One run of a command: what its handler works with. Reused; not to be kept. */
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

  /** It is used for another run. */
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

  /** From here on these are the arguments: those with which the command is run again. */
  protected final void args(Args other) {
    args = other;
  }

  public final Reply reply() {
    return client.reply();
  }

  /** Milliseconds since 1970; stands still while a command runs. */
  public final long now() {
    return server.now();
  }

  /** The reply follows later; the client's next requests wait for it. */
  public final Deferred defer() {
    return new Deferred(server, client, command);
  }

  /** The reply follows later; the client's next requests run before, and theirs wait for it. */
  public final OpenReply leaveOpen() {
    leftOpen = true;
    return new OpenReply(server, client, command);
  }

  /** Whether {@link #leaveOpen} was called. */
  final boolean isLeftOpen() {
    return leftOpen;
  }

  /** Whether this run goes on with one that was blocked. */
  protected boolean hasWaited() {
    return false;
  }
}
