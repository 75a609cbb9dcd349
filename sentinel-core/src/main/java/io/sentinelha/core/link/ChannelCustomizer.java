package io.sentinelha.core.link;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AttributeKey;
import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.resp.net.Addresses;
import io.sentinelha.resp.net.TlsFiles;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Configures Lettuce's Netty channels: TLS, source address, buffers and early error capture. */
final class ChannelCustomizer implements NettyCustomizer {

  /** One connection: its listener, and the peer's host before name resolution. */
  private record Target(EarlyErrorCapture listener, String host, ChannelKind kind) {}

  private static final AttributeKey<Target> TARGET = AttributeKey.valueOf("link-target");

  /** Works because Lettuce sets up a connection on the calling thread, before it returns. */
  private static final ThreadLocal<Target> NEXT = new ThreadLocal<>();

  private final Optional<String> sourceAddress;
  private final Optional<Supplier<SslContext>> tls;
  private volatile @Nullable EventLoop loop;

  ChannelCustomizer(Optional<String> sourceAddress, Optional<Supplier<SslContext>> tls) {
    this.sourceAddress = sourceAddress;
    this.tls = tls;
  }

  /** Connects with the listener installed before the first byte. */
  <T> T listening(EarlyErrorCapture listener, Effect.Open effect, Supplier<T> connect) {
    NEXT.set(new Target(listener, effect.address().host(), effect.kind()));
    try {
      return connect.get();
    } finally {
      NEXT.remove();
    }
  }

  @Override
  public void afterBootstrapInitialized(Bootstrap bootstrap) {
    if (tls.isEmpty()) { // TLS retries forever if a buffer is smaller than requested.
      bootstrap.option(ChannelOption.ALLOCATOR, new SmallBufferAllocator(ByteBufAllocator.DEFAULT));
    }
    // After a failed write, keep reading: the server may have sent an error before closing.
    bootstrap.option(ChannelOption.AUTO_CLOSE, false);
    bootstrap.attr(TARGET, NEXT.get()); // Null sets no attribute.
    sourceAddress.ifPresent(host -> bootstrap.localAddress(Addresses.local(host, 0)));
  }

  /** The one event loop of all connections; null before the first. */
  @Nullable EventLoop loop() {
    return loop;
  }

  @Override
  public void afterChannelInitialized(Channel channel) {
    loop = channel.eventLoop();
    Target target = channel.attr(TARGET).get();
    if (target != null) {
      if (target.kind() == ChannelKind.PUBSUB) {
        channel.pipeline().addFirst(new LongMessageFilter());
      }
      channel.pipeline().addFirst(target.listener());
    }
    String host = target == null ? "localhost" : target.host(); // The warm-up has no target.
    // Not Lettuce's TLS, which builds a context for every attempt to connect.
    tls.ifPresent(context ->
        channel.pipeline().addFirst(TlsFiles.clientHandler(context.get(), channel, host)));
  }
}
