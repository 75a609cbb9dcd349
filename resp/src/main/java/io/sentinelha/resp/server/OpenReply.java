package io.sentinelha.resp.server;

import io.sentinelha.resp.Reply;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/**
 * A reply that is completed later, from any thread, while the client's later requests keep running.
 * Their replies are queued behind it to preserve the order.
 */
public final class OpenReply {

  private final CommandServer server;
  private final Client client;
  private final Command command;
  private final RepliesInOrder order;
  private final RepliesInOrder.Place place;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final Reply reply;
  private final long begun;

  OpenReply(CommandServer server, Client client, Command command) {
    this.server = server;
    this.client = client;
    this.command = command;
    this.begun = server.clock().nanos();
    this.reply = new Reply(bytes::write, server.clients().buffers());
    reply.protocol(client.protocol());
    reply.mute(client.replyMode() != Client.ReplyMode.ON);
    this.order = RepliesInOrder.of(client);
    this.place = order.open();
  }

  /**
   * Completes the reply. Call it once.
   *
   * @param writer runs on the server's thread, unless the client has disconnected
   */
  public void complete(Consumer<Reply> writer) {
    server.scheduler().after(0, () -> write(writer));
  }

  private void write(Consumer<Reply> writer) {
    if (client.isClosed()) {
      return;
    }
    server.updateTime();
    writer.accept(reply);
    reply.drain();
    reply.release();
    server.dispatcher().answered(command, begun, reply, 0);
    order.close(place, bytes.toByteArray());
  }
}
