package io.sentinelha.server.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.handler.ssl.SslContext;
import io.netty.util.NetUtil;
import io.sentinelha.resp.net.Addresses;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.NetServer;
import io.sentinelha.resp.net.TlsFiles;
import io.sentinelha.server.engine.DataEngine;
import io.sentinelha.server.replication.wire.MasterTransport;
import io.sentinelha.server.replication.wire.ReplicationDialer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Opens connections to masters on the event loop. Host names are resolved on a helper thread. */
public record MasterDialer(
    IoEventLoopGroup group, NetServer server, DataEngine engine, Executor helper)
    implements ReplicationDialer {

  private static final int CONNECT_MILLIS = 60_000;

  /** Allows one SYN retransmission (after 1 s); later ones back off for too long. */
  private static final int URGENT_CONNECT_MILLIS = 1_500;

  /** TCP_USER_TIMEOUT. TCP retransmits unacknowledged data after 0.2, 0.6, 1.4, 3 and 6.2 s. */
  private static final int URGENT_USER_TIMEOUT_MILLIS = 4_000;

  @Override
  public MasterTransport dial(Route route, Receiver receiver) {
    String host = route.host();
    MasterConnection connection =
        new MasterConnection(server, engine, receiver, host + ":" + route.port(), route.tls());
    byte @Nullable [] literal = NetUtil.createByteArrayFromIpAddressString(host);
    if (literal != null) {
      group.execute(() -> connect(connection, attempts(route), route));
    } else {
      helper.execute(() -> {
        Deque<Attempt> found = attempts(route);
        group.execute(() -> connect(connection, found, route));
      });
    }
    return connection;
  }

  private record Attempt(InetAddress address, int millis) {}

  /**
   * Empty if the host name is unknown. Of several addresses, one that drops packets must not use up
   * the link's time, so each is first tried briefly.
   */
  private Deque<Attempt> attempts(Route route) {
    try {
      List<InetAddress> all = Addresses.ofMaster(route.host(), server.settings().bindAddresses());
      List<Integer> rounds =
          all.size() > 1
              ? List.of(Addresses.HEAD_START_MILLIS, URGENT_CONNECT_MILLIS)
              : List.of(route.isUrgent() ? URGENT_CONNECT_MILLIS : CONNECT_MILLIS);
      Deque<Attempt> attempts = new ArrayDeque<>();
      rounds.forEach(millis -> all.forEach(at -> attempts.add(new Attempt(at, millis))));
      return attempts;
    } catch (IOException e) {
      return new ArrayDeque<>();
    }
  }

  /** Tries the addresses in order. */
  private void connect(MasterConnection connection, Deque<Attempt> attempts, Route route) {
    Attempt attempt = attempts.poll();
    if (attempt == null || connection.isAbandoned()) {
      connection.failed("cannot resolve the host name");
      return;
    }
    @Nullable SslContext context;
    try {
      context = route.tls() ? server.settings().tls().clientContext() : null;
    } catch (IllegalArgumentException e) {
      connection.failed(String.valueOf(e.getMessage()));
      return;
    }
    Bootstrap bootstrap =
        new Bootstrap()
            .group(group)
            .channelFactory(EventLoops.connector(group))
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, attempt.millis())
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    server.keepAlive(channel);
                    if (context != null) {
                      channel
                          .pipeline()
                          .addLast(TlsFiles.clientHandler(context, channel, route.host()));
                    }
                    channel.pipeline().addLast(connection);
                  }
                });
    if (route.isUrgent() && EventLoops.usesEpoll(group)) {
      bootstrap.option(EpollChannelOption.TCP_USER_TIMEOUT, URGENT_USER_TIMEOUT_MILLIS);
    }
    if (!route.source().isEmpty()) {
      InetAddress source = NetUtil.createInetAddressFromIpAddressString(route.source());
      if (source == null) {
        connection.failed("bind-source-addr is not an IP address");
        return;
      }
      bootstrap.localAddress(source, 0);
    }
    ChannelFuture future =
        bootstrap.connect(new InetSocketAddress(attempt.address(), route.port()));
    connection.setChannel(future.channel());
    future.addListener(done -> {
      if (done.isSuccess()) {
        return; // The connection receives channelActive.
      }
      if (attempts.isEmpty() || connection.isAbandoned()) {
        connection.failed(String.valueOf(done.cause().getMessage()));
      } else {
        connect(connection, attempts, route);
      }
    });
  }
}
