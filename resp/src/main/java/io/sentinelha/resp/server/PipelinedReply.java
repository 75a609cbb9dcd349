package io.sentinelha.resp.server;

import io.sentinelha.resp.ReplyBuffer;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/**
 * A reply that is completed later, from any thread, while the client's later requests keep running.
 * Their replies are queued behind it to preserve the order.
 */
public final class PipelinedReply {

  private final CommandServer server;
  private final ServerClient client;
  private final Command command;
  private final OrderedReplyQueue queue;
  private final OrderedReplyQueue.Slot slot;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final ReplyBuffer reply;
  private final long begun;

  PipelinedReply(CommandServer server, ServerClient client, Command command) {
    this.server = server;
    this.client = client;
    this.command = command;
    this.begun = server.clock().nanos();
    this.reply = new ReplyBuffer(bytes::write, server.clients().buffers());
    reply.protocol(client.protocol());
    reply.mute(client.replyMode() != ServerClient.ReplyMode.ON);
    this.queue = OrderedReplyQueue.of(client);
    this.slot = queue.open();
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
    if (client.isClosed()) {
      return;
    }
    server.updateTime();
    writer.accept(reply);
    reply.drain();
    reply.release();
    server.dispatcher().answered(command, begun, reply, 0);
    queue.close(slot, bytes.toByteArray());
  }
}
