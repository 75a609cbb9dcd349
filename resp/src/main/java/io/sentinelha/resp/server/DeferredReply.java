package io.sentinelha.resp.server;

import io.sentinelha.resp.ReplyBuffer;
import java.util.function.Consumer;

/** A reply that is completed later, from any thread. The client is blocked until then. */
public final class DeferredReply {

  private final CommandServer server;
  private final ServerClient client;
  private final Command command;
  private final long begun;

  DeferredReply(CommandServer server, ServerClient client, Command command) {
    this.server = server;
    this.client = client;
    this.command = command;
    this.begun = server.clock().nanos();
    client.blocked(true);
    client.replyPending(true);
  }

  /**
   * Completes the reply. Call it once.
   *
   * @param writer runs on the server's thread, unless the client has disconnected
   */
  public void complete(Consumer<ReplyBuffer> writer) {
    server.scheduler().after(0, () -> write(writer));
  }

  private void write(Consumer<ReplyBuffer> writer) {
    if (client.isClosed() || !client.isBlocked()) {
      return;
    }
    server.updateTime();
    client.blocked(false);
    client.replyPending(false);
    long errors = client.reply().errors();
    writer.accept(client.reply());
    server.dispatcher().answered(command, begun, client.reply(), errors);
    client.nextReply();
    client.transport().scheduleFlush();
    client.transport().resume();
  }
}
