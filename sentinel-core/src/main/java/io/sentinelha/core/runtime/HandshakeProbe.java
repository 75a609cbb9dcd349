package io.sentinelha.core.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.status.Handshake;
import io.sentinelha.resp.net.Addresses;
import io.sentinelha.resp.net.HandshakeFailure;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.resp.net.TlsSettings;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Makes a TLS handshake as the links do, and sends QUIT, which needs no login. With TLS 1.3, a
 * server refuses a client's certificate only after the client has finished its handshake.
 *
 * @param threads NIO event loops that may read files
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
record HandshakeProbe(EventLoopGroup threads, TlsSettings tls, Optional<String> sourceAddress) {

  private static final int CONNECT_MILLIS = 5_000;
  private static final String QUIT = "*1\r\n$4\r\nQUIT\r\n";

  /** Calls back only with a result of TLS itself; the links report a node that is unreachable. */
  void run(Endpoint target, String address, Consumer<Handshake> then) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(threads)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    shakeHands(channel, target, then);
                  }
                });
    sourceAddress.ifPresent(host -> bootstrap.localAddress(Addresses.local(host, 0)));
    bootstrap.connect(address, target.port());
  }

  private void shakeHands(Channel channel, Endpoint target, Consumer<Handshake> then) {
    SslHandler handler = TlsFiles.clientHandler(tls.clientContext(), channel, target.host());
    FirstReply reply = new FirstReply();
    channel.pipeline().addLast(handler, reply);
    handler
        .handshakeFuture()
        .addListener(done -> {
          Throwable cause = done.cause();

          if (done.isSuccess()) {
            Handshake accepted = new Handshake(tls.files().path(chain(handler)), Optional.empty());
            channel
                .closeFuture()
                .addListener(closed -> then.accept(reply.refusal.orElse(accepted)));
            // In a later task, so that the last handshake message is sent first.
            channel
                .eventLoop()
                .execute(() -> channel.writeAndFlush(Unpooled.copiedBuffer(QUIT, UTF_8)));
            channel
                .eventLoop()
                .schedule(
                    () -> reply.end(channel, Optional.empty()),
                    CONNECT_MILLIS,
                    TimeUnit.MILLISECONDS);
            return;
          }
          if (cause instanceof SSLHandshakeException
              && !(cause instanceof SslHandshakeTimeoutException)) {
            then.accept(failure(cause));
          }
          channel.eventLoop().execute(channel::close);
        });
  }

  private static Handshake failure(Throwable cause) {
    return new Handshake(List.of(), Optional.of(HandshakeFailure.describe(cause)));
  }

  private static List<X509Certificate> chain(SslHandler handler) throws SSLPeerUnverifiedException {
    return Stream.of(handler.engine().getSession().getPeerCertificates())
        .map(X509Certificate.class::cast)
        .toList();
  }

  /** Closes the connection at the server's first reply, or at its alert. */
  private static final class FirstReply extends SimpleChannelInboundHandler<Object> {

    /** A reset of the connection can overtake the alert, so an end without a reply counts too. */
    private Optional<Handshake> refusal =
        Optional.of(
            new Handshake(
                List.of(),
                Optional.of(
                    HandshakeFailure.TLS + " it closed the connection after the handshake")));

    private boolean hasEnded;

    void end(Channel channel, Optional<Handshake> result) {
      if (!hasEnded) {
        hasEnded = true;
        refusal = result;
      }
      channel.close();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Object message) {
      end(ctx.channel(), Optional.empty());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
      end(
          ctx.channel(),
          cause.getCause() instanceof SSLException ? Optional.of(failure(cause)) : refusal);
    }
  }
}
