package io.sentinelha.resp.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Either end of a TLS connection on loopback. Each end sends PING, and waits for any data. */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends the connection.
final class LoopbackTls implements AutoCloseable {

  /** A port, and the result of its first connection. */
  record Port(Channel channel, CompletableFuture<Optional<Throwable>> result)
      implements AutoCloseable {

    int number() {
      return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    Optional<Throwable> failure() {
      return await(result);
    }

    @Override
    public void close() {
      channel.close();
    }
  }

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  Port listen(SslContext context) {
    var result = new CompletableFuture<Optional<Throwable>>();
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childHandler(end(channel -> IncomingTls.handler(context, channel), result));
    return new Port(bootstrap.bind("127.0.0.1", 0).syncUninterruptibly().channel(), result);
  }

  /**
   * Returns why no data arrived, if none did.
   *
   * @param host the name that the client takes the server to have
   */
  Optional<Throwable> dial(SslContext context, String host, int port) {
    var result = new CompletableFuture<Optional<Throwable>>();
    Channel dialled =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .handler(end(channel -> TlsFiles.clientHandler(context, channel, host), result))
            .connect("127.0.0.1", port)
            .syncUninterruptibly()
            .channel();
    Optional<Throwable> failure = await(result);
    dialled.close().syncUninterruptibly();
    return failure;
  }

  private static Optional<Throwable> await(CompletableFuture<Optional<Throwable>> result) {
    return result.orTimeout(1, TimeUnit.MINUTES).join();
  }

  private static ChannelInitializer<Channel> end(
      Function<Channel, SslHandler> tls, CompletableFuture<Optional<Throwable>> result) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        channel.pipeline().addLast(tls.apply(channel), new Greeter(result));
      }
    };
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  private static final class Greeter extends SimpleChannelInboundHandler<Object> {
    private final CompletableFuture<Optional<Throwable>> result;

    Greeter(CompletableFuture<Optional<Throwable>> result) {
      this.result = result;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
      if (event instanceof SslHandshakeCompletionEvent handshake) {
        if (handshake.isSuccess()) {
          ctx.writeAndFlush(Unpooled.copiedBuffer("PING\r\n", US_ASCII));
        } else {
          result.complete(Optional.of(handshake.cause()));
        }
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Object data) {
      result.complete(Optional.empty());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
      result.complete(Optional.of(failure));
      ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
      result.complete(Optional.of(new ClosedChannelException()));
    }
  }
}
