package io.sentinelha.core.runtime;

import io.netty.bootstrap.Bootstrap;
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
import io.sentinelha.resp.net.HandshakeFailure;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.resp.net.TlsSettings;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Makes a TLS handshake as the links do, and closes the connection without sending a command.
 *
 * @param threads NIO event loops that may read files
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
record HandshakeProbe(EventLoopGroup threads, TlsSettings tls, Optional<String> sourceAddress) {

  private static final int CONNECT_MILLIS = 5_000;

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
    sourceAddress.ifPresent(host -> bootstrap.localAddress(new InetSocketAddress(host, 0)));
    bootstrap.connect(address, target.port());
  }

  private void shakeHands(Channel channel, Endpoint target, Consumer<Handshake> then) {
    SslHandler handler = TlsFiles.clientHandler(tls.clientContext(), channel, target.host());
    channel.pipeline().addLast(handler, new Discard());
    handler
        .handshakeFuture()
        .addListener(
            done -> {
              Throwable cause = done.cause();
              if (done.isSuccess()) {
                then.accept(new Handshake(tls.files().path(chain(handler)), Optional.empty()));
              } else if (cause instanceof SSLHandshakeException
                  && !(cause instanceof SslHandshakeTimeoutException)) {
                then.accept(
                    new Handshake(List.of(), Optional.of(HandshakeFailure.describe(cause))));
              }
              // In a later task, so that the last handshake message is sent first.
              channel.eventLoop().execute(channel::close);
            });
  }

  private static List<X509Certificate> chain(SslHandler handler) throws SSLPeerUnverifiedException {
    return Stream.of(handler.engine().getSession().getPeerCertificates())
        .map(X509Certificate.class::cast)
        .toList();
  }

  private static final class Discard extends SimpleChannelInboundHandler<Object> {
    @Override
    protected void channelRead0(ChannelHandlerContext ctx, Object message) {}

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
      ctx.close();
    }
  }
}
