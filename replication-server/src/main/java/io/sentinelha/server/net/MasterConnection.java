package io.sentinelha.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.sentinelha.resp.net.NetServer;
import io.sentinelha.resp.net.SocketAddresses;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.wire.MasterTransport;
import io.sentinelha.server.replication.wire.ReplicationDialer;
import org.jspecify.annotations.Nullable;

/**
 * The Netty connection from a replica to its master. Forwards connection events and received bytes
 * to a {@link ReplicationDialer.Receiver}.
 */
@Sharable // Reused by successive attempts when a host name has several addresses.
final class MasterConnection extends ChannelInboundHandlerAdapter implements MasterTransport {

  private final NetServer server;
  private final DataEngine engine;
  private final ReplicationDialer.Receiver receiver;
  private final String target;
  private final boolean tls;
  private @Nullable Channel channel;
  private @Nullable String problem;

  /** Set once this side has started to close the connection. */
  private boolean closing;

  /** Set once the receiver has been notified of the disconnection. */
  private boolean closeReported;

  MasterConnection(
      NetServer server,
      DataEngine engine,
      ReplicationDialer.Receiver receiver,
      String target,
      boolean tls) {
    this.server = server;
    this.engine = engine;
    this.receiver = receiver;
    this.target = target;
    this.tls = tls;
  }

  boolean isAbandoned() {
    return closeReported || closing;
  }

  void setChannel(Channel attempt) {
    channel = attempt;
  }

  /** Notifies the receiver, once, that the connection has failed or closed. */
  void failed(String reason) {
    if (!closeReported) {
      closeReported = true;
      engine.updateTime();
      receiver.closed(reason);
    }
  }

  // --- Netty events ---

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    if (!tls) {
      connected();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
      connected();
    }
  }

  private void connected() {
    if (!closeReported) {
      engine.updateTime();
      receiver.connected();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    if (server.busyScriptPump().isPolling()) {
      server.busyScriptPump().postpone(ctx.channel(), () -> channelRead(ctx, message));
      return;
    }
    ByteBuf in = (ByteBuf) message;
    try {
      if (!closing) {
        int length = in.readableBytes();
        engine.stats().replicationBytesIn += length;
        engine.stats().reads++;
        engine.updateTime();
        byte[] shared = server.readBuffer(length);
        in.readBytes(shared, 0, length);
        receiver.received(shared, 0, length);
        server.scheduleEndOfIteration();
      }
    } finally {
      in.release();
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure ends in channelInactive.
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    Throwable reason =
        cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
    problem = reason.toString();
    ctx.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    if (server.busyScriptPump().isPolling()) { // The master's last writes may still be postponed.
      server.busyScriptPump().postpone(ctx.channel(), () -> channelInactive(ctx));
      return;
    }
    failed(problem == null ? "connection closed by peer" : problem);
  }

  // --- MasterTransport ---

  @Override
  public void reading(boolean on) {
    if (channel != null) {
      channel.config().setAutoRead(on);
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure ends in channelInactive.
  public void write(byte[] bytes, int from, int length) {
    if (channel != null && channel.isActive()) {
      engine.stats().replicationBytesOut += length;
      channel.writeAndFlush(
          channel.alloc().buffer(length).writeBytes(bytes, from, length), channel.voidPromise());
    }
  }

  @Override
  public void scheduleFlush() {}

  @Override
  public void resume() {}

  @Override
  public void closeAfterReply() {
    close();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure ends in channelInactive.
  public void close() {
    closing = true;
    if (channel != null) {
      channel.eventLoop().execute(channel::close);
    }
  }

  @Override
  public String remote() {
    return channel == null || channel.remoteAddress() == null
        ? target
        : SocketAddresses.of(channel.remoteAddress(), channel.localAddress());
  }

  @Override
  public String local() {
    return channel == null
        ? "?:0"
        : SocketAddresses.of(channel.localAddress(), channel.localAddress());
  }

  @Override
  public int descriptor() {
    return channel == null ? -1 : SocketAddresses.descriptor(channel);
  }
}
