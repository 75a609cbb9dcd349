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
final class Call {

  private final Terms terms;
  private final Routes routes;
  private final NodeName node;
  private final Connection.Owner owner;
  private final Consumer<String> failed;
  private final Deque<Place> places = new ArrayDeque<>();
  private @Nullable String reason;
  private @Nullable Attempt current;
  private boolean isOver;

  /**
   * @param failed called once with the error if no connection results
   */
  Call(Terms terms, Routes routes, NodeName node, Connection.Owner owner, Consumer<String> failed) {
    this.terms = terms;
    this.routes = routes;
    this.node = node;
    this.owner = owner;
    this.failed = failed;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback handles every result.
  void begin() {
    var unused =
        routes
            .find(node)
            .whenComplete(
                (found, failure) -> {
                  if (!terms.loop().isShuttingDown()) {
                    terms.loop().execute(() -> found(found, failure));
                  }
                });
  }

  private void found(@Nullable List<Place> found, @Nullable Throwable failure) {
    if (found != null) {
      places.addAll(found);
    } else if (failure != null) {
      reason = routes.reason(node, failure);
    }
    next();
  }

  private void next() {
    if (isOver) {
      return;
    }
    Place place = places.poll();
    if (place != null) {
      current = new Attempt(place);
      current.connect();
      return;
    }
    isOver = true;
    failed.accept(reason == null ? node + " has no address" : reason);
  }

  boolean isOver() {
    return isOver;
  }

  /** Stops the attempt without any callback. */
  void cancel() {
    isOver = true;
    if (current != null) {
      current.end();
    }
  }

  /** The attempt on one address. TLS may report a failure twice; only the first counts. */
  @SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
  private final class Attempt implements CallingEnd.Outcome {
    private final Place place;
    private @Nullable Channel channel;

    private Attempt(Place place) {
      this.place = place;
    }

    private void connect() {
      int millis = (int) terms.limits().greeting().toMillis();
      ChannelFuture connecting =
          new Bootstrap()
              .group(terms.group())
              .channelFactory(EventLoops.connector(terms.group()))
              .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
              .option(ChannelOption.TCP_NODELAY, true)
              .handler(
                  new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                      equip(channel);
                    }
                  })
              .connect(place.socket());
      channel = connecting.channel();
      connecting.addListener(
          done -> {
            if (!done.isSuccess()) {
              failed(place.unconnected(done.cause(), terms.limits().greeting()));
            }
          });
    }

    private void equip(Channel channel) {
      terms.certificates().ifPresent(tls -> channel.pipeline().addLast(tls.calling(channel)));
      channel.pipeline().addLast(new Frames(), new CallingEnd(terms, place, owner, this));
    }

    @Override
    public void agreed(Connection connection) {
      isOver = true;
      owner.agreed(connection);
    }

    @Override
    public void failed(String why) {
      if (current == this) {
        current = null;
        reason = reason == null ? why : reason;
        next();
      }
    }

    private void end() {
      if (channel != null) {
        channel.close();
      }
    }
  }
}
