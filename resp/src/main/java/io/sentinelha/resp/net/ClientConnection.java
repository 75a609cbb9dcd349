package io.sentinelha.resp.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.sentinelha.resp.BufferPool;
import io.sentinelha.resp.CommandError;
import io.sentinelha.resp.ProtocolException;
import io.sentinelha.resp.RequestReader;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.resp.server.loop.Transport;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty handler of one client connection: it parses and executes requests, and applies
 * backpressure. Requests run in a buffer that the whole event loop shares, and unprocessed bytes
 * are prepended to the next read.
 */
final class ClientConnection extends ChannelInboundHandlerAdapter implements Transport {

  private static final Logger log = LoggerFactory.getLogger(ClientConnection.class);

  /** A pipelining client yields to other clients after this long. */
  private static final long TIME_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final NetServer server;
  private final Channel channel;
  private final RequestReader reader = new RequestReader();
  private final ConnectionOutput output;
  private @Nullable ServerClient client;

  private boolean resuming;
  private boolean congested;
  private boolean inputEnded;
  private boolean isFirstRead = true;

  /** Whether requests are running in an event loop task rather than in the I/O handler. */
  private boolean isInTask;

  /** Whether it has yielded to other clients and is scheduled to resume. */
  private boolean yielded;

  /** Whether further requests stay in the socket, since they cannot run and memory is short. */
  private boolean isHeldBack;

  /** While requests run: their buffer. The query buffer is brought up to date only afterwards. */
  private byte @Nullable [] running;

  /** The part of {@link #running} behind the current request. */
  private int behindFrom;

  private int behindTo;

  private final QueryBuffer queryBuffer;
  private final InputReservation reservation;
  private final ReadSize reads;

