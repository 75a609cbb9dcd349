package io.sentinelha.core.bus;

import io.netty.channel.ChannelFuture;
import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.quorum.roster.NodeName;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.net.TlsFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries messages between the nodes of a cluster over authenticated TCP connections. It accepts
 * any node that knows the cluster secret and this node's name; the owner checks membership.
 *
 * <p>Delivery is at most once: a message is lost if its connection ends or the send queue
 * overflows. Messages on one connection arrive in order.
 */
public final class ClusterBus implements AutoCloseable {

  /** Callbacks; they run on the bus thread and must not block. */
  public interface Owner {

    /** A message has arrived from an authenticated node. */
    void onMessage(NodeName from, byte[] message);

    /**
     * A node with queued messages cannot be reached. Called once, and again when the reason changes
     * or after a successful connection.
     *
     * @param why an error message for the operator
     */
    void unreachable(NodeName node, String why);
  }

  public static final int MAX_MESSAGE_BYTES = BusLimits.MAX_MESSAGE_BYTES;

  private static final Logger log = LoggerFactory.getLogger(ClusterBus.class);

  private static final long CLOSE_TIMEOUT_MILLIS = 1000;

  private final BusContext context;
  private final BusListener listener;
  private final Map<NodeName, BusPeer> peers = new ConcurrentHashMap<>();

  /**
   * Creates a bus that does not listen or connect yet.
   *
   * @param bind the addresses of the bind directive; empty for all
   * @throws IllegalArgumentException if the settings are invalid
   */
  public ClusterBus(
      ClusterSettings settings, List<String> bind, Optional<TlsFiles> tls, Owner owner) {
    this(
        settings,
        bind,
        tls,
        owner,
        BusLimits.DEFAULT,
        new NodeLocator(settings.ports(), BusLimits.DEFAULT.handshake().dividedBy(2)));
  }

  ClusterBus(
      ClusterSettings settings,
      List<String> bind,
      Optional<TlsFiles> tls,
      Owner owner,
      BusLimits limits,
      AsyncNodeLocator.Finder finder) {
    if (settings.secret().bytes().length == 0) {
      throw new IllegalArgumentException("cluster.secret must not be empty");
    }
    if (settings.name().getBytes(StandardCharsets.UTF_8).length
        > HandshakeRequest.MAX_CLUSTER_NAME_BYTES) {
      throw new IllegalArgumentException(
          "cluster.name must not be longer than "
              + HandshakeRequest.MAX_CLUSTER_NAME_BYTES
              + " bytes");
    }
    Optional<BusTls> certificates = tls.map(BusTls::new);
    IoEventLoopGroup group = EventLoops.create(1, "bus");
    AsyncNodeLocator locator = new AsyncNodeLocator(finder, limits.handshake());
    this.context =
        new BusContext(
            settings,
            limits,
            group,
            certificates,
            locator,
            owner,
            new RejectionLog(),
            new SecureRandom());
    this.listener = new BusListener(context, bind, this::peer);
  }

  /** Starts listening, and returns once other nodes can connect. */
  public void open() throws IOException {
    listener.open();
    log.atInfo()
        .addKeyValue("name", context.settings().self())
        .addKeyValue("port", listener.port())
        .log("listening for the cluster");
  }

  /** The listening port; valid after {@link #open}. */
  public int port() {
    return listener.port();
  }

  /** How many connections were rejected, or closed because of invalid input. */
  public long refused() {
    return context.rejections().count();
  }

  /**
   * Queues a message and connects if necessary. The connection is then kept up until {@link
   * #forget}. Thread-safe; never blocks.
   *
   * @param message 1 to {@link #MAX_MESSAGE_BYTES} bytes; must not be modified afterwards
   */
  public void send(NodeName to, byte[] message) {
    if (message.length > MAX_MESSAGE_BYTES) {
      throw new IllegalArgumentException(
          "a message of " + message.length + " bytes exceeds the limit of " + MAX_MESSAGE_BYTES);
    }
    if (message.length == 0) {
      throw new IllegalArgumentException("cannot send an empty message");
    }
    if (to.equals(context.settings().self())) {
      throw new IllegalArgumentException(to + " is this node itself");
    }
    BusPeer peer =
        peers.compute(
            to,
            (name, known) -> {
              BusPeer wanted = known == null ? create(name) : known;
              wanted.want();
              return wanted;
            });
    if (peer.add(message)) {
      onLoop(peer::wake);
    }
  }

  /**
   * Flushes and closes the connections to a node and stops reconnecting. The node may still connect
   * to this one. Thread-safe.
   */
  public void forget(NodeName node) {
    BusPeer peer = peers.remove(node);
    if (peer != null) {
      onLoop(peer::end);
    }
  }

  private void onLoop(Runnable task) {
    try {
      context.loop().execute(task);
    } catch (RejectedExecutionException e) {
      log.debug("dropped a task because the cluster bus is closed", e);
    }
  }

  private BusPeer peer(NodeName node) {
    return peers.computeIfAbsent(node, this::create);
  }

  private BusPeer create(NodeName node) {
    return new BusPeer(node, context, this::drop);
  }

  /** Removes a disconnected peer to which nothing was ever sent. */
  private void drop(NodeName node, BusPeer peer) {
    peers.computeIfPresent(node, (name, known) -> known == peer && !peer.isWanted() ? null : known);
  }

  /** Flushes and closes all connections, with a timeout. Must not run on the bus thread. */
  @Override
  public void close() {
    if (context.group().isShuttingDown()) {
      return;
    }
    listener.close();
    context.locator().close();
    List<BusPeer> all = List.copyOf(peers.values());
    peers.clear();
    context
        .loop()
        .submit(() -> all.stream().flatMap(peer -> peer.end().stream()).toList())
        .syncUninterruptibly()
        .getNow()
        .forEach(ChannelFuture::awaitUninterruptibly);
    var _ = context.group().shutdownGracefully(0, CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    context.group().terminationFuture().awaitUninterruptibly(2 * CLOSE_TIMEOUT_MILLIS);
  }
}
