package io.sentinelha.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.session.SharedLogin;
import io.sentinelha.proxy.session.SharedStream;
import io.sentinelha.proxy.session.SharedStream.Stage;
import org.jspecify.annotations.Nullable;

/**
 * One connection to the master that carries the writes of many clients, one packet at a time.
 *
 * <p>Between two syncs of its file, a server reads at most 16 kB or one TLS record from each
 * connection. So every further packet in flight would wait for a sync of its own.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in channelInactive.
final class SharedConnection extends ChannelInboundHandlerAdapter {
  /** Leaves room for one more client's requests. Further clients use their own connections. */
  private static final int FULL_PACKET_BYTES = (16 << 10) - SharedStream.MAX_TURN_BYTES;

  private final EventLoop loop;
  private final SharedStream stream;
  private final Channel channel;
  private final Runnable flushTask = this::flush;
  private @Nullable ByteBuf queued;
  private int queuedTurns;
  private boolean isFlushScheduled;
  private boolean hasReplied = true;
  private boolean isStalled;

  /** When a client last asked for it. */
  long usedAt;

  SharedConnection(SessionGroup group, Backend master, SharedLogin login) {
    SslContext tls = group.service.tls(master.isSource());
    this.loop = group.loop;
    this.stream = new SharedStream(login, tls != null, group.resources.budget, this::sendOwn);
    this.usedAt = group.resources.nowMillis();
    ChannelFuture attempt = group.resources.connect(loop, master.socket(), tls, this);
    this.channel = attempt.channel();
    attempt.addListener(done -> {
      if (!done.isSuccess()) {
        stream.close();
      }
    });
  }

  /** A connection that is stuck delays only the writes that it already has. */
  boolean takesWrites() {
    return stream.stage() == Stage.READY
        && !isStalled
        && (queued == null || queued.readableBytes() <= FULL_PACKET_BYTES);
  }

  boolean hasEnded() {
    return !stream.isUsable();
  }

  boolean wasRefused() {
    return stream.stage() == Stage.REFUSED;
  }

  boolean isAwaited() {
    return stream.isAwaited();
  }

  /** Takes over the buffer. */
  void send(ByteBuf requests, int count, SharedStream.Sender sender) {
    stream.expect(count, sender);
    if (queued == null) {
      queued = channel.alloc().ioBuffer(4 << 10);
    }
    queued.writeBytes(requests);
    requests.release();
    queuedTurns++;
    flushSoon();
  }

  /** Waits for the end of this pass of the event loop, in which more clients can write. */
  private void flushSoon() {
    if (queued != null && !isFlushScheduled && stream.unansweredTurns() <= queuedTurns) {
      isFlushScheduled = true;
      loop.execute(flushTask);
    }
  }

  /** Sends the next packet even if the last one is unanswered. */
  void flush() {
    isFlushScheduled = false;
    queuedTurns = 0;
    ByteBuf packet = queued;
    queued = null;
    if (packet != null) {
      channel.writeAndFlush(packet, channel.voidPromise());
    }
  }

  private void sendOwn(byte[] request) {
    channel.writeAndFlush(Unpooled.wrappedBuffer(request), channel.voidPromise());
  }

  /** Must be called more often than a server's shortest timeout. */
  void keepAlive() {
    isStalled = !hasReplied && stream.unansweredTurns() > 0;
    hasReplied = false;
    stream.keepAlive();
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    loop.execute(stream::onConnected); // The constructor may still be running.
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    hasReplied = true;
    isStalled = false;
    stream.onData((ByteBuf) message);
    if (hasEnded()) {
      close();
    } else {
      flushSoon();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    ReferenceCountUtil.release(queued);
    queued = null;
    stream.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    loop.execute(this::close);
  }

  void close() {
    // Without a free file descriptor, the channel was never created.
    if (channel.isRegistered()) {
      channel.close();
    }
  }
}
