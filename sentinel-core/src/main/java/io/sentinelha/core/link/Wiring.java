package io.sentinelha.core.link;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** How Lettuce's connections are set up, beyond what Lettuce has options for. */
final class Wiring implements NettyCustomizer {

  private static final AttributeKey<LastWords> LISTENER = AttributeKey.valueOf("last-words");

  /** Lettuce begins a connection on the thread that asks for it, before it returns. */
  private static final ThreadLocal<LastWords> NEXT = new ThreadLocal<>();

  private final Optional<String> sourceAddress;
  private final Optional<Supplier<SslContext>> tls;
  private final Set<EventLoop> loops = ConcurrentHashMap.newKeySet();

  Wiring(Optional<String> sourceAddress, Optional<Supplier<SslContext>> tls) {
    this.sourceAddress = sourceAddress;
    this.tls = tls;
  }

  /** Makes a connection that is listened in on from its first byte. */
  <T> T listening(LastWords listener, Supplier<T> connect) {
    NEXT.set(listener);
    try {
      return connect.get();
    } finally {
      NEXT.remove();
    }
  }

  @Override
  public void afterBootstrapInitialized(Bootstrap bootstrap) {
    if (tls.isEmpty()) { // TLS tries again for ever when a buffer is not as large as it asked for.
      bootstrap.option(ChannelOption.ALLOCATOR, new ThriftyAllocator(ByteBufAllocator.DEFAULT));
    }
    // Who hangs up while something is being sent to him may have said why: that is read first.
    bootstrap.option(ChannelOption.AUTO_CLOSE, false);
    bootstrap.attr(LISTENER, NEXT.get()); // None is no attribute.
    sourceAddress.ifPresent(host -> bootstrap.localAddress(new InetSocketAddress(host, 0)));
  }

  /** The threads that carry connections. */
  Set<EventLoop> loops() {
    return loops;
  }

  @Override
  public void afterChannelInitialized(Channel channel) {
    loops.add(channel.eventLoop());
    LastWords listener = channel.attr(LISTENER).get();
    if (listener != null) {
      channel.pipeline().addFirst(listener);
    }
    // Not Lettuce's TLS, which builds a context for every attempt to connect.
    tls.ifPresent(
        context -> channel.pipeline().addFirst(context.get().newHandler(channel.alloc())));
  }
}
