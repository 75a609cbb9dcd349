package io.sentinelha.core.bus;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.core.cluster.ClusterSettings;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * What all connections of a bus have in common.
 *
 * @param group of one thread
 * @param certificates empty when the bus does not use TLS
 */
record Terms(
    ClusterSettings settings,
    Limits limits,
    IoEventLoopGroup group,
    Optional<Certificates> certificates,
    Refusals refusals,
    SecureRandom random) {

  /** The thread on which everything happens. */
  EventLoop loop() {
    return group.next();
  }

  byte[] nonce() {
    byte[] nonce = new byte[Greeting.NONCE];
    random.nextBytes(nonce);
    return nonce;
  }

  /** Something to do if the two ends have not agreed in time. */
  ScheduledFuture<?> unlessGreeted(Channel channel, Runnable task) {
    return channel.eventLoop().schedule(task, limits.greeting().toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Both ends have proved themselves: from the next frame on the connection carries messages. */
  static void agree(ChannelHandlerContext context, ChannelHandler greeter, Connection connection) {
    context.pipeline().get(Frames.class).trust();
    context.pipeline().replace(greeter, null, connection);
  }
}
