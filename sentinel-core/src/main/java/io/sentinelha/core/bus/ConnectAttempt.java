package io.sentinelha.core.bus;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.net.EventLoops;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect to a node: resolves its addresses and tries the handshake on each in turn.
 * If all fail, the first error is reported.
 */
final class ConnectAttempt {

  private final BusContext bus;
  private final NodeName node;
  private final BusConnection.Owner owner;
  private final Consumer<String> failed;
  private final Deque<BusAddress> addresses = new ArrayDeque<>();
  private @Nullable String reason;
  private @Nullable Channel channel;
  private boolean isOver;

  /**
   * @param failed called once with the error if no connection results
   */
  ConnectAttempt(
      BusContext bus, NodeName node, BusConnection.Owner owner, Consumer<String> failed) {
    this.bus = bus;
    this.node = node;
    this.owner = owner;
    this.failed = failed;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback handles every result.
  void begin() {
    bus.locator()
        .find(node)
        .whenComplete((found, failure) -> {
          if (!bus.loop().isShuttingDown()) {
            bus.loop().execute(() -> found(found, failure));
          }
        });
  }

  private void found(@Nullable List<BusAddress> found, @Nullable Throwable failure) {
    if (found != null) {
      addresses.addAll(found);
    } else if (failure != null) {
      reason = bus.locator().reason(node, failure);
    }
    next();
  }

  private void next() {
    if (isOver) {
      return;
    }
    BusAddress address = addresses.poll();
    if (address != null) {
      connect(address);
      return;
    }
    isOver = true;
    failed.accept(reason == null ? node + " has no address" : reason);
  }

  boolean isOver() {
    return isOver;
  }

  /** Stops the attempt without any callback. */
  @SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
  void cancel() {
    isOver = true;
    if (channel != null) {
      channel.close();
    }
  }

  private void connect(BusAddress address) {
    OutboundHandshake handshake =
        new OutboundHandshake(bus, address, owner, this::established, this::addressFailed);
    int millis = (int) bus.limits().handshake().toMillis();
    ChannelFuture connecting =
        new Bootstrap()
            .group(bus.group())
            .channelFactory(EventLoops.connector(bus.group()))
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
            .option(ChannelOption.TCP_NODELAY, true)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    bus.certificates()
                        .ifPresent(
                            tls -> channel.pipeline().addLast(tls.calling(channel, node.host())));
                    channel.pipeline().addLast(new BusFrameDecoder(), handshake);
                  }
                })
            .connect(address.socket());
    channel = connecting.channel();
    connecting.addListener(done -> {
      if (!done.isSuccess()) {
        handshake.fail(address.connectError(done.cause(), bus.limits().handshake()));
      }
    });
  }

  private void established(BusConnection connection) {
    isOver = true;
    owner.established(connection);
  }

  private void addressFailed(String why) {
    channel = null;
    reason = reason == null ? why : reason;
    next();
  }
}
