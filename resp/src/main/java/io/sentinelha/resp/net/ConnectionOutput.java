package io.sentinelha.resp.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.ReplicaFeed;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The output of one {@link ClientConnection}. It is flushed at the end of the event loop's
 * iteration, and a client that leaves too much of it unread is disconnected.
 */
final class ConnectionOutput {

  private static final Logger log = LoggerFactory.getLogger(ConnectionOutput.class);

  /** Producers that can wait, such as replication, pause while this much output is pending. */
  private static final int HIGH_WATER_BYTES = 1 << 20;

  /** What a pipelining client may leave unread while the memory for output is short. */
  private static final int SHORT_UNREAD_BYTES = 32 << 10;

  private final NetServer server;
  private final Channel channel;
  private final ClientConnection connection;
  private final UnsentOutput unsent;
  private final OutputLimitCheck limitCheck = new OutputLimitCheck();
  private @Nullable ServerClient client;
  private boolean flushScheduled;
  private @Nullable Runnable onSent;

  /** Whether it has exceeded its output buffer limit and is being closed. */
  private boolean overLimit;

  ConnectionOutput(NetServer server, Channel channel, ClientConnection connection) {
    this.server = server;
    this.channel = channel;
    this.connection = connection;
    this.unsent = new UnsentOutput(channel);
  }

  void opened(ServerClient opened) {
    client = opened;
  }

  void closed() {
    client = null;
    unsent.dropUnflushed();
  }

  /** Whether the client must read its replies before its next batch of requests runs. */
  boolean isBackedUp() {
    return !channel.isWritable() || exceedsShortBudget(unsent.totalBytes());
  }

  /** Whether the client must read the replies of this batch before the rest of it runs. */
  boolean isBatchFull() {
    long unflushed = unsent.unflushedBytes();
    return unflushed > server.settings().maxUnreadBytes() || exceedsShortBudget(unflushed);
  }

  private boolean exceedsShortBudget(long bytes) {
    return bytes > SHORT_UNREAD_BYTES && server.output().isShort();
  }

  /** Runs the task when the socket has taken everything up to the next flush. */
  void whenSent(Runnable task) {
    onSent = task;
    flushLater();
  }

  void write(byte[] bytes, int from, int length) {
    if (acceptsOutput()) {
      server.output().beforeOutput(this, length);
    }
    if (!acceptsOutput()) {
      return; // A single reply may exceed the limit; do not buffer the rest.
    }
    unsent.add(
        server.output().allocate(length, unsent.unflushedBytes()).writeBytes(bytes, from, length));
    flushLater();
    checkLimit();
  }

  private boolean acceptsOutput() {
    return channel.isOpen() && !overLimit;
  }

  void retract(long bytes) {
    if (bytes > unsent.unflushedBytes()) {
      closeOverLimit();
    } else {
      unsent.retract(bytes);
    }
  }

  void scheduleFlush() {
    flushLater();
    // One command can send a message to every client. The output budget counts what is drained.
    ServerClient to = client;
    if (to != null
        && server.hasManyToFlush()
        && to.reply().capacity() > server.maxIdleReplyBytes()) {
      to.reply().drain();
      to.reply().release();
    }
  }

  void flushLater() {
    if (!flushScheduled) {
      flushScheduled = true;
      server.scheduleFlush(this);
    }
  }

  boolean isWritable() {
    return channel.isWritable() && unsent.unflushedBytes() < HIGH_WATER_BYTES;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  void flush() {
    flushScheduled = false;
    ServerClient to = client;
    if (to == null) {
      unsent.dropUnflushed();
      return;
    }
    ReplyBuffer reply = to.reply();
    reply.drain();
    flushScheduled = false;
    if (reply.capacity() > server.maxIdleReplyBytes()) {
      reply.release();
    }
    if (unsent.unflushedBytes() > 0) {
      server.server().stats().writes++;
      server.server().stats().bytesOut += unsent.unflushedBytes();
      unsent.flush();
      checkLimit();
      server.server().clients().mayHaveGrown(to);
    }
    Runnable task = onSent;
    if (task != null) {
      onSent = null;
      channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> task.run());
    }
    if (to.isClosing() && to.heldBytes() == 0 && !to.isReplyPending()) {
      channel.writeAndFlush(channel.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** Disconnects the client if it exceeds {@code client-output-buffer-limit}. */
  void checkLimit() {
    ServerClient to = client;
    if (to == null || overLimit) {
      return;
    }
    OutputLimits.Limit limit = server.settings().outputLimits.of(OutputLimits.Kind.of(to));
    if (limit.hard() == 0 && limit.soft() == 0) {
      return;
    }
    ReplicaFeed feed = to.replicaFeed();
    long unread = feed == null ? bytes() : feed.pending();
    if (limitCheck.isExceeded(limit, feed, unread, server.server().now())) {
      log.warn(
          "closing client {}: {} unread bytes exceed client-output-buffer-limit",
          connection.remote(),
          unread);
      closeOverLimit();
    }
  }

  /** Frees the output at once. Netty reports the end of the connection in a later task. */
  void closeForMemory() {
    if (overLimit && !channel.isOpen()) {
      return;
    }
    log.warn(
        "closing client {}: its unread output does not fit in memory; give the server more",
        connection.remote());
    closeOverLimit();
    channel.unsafe().close(channel.newPromise()); // A TLS handler would first wait for a flush.
  }

  boolean isReplica() {
    return client != null && client.replicaFeed() != null;
  }

  /** The output in direct memory. */
  long queuedBytes() {
    return unsent.totalBytes();
  }

  private void closeOverLimit() {
    overLimit = true;
    if (client != null) {
      client.closeAfterReply(); // Tells the running command to stop.
    }
    unsent.dropUnflushed();
    server.closeLater(connection);
  }

  long bytes() {
    ServerClient to = client;
    return unsent.totalBytes() + (to == null ? 0 : to.reply().pending() + to.heldBytes());
  }
}
