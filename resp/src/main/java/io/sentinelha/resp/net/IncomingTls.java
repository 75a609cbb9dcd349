package io.sentinelha.resp.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;

/** Creates the TLS handler of a client's connection, for a port that may have thousands. */
public final class IncomingTls {

  private IncomingTls() {}

  /**
   * Lets the JDK's provider ignore the name that a client dials, as BoringSSL and Redis do. It
   * otherwise refuses one such as {@code redis_1}. This affects every listener of the JVM, so only
   * a daemon's entry point calls it, before the first handshake.
   */
  public static void ignoreServerNames() {
    System.getProperties().putIfAbsent("jdk.tls.server.disableExtensions", "server_name");
  }

  /**
   * As in Redis, a handshake has no timeout of its own; {@code timeout} and {@code maxclients}
   * apply. When all clients reconnect after a failover, the last may wait longer than Netty's 10 s.
   */
  public static SslHandler handler(SslContext context, Channel channel) {
    SslHandler handler = context.newHandler(channel.alloc());
    handler.setHandshakeTimeoutMillis(0);
    // After the handshake, BoringSSL consumes incomplete records too, so no copy is needed.
    boolean isNative = handler.engine() instanceof ReferenceCountedOpenSslEngine;
    handler.setCumulator((allocator, rest, received) ->
        isNative && !rest.isReadable() && handler.handshakeFuture().isSuccess()
            ? replace(rest, received)
            : cumulate(rest, received));
    if (isNative && channel instanceof EpollSocketChannel socket) {
      handler.handshakeFuture().addListener(done -> acknowledgeNow(socket));
    }
    return handler;
  }

  /**
   * BoringSSL does not answer the last message of a TLS 1.3 handshake. A client without TCP_NODELAY
   * would hold its first request until the delayed ACK, for 40 ms.
   */
  private static void acknowledgeNow(EpollSocketChannel socket) {
    if (socket.isActive()) {
      socket.config().setTcpQuickAck(true);
    }
  }

  private static ByteBuf replace(ByteBuf empty, ByteBuf received) {
    empty.release();
    return received;
  }

  /**
   * Keeps an incomplete record on the heap, in no more space than one read beyond it. Netty's own
   * buffer grows to 512 kB of direct memory for every connection that sends steadily.
   */
  private static ByteBuf cumulate(ByteBuf rest, ByteBuf received) {
    try {
      byte[] both = new byte[rest.readableBytes() + received.readableBytes()];
      return Unpooled.wrappedBuffer(both).clear().writeBytes(rest).writeBytes(received);
    } finally {
      rest.release();
      received.release();
    }
  }
}
