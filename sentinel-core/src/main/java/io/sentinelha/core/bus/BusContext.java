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
 * The settings and resources that all connections of a bus share.
 *
 * @param group must have exactly one thread, the bus thread
 * @param certificates empty if the bus does not use TLS
 */
record BusContext(
    ClusterSettings settings,
    BusLimits limits,
    IoEventLoopGroup group,
    Optional<BusTls> certificates,
    AsyncNodeLocator locator,
    ClusterBus.Owner owner,
    RejectionLog rejections,
    SecureRandom random) {

  EventLoop loop() {
    return group.next();
  }

  byte[] nonce() {
    byte[] nonce = new byte[HandshakeRequest.NONCE];
    random.nextBytes(nonce);
    return nonce;
  }

  /** Schedules a task for when the handshake times out. */
  ScheduledFuture<?> onHandshakeTimeout(Channel channel, Runnable task) {
    return channel.eventLoop().schedule(task, limits.handshake().toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Switches an authenticated channel from the handshake to carrying messages. */
  static void completeHandshake(
      ChannelHandlerContext context, ChannelHandler handshake, BusConnection connection) {
    context.pipeline().get(BusFrameDecoder.class).authenticated();
    context.pipeline().replace(handshake, null, connection);
  }
}
