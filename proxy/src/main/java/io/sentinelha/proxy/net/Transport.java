package io.sentinelha.proxy.net;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.proxy.routing.HostPort;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the proxy's outgoing connections need from its process. */
public interface Transport {

  /** Monotonic milliseconds. */
  long nowMillis();

  /** The thread that owns the routers and the links. */
  EventLoop controlLoop();

  /** For the group's own servers and supervisors; null without TLS. */
  @Nullable SslContext outgoingTls();

  /** Looks up a name, and continues on the loop. */
  void resolve(HostPort address, EventLoop loop, Consumer<InetSocketAddress> then);

  /** Connects to a server or a supervisor. */
  ChannelFuture connect(
      EventLoop loop, InetSocketAddress address, @Nullable SslContext tls, ChannelHandler handler);
}