  ClientConnection(NetServer server, Channel channel) {
    this.server = server;
    this.channel = channel;
    this.output = new ConnectionOutput(server, channel, this);
    this.queryBuffer = new QueryBuffer(server.input());
    this.reservation = new InputReservation(server.input(), this);
    this.reads = new ReadSize(reservation);
    channel.config().setRecvByteBufAllocator(reads);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public void channelActive(ChannelHandlerContext ctx) {
    server.server().updateTime();
    String refusal = server.rejection(channel);
    if (refusal != null) {
      ByteBuf text = channel.alloc().buffer().writeBytes(refusal.getBytes(UTF_8));
      channel.writeAndFlush(text).addListener(ChannelFutureListener.CLOSE);
      return;
    }
    client = server.server().clients().open(this);
    output.opened(client);
    server.opened(client, this);
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    ServerClient gone = client;
    client = null;
    output.closed();
    if (gone != null) {
      server.server().clients().close(gone);
      server.closed(gone);
    }

    queryBuffer.clear(buffers());
    reservation.release();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (isInTask && server.busyScriptPump().isPolling()) {
      server.busyScriptPump().postpone(channel, () -> channelRead(ctx, message));
      return;
    }
    ByteBuf in = (ByteBuf) message;
    try {
      if (client != null) {
        if (isFirstRead) {
          isFirstRead = false;
          server.authenticateByCertificate(client, channel);
        }
        receive(client, in);
        reads.expect(reader.expectedBytes());
      }
    } finally {
      in.release();
    }
    server.flushIfIterationIsFull();
  }

  private void receive(ServerClient from, ByteBuf in) {
    int length = in.readableBytes();
    server.server().stats().bytesIn += length;
    server.server().stats().reads++;
    server.server().updateTime();
    from.inputReceived(server.server().now());
    int before = queryBuffer.length();
    // Queued requests run one at a time, so they need memory only for doubling their buffer.
    int atOnce = from.isSuspended() || congested || yielded ? before / 2 : before;
    if (before > 0
        && !HeapHeadroom.OF_PROCESS.fitsWrite(Math.max(atOnce, reader.expectedBytes()))) {
      rejectForMemory(from);
      return;
    }
    // Append, because copying a large remainder on every small read is quadratic.
    if (before > length) {
      queryBuffer.append(in, length, reader.expectedBytes(), buffers());
      if (queryBuffer.length()
          > Math.min(
              server.settings().queryBuffer.value(),
              Integer.MAX_VALUE - 2 * NetServer.READ_BUFFER_BYTES)) {
        channel.config().setAutoRead(false); // The close is deferred.
        log.warn("closing client {}: client-query-buffer-limit exceeded", remote());
        server.closeLater(this);
        return;
      }
      server.server().clients().mayHaveGrown(from);
      runBuffered(from);
      server.input().enforce();
      return;
    }
    int end = before + length;
    byte[] shared = server.readBuffer(end);
    queryBuffer.moveTo(shared, buffers());
    in.readBytes(shared, before, length);
    int rest = run(from, shared, 0, end);
    boolean mayGrow = reserveInput(from, rest > 0, end - rest);
    if (rest < end) {
      int capacity = mayGrow ? Math.min(reader.expectedBytes(), NetServer.READ_BUFFER_BYTES) : 0;
      queryBuffer.copyFrom(shared, rest, end, capacity, buffers());
      server.input().enforce();
    }
  }

  /** The bytes that a disconnection would free now. */
  long heldInputBytes() {
    return isInTask ? 0 : queryBuffer.length(); // A script may be running from that buffer.
  }

  void evictForInput() {
    if (client != null) {
      rejectForMemory(client);
    }
  }

  /** Returns whether the client may read on. */
  private boolean reserveInput(ServerClient from, boolean hasRunRequests, int buffered) {
    boolean isGranted = reservation.update(hasRunRequests, buffered, reader.expectedBytes());
    boolean wasHeldBack = isHeldBack;
    isHeldBack = buffered > 0 && from.isSuspended() && !server.input().allowsReadAhead();
    if (!isGranted || isHeldBack || wasHeldBack) {
      readIfAllowed();
    }
    return isGranted && !isHeldBack;
  }

  void readIfAllowed() {
    boolean isStopped =
        isHeldBack || reservation.isWaiting() || (congested && !server.settings().readsAhead);
    if (isStopped || (client != null && !client.isClosing())) {
      channel.config().setAutoRead(!isStopped);
    }
  }

  ConnectionOutput output() {
    return output;
  }

  InputReservation reservation() {
    return reservation;
  }

  private void rejectForMemory(ServerClient from) {
    queryBuffer.clear(buffers());
    reservation.release();
    if (from.isClosing()) {
      return;
    }
    log.warn("closing client {}: {}", remote(), CommandError.HEAP_EXHAUSTED.text());
    if (from.isSuspended()) { // The client would mistake an error for the reply it is waiting for.
      channel.config().setAutoRead(false);
      server.closeLater(this);
    } else {
      from.reply().error(CommandError.HEAP_EXHAUSTED.bytes());
      output.flushLater();
    }
    from.closeAfterReply();
  }

  private void runBuffered(ServerClient from) {
    int start = queryBuffer.from();
    int ranTo = run(from, queryBuffer.bytes(), start, queryBuffer.to());
    queryBuffer.consumeTo(ranTo, buffers());
    reserveInput(from, ranTo > start, queryBuffer.length());
  }

  private BufferPool buffers() {
    return server.server().clients().buffers();
  }

  /** Executes requests and returns the offset of the first one not executed. */
  private int run(ServerClient from, byte[] bytes, int start, int end) {
    int at = start;
    int lookedUpTo = start;
    long maxBulkBytes = Math.min(server.settings().maxBulk.value(), RequestReader.MAX_BULK_BYTES);
    yielded = false;
    long sliceEnds = server.server().nanos() + TIME_SLICE_NANOS;
    if (output.isBackedUp() && from.replicaFeed() == null && from.subscriptions() == 0) {
      applyBackpressure();
    }
    running = bytes;
    behindTo = end;
    try {
      while (!from.isSuspended() && !congested) {
        int next = reader.read(bytes, at, end, maxBulkBytes, from.isAuthenticated());
        if (next < 0) {
          break;
        }
        behindFrom = next;
        if (reader.args().count() == 0) {
          heartbeat(from);
        } else if (!server.server().dispatcher().execute(from, reader.args())) {
          break;
        }
        at = next;
        if (at < end && at >= lookedUpTo) {
          lookedUpTo = server.prefetcher().prefetch(from, bytes, at, end);
        }
        if (output.isBatchFull()) {
          applyBackpressure();
        }
        if (server.server().nanos() > sliceEnds && at < end) {
          yielded = true;
          server.resumeLater(this);
          break;
        }
      }
    } catch (ProtocolException e) {
      from.reply().error("ERR " + e.getMessage());
      from.closeAfterReply();
      at = end;
    } finally {
      running = null;
    }
    reader.releaseBuffer();
    server.countUnflushed((long) at - start + from.reply().pending());
    if (from.reply().pending() > 0) {
      output.flushLater();
    }
    server.scheduleEndOfIteration(); // A command without a reply may still have written data.
    return from.isClosing() ? end : at;
  }

  /** Stops executing requests until the client has read its replies. */
  private void applyBackpressure() {
    if (congested) {
      return;
    }
    congested = true;
    if (!server.settings().readsAhead) {
      channel.config().setAutoRead(false);
    }
    output.whenSent(() -> {
      congested = false;
      readIfAllowed();
      resume();
    });
  }

  private static void heartbeat(ServerClient from) {
    if (from.replicaFeed() != null) {
      from.replicaFeed().heartbeat();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      inputEnded = true; // The client may still wait for replies.
      closeIfDone();
    }
    ctx.fireUserEventTriggered(event);
  }

  private void closeIfDone() {
    ServerClient from = client;
    if (from == null || from.isClosing()) {
      return;
    }
    boolean waits = from.isBlocked() || from.isPaused();
    boolean hasMore =
        queryBuffer.length() > 0
            && (from.isSuspended() || congested || yielded || resuming || isInTask);
    // Requests queued behind a blocked one do not keep the connection open: it may block forever.
    boolean stays = waits ? server.server().answersHalfClosed() : hasMore;
    if (!stays) {
      from.closeAfterReply();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext ctx) {
    if (server.busyScriptPump().isPolling()) {
      server.busyScriptPump().postpone(channel, () -> channelWritabilityChanged(ctx));
      return;
    }
    if (channel.isWritable() && client != null && client.replicaFeed() != null) {
      client.replicaFeed().onWritable();
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof DecoderException && cause.getCause() != null) {
      log.info("connection from {} failed: {}", remote(), cause.getCause().toString());
    } else if (!(cause instanceof IOException)) {
      log.warn("connection from {} failed", remote(), cause);
    }
    channel.close();
  }

  // --- Transport ---

  @Override
  public void write(byte[] bytes, int from, int length) {
    output.write(bytes, from, length);
  }

  @Override
  public void retract(long bytes) {
    output.retract(bytes);
  }

  @Override
  public void scheduleFlush() {
    output.scheduleFlush();
  }

  @Override
  public void flush() {
    output.flush();
  }

  @Override
  public boolean isWritable() {
    return output.isWritable();
  }

  @Override
  public void resume() {
    if (!resuming) {
      resuming = true;
      server.resume(this);
    }
  }

  /** Executes the requests that arrived while the client was suspended. */
  void resumed() {
    resuming = false;
    ServerClient from = client;
    if (from != null && queryBuffer.length() > 0) {
      server.server().updateTime();
      isInTask = true;
      try {
        runBuffered(from);
      } finally {
        isInTask = false;
      }
      server.busyScriptPump().runPostponed();
    }
    if (inputEnded) {
      closeIfDone();
    }
  }

  @Override
  public boolean postponesLongCommand() {
    if (!isInTask) {
      resume();
    }
    return !isInTask;
  }

  @Override
  public boolean serveOthers() {
    return server.serveOthersThan(this);
  }

  @Override
  public void closeAfterReply() {
    output.flushLater();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel.
  public void close() {
    if (client != null) {
      client.markClosing();
    }
    channel.close();
  }

  @Override
  public String remote() {
    return SocketAddresses.of(channel.remoteAddress(), channel.localAddress());
  }

  @Override
  public String local() {
    return SocketAddresses.of(channel.localAddress(), channel.localAddress());
  }

  @Override
  public boolean isUnix() {
    return SocketAddresses.isUnix(channel.localAddress());
  }

  @Override
  public int descriptor() {
    return SocketAddresses.descriptor(channel);
  }

  @Override
  public int queryBytes() {
    return queryBuffer.length();
  }

  @Override
  public int countWaitingRequests(int limit) {
    return running == null
        ? countRequests(queryBuffer.bytes(), queryBuffer.from(), queryBuffer.to(), limit)
        : countRequests(running, behindFrom, behindTo, limit);
  }

  private static int countRequests(byte[] bytes, int from, int to, int limit) {
    RequestReader ahead = new RequestReader();
    int count = 0;
    try {
      for (int at = from; at < to && count < limit; ) {
        at = ahead.read(bytes, at, to, RequestReader.MAX_BULK_BYTES, true);
        if (at < 0) {
          break;
        }
        count += ahead.args().count() == 0 ? 0 : 1;
      }
    } catch (ProtocolException e) {
      return count; // No request follows a malformed one.
    }
    return count;
  }

  @Override
  public int queryFree() {
    return queryBuffer.free();
  }

  @Override
  public long outputBytes() {
    return output.bytes();
  }
}
