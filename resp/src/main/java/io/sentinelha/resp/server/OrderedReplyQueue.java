package io.sentinelha.resp.server;

import io.sentinelha.resp.server.loop.OutputGate;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's replies in request order by buffering those that follow an incomplete {@link
 * PipelinedReply}.
 */
final class OrderedReplyQueue implements OutputGate {

  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_INCOMPLETE = 10_000;

  /** The slot of an incomplete reply, and the output between it and the next slot. */
  static final class Slot {
    private final ByteArrayOutputStream following = new ByteArrayOutputStream();
    private byte @Nullable [] reply;
  }

  private final ServerClient client;
  private final Deque<Slot> slots = new ArrayDeque<>();
  private long bytes;

  private OrderedReplyQueue(ServerClient client) {
    this.client = client;
  }

  /**
   * Returns the client's queue, installing one if necessary. It is removed when it becomes empty.
   */
  static OrderedReplyQueue of(ServerClient client) {
    OutputGate present = client.outputGate();
    if (present instanceof OrderedReplyQueue order) {
      return order;
    }
    if (present != null) {
      throw new IllegalStateException("the client already has a different reply gate");
    }
    client.reply().drain(); // Earlier replies need not wait.
    OrderedReplyQueue order = new OrderedReplyQueue(client);
    client.outputGate(order);
    return order;
  }

  Slot open() {
    client.reply().drain();
    Slot slot = new Slot();
    slots.add(slot);
    return slot;
  }

  void close(Slot slot, byte[] reply) {
    boolean wasFull = isFull();
    slot.reply = reply;
    bytes += reply.length;
    release();
    client.transport().scheduleFlush();
    if (wasFull && !isFull()) {
      client.transport().resume();
    }
  }

  private void release() {
    for (Slot next = slots.peek(); next != null; next = slots.peek()) {
      byte[] reply = next.reply;
      if (reply == null) {
        return;
      }
      slots.remove();
      pass(reply);
      pass(next.following.toByteArray());
    }
    client.outputGate(null);
  }

  private void pass(byte[] data) {
    bytes -= data.length;
    if (data.length > 0) {
      client.transport().write(data, 0, data.length);
    }
  }

  @Override
  public void write(byte[] data, int from, int length) {
    slots.getLast().following.write(data, from, length);
    bytes += length;
  }

  @Override
  public long retract(long length) {
    throw new UnsupportedOperationException("a server with pipelined replies cannot limit them");
  }

  /** Counts at least one byte for each incomplete reply, which keeps the connection open. */
  @Override
  public long held() {
    return bytes + slots.size();
  }

  @Override
  public boolean isFull() {
    return bytes > MAX_BYTES || slots.size() > MAX_INCOMPLETE;
  }
}
