package io.sentinelha.core.bus;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.sentinelha.core.cluster.BusPorts;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.net.TcpListeners;
import io.sentinelha.resp.server.ListenException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Accepts inbound bus connections, on the port derived from this node's name or on one that it
 * registers with the port mapper.
 */
final class BusListener implements AutoCloseable {

  private static final List<String> EVERYWHERE = List.of("*", "-::*");

  private final BusContext bus;
  private final List<String> bind;
  private final Function<NodeName, BusConnection.Owner> owners;
  private final PendingHandshakes pending;
  private List<Channel> listeners = List.of();
  private @Nullable EpmdRegistration registration;
  private @Nullable PortMapper mapper;
  private boolean isClosed;

  /**
   * @param bind the addresses of the bind directive; empty for all
   * @param owners supplies the owner of each authenticated connection
   */
  BusListener(BusContext bus, List<String> bind, Function<NodeName, BusConnection.Owner> owners) {
    this.bus = bus;
    this.bind = bind.isEmpty() ? EVERYWHERE : List.copyOf(bind);
    this.owners = owners;
    this.pending = new PendingHandshakes(bus.limits().maxUnauthenticated());
  }

  /** Starts listening. Must not run on the bus thread. */
  void open() throws IOException {
    BusPorts ports = bus.settings().ports();
    NodeName self = bus.settings().self();
    if (!NodeLocator.isMapped(ports, self)) {
      listenByName(ports, self);
      return;
    }
    listenInRange(ports);
    registration =
        new EpmdRegistration(
            ports.mapper(), self.name(), port(), bus.limits().handshake(), this::startMapper);
    registration.open();
  }

  private void listenByName(BusPorts ports, NodeName self) throws IOException {
    int port = NodeLocator.port(ports, self);
    if (!tryListen(port)) {
      String origin =
          self.port() == 0
              ? " (%s plus the number at the end of %s)".formatted(ports.base(), self.name())
              : "";
      throw new IOException(
          "cluster bus port %s of %s%s is in use: stop the other program, or change node.name"
              .formatted(port, self, origin));
    }
  }

  private void listenInRange(BusPorts ports) throws IOException {
    for (int port = ports.lowest(); port <= ports.highest(); port++) {
      if (tryListen(port)) {
        return;
      }
    }
    throw new IOException(
        "all ports from %s to %s are in use: raise cluster.listen-max"
            .formatted(ports.lowest(), ports.highest()));
  }

  /** Returns false if the port is in use. */
  private boolean tryListen(int port) throws ListenException {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(bus.group())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    pending.add(channel);
                    bus.certificates()
                        .ifPresent(tls -> channel.pipeline().addLast(tls.listening(channel)));
                    channel
                        .pipeline()
                        .addLast(new BusFrameDecoder(), new InboundHandshake(bus, pending, owners));
                  }
                });
    try {
      listeners = TcpListeners.open(bus.group(), bootstrap, bind, port);
      return true;
    } catch (ListenException e) {
      if (String.valueOf(e.getMessage()).contains("in use")) {
        return false;
      }
      throw e;
    }
  }

  int port() {
    return ((InetSocketAddress) listeners.get(0).localAddress()).getPort();
  }

  /** Called whenever this host has no port mapper. */
  private synchronized void startMapper() throws IOException {
    if (isClosed) {
      throw new IOException("the bus is closed");
    }
    mapper = PortMapper.open(bus.group(), bind, bus.settings().ports().mapper());
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (registration != null) {
      registration.close();
    }
    if (mapper != null) {
      mapper.close();
    }
    listeners.forEach(channel -> channel.close().awaitUninterruptibly());
    // An event loop that shuts down at once may leave connections open.
    bus.loop().submit(pending::close).awaitUninterruptibly();
  }
}
