package io.sentinelha.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import io.sentinelha.proxy.session.BufferBudget;
import java.util.concurrent.TimeUnit;

/** Writes to a client, limits what waits for it, and ends its connection. */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in channelInactive.
final class ClientOutput {
  /** How long the proxy keeps the last replies of an ended session. */
  private static final long LAST_REPLIES_MILLIS = 60_000;

  /** How long a closing connection waits for the client to read what its socket holds. */
  private static final long LINGER_MILLIS = 1_000;

  /** A slow client's outstanding replies must leave the master before it is demoted. */
  private static final int DRAIN_BYTES = 8 << 20;

  /**
   * Back pressure cannot stop the proxy's own errors: a crash yields one for each request at once.
   */
  private static final int MAX_OUTPUT_BYTES = 2 * DRAIN_BYTES;

  /** A client with less output is not to blame when memory is exhausted. */
  private static final int SMALL_OUTPUT_BYTES = 256 << 10;

  /** A client that reads nothing for so long must not keep a switchover from happening. */
  private static final long STUCK_MILLIS = 1_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Channel client;
  private final BufferBudget budget;

  /** What has been written to the client but has not reached its socket. */
  private long bytes;

  /** Since when the server is not read because the client takes no replies. */
  private long stuckSince = NEVER;

  private boolean writable = true;
  private boolean unflushed;

  ClientOutput(Channel client, BufferBudget budget) {
    this.client = client;
    this.budget = budget;
  }

  boolean isOverLimit() {
    return bytes > MAX_OUTPUT_BYTES
        || (bytes > SMALL_OUTPUT_BYTES && !writable && budget.isExhausted());
  }

  void write(ByteBuf data) {
    setBytes(bytes + data.readableBytes());
    client.write(data, client.voidPromise());
    unflushed = true;
  }

  /** Returns whether anything had been written since the last call. */
  boolean flush() {
    boolean hadData = unflushed;
    if (hadData) {
      unflushed = false;
      client.flush();
    }
    measure();
    return hadData;
  }

  /** Returns whether the client's writability has changed since the last call. */
  boolean updateWritable() {
    boolean changed = writable != client.isWritable();
    writable ^= changed;
    return changed;
  }

  boolean isWritable() {
    return writable;
  }

  /** Whether the server may be read. */
  boolean hasRoom(boolean scarce, boolean held) {
    return scarce ? bytes == 0 : writable || (held && bytes < DRAIN_BYTES);
  }

  boolean needsTick() {
    return bytes > 0 && !unflushed;
  }

  void tick(long now, boolean held) {
    measure();
    stuckSince = hasRoom(budget.isScarce(), held) ? NEVER : Math.min(stuckSince, now);
  }

  void onProgress() {
    stuckSince = NEVER;
  }

  boolean isStuck(long now) {
    return stuckSince <= now - STUCK_MILLIS;
  }

  private void measure() {
    ChannelOutboundBuffer output = client.unsafe().outboundBuffer();
    setBytes(output == null || !client.isActive() ? 0 : output.totalPendingWriteBytes());
  }

  void release() {
    setBytes(0);
  }

  private void setBytes(long count) {
    budget.charge(count - bytes);
    bytes = count;
  }

  /** Closing a socket with unread input would reset it, and the client could lose its replies. */
  void end() {
    if (client.isActive()) {
      client
          .eventLoop()
          .execute(
              () -> client.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> shutDown()));
      closeAfter(LAST_REPLIES_MILLIS);
    }
  }

  private void shutDown() {
    if (client.isActive()) {
      ((DuplexChannel) client).shutdownOutput().addListener(done -> closeIfBothSidesEnded());
      closeAfter(LINGER_MILLIS);
    }
  }

  private void closeAfter(long millis) {
    var timer = client.eventLoop().schedule(() -> client.close(), millis, TimeUnit.MILLISECONDS);
    client.closeFuture().addListener(closed -> timer.cancel(false));
  }

  void closeIfBothSidesEnded() {
    if (((DuplexChannel) client).isShutdown()) {
      client.close();
    }
  }
}
