package io.sentinelha.resp.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;

/** Both ends of a TLS connection without sockets, after the handshake has ended. */
final class EmbeddedTlsConnection implements AutoCloseable {

  final SslHandler incoming;
  final SslHandler outgoing;
  private final EmbeddedChannel server = new EmbeddedChannel();
  private final EmbeddedChannel client = new EmbeddedChannel();

  /**
   * @param port the one that the client names; -1 for none
   */
  EmbeddedTlsConnection(SslContext listening, SslContext dialing, int port) {
    incoming = IncomingTls.handler(listening, server);
    outgoing = dialing.newHandler(client.alloc(), "127.0.0.1", port);
    server.pipeline().addLast(incoming, new IgnoreFailures());
    client.pipeline().addLast(outgoing, new IgnoreFailures());
    exchange();
    // BoringSSL sends its tickets with the first reply.
    var _ = server.writeAndFlush(Unpooled.wrappedBuffer(new byte[1]));
    exchange();
  }

  boolean isEstablished() {
    return incoming.handshakeFuture().isSuccess() && outgoing.handshakeFuture().isSuccess();
  }

  private void exchange() {
    for (int round = 0; round < 3; round++) {
      deliver(client, server);
      deliver(server, client);
    }
  }

  private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
    for (ByteBuf next = from.readOutbound(); next != null; next = from.readOutbound()) {
      if (to.isOpen()) {
        to.writeInbound(next);
      } else {
        ReferenceCountUtil.release(next);
      }
    }
  }

  @Override
  public void close() {
    client.finishAndReleaseAll();
    server.finishAndReleaseAll();
  }

  /** The handshake's future has the failure too. */
  private static final class IgnoreFailures extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {}
  }
}
