package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.proxy.session.SpareSubscription;
import io.sentinelha.resp.net.TcpListeners;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Connects a {@link SpareSubscription} to its channel, until a {@link ServerConnection} has it. */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in channelInactive.
final class SpareConnection extends ChannelInboundHandlerAdapter {
  final ProxiedClient client;
  private final SpareConnections owner;
  private final @Nullable SslContext tls;
  private final SpareSubscription subscription;
  private @Nullable Channel channel;
  private @Nullable ServerConnection successor;

  SpareConnection(SpareConnections owner, ProxiedClient client) {
    this.owner = owner;
    this.client = client;
    this.tls = client.group.service.tls(false);
    this.subscription = client.session.prepare(tls != null, this::send);
  }

  void open(InetSocketAddress target) {
    SessionGroup group = client.group;
    ChannelFuture attempt = group.resources.connect(group.loop, target, tls, this);
    channel = attempt.channel();
    attempt.addListener(done -> {
      if (!done.isSuccess()) {
        group.loop.execute(() -> owner.onBroken(this, TcpListeners.reason(done.cause())));
      }
    });
  }

  Channel channel() {
    return requireNonNull(channel);
  }

  private void send(byte[] request) {
    channel().writeAndFlush(Unpooled.wrappedBuffer(request), channel().voidPromise());
  }

  boolean canTakeOver() {
    return subscription.canTakeOver() && channel().isActive();
  }

  void handTo(ServerConnection connection) {
    successor = connection;
    channel().pipeline().addLast(connection);
    subscription.takeOver();
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    channel = ctx.channel();
    subscription.onConnected();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    subscription.onServerData((ByteBuf) message);
    switch (subscription.stage()) {
      case SUBSCRIBING, SKIPPING -> {}
      case READY -> owner.onReady(this);
      case CURRENT -> {
        ByteBuf rest = subscription.rest();
        ctx.pipeline().remove(this);
        requireNonNull(successor).channelRead(ctx, rest);
      }
      case REFUSED -> {
        owner.discard(this);
        ctx.close();
      }
      case BROKEN -> ctx.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    owner.onBroken(this, "it closed a connection");
    ctx.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    subscription.close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    client.logFailure("spare", cause);
    ctx.close();
  }
}
