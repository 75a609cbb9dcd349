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
public final class Bus implements AutoCloseable {

  /** Callbacks; they run on the bus thread and must not block. */
  public interface Owner {

    /** A message has arrived from an authenticated node. */
    void heard(NodeName from, byte[] message);

    /**
     * A node with queued messages cannot be reached. Called once, and again when the reason changes
     * or after a successful connection.
     *
     * @param why an error message for the operator
     */
    void unreachable(NodeName node, String why);
  }

  public static final int LONGEST_MESSAGE = Limits.LONGEST_MESSAGE;

  private static final Logger log = LoggerFactory.getLogger(Bus.class);

  private static final long LONGEST_CLOSE_MILLIS = 1000;

  private final Terms terms;
  private final Owner owner;
  private final Routes routes;
  private final Entrance entrance;
  private final Map<NodeName, Peer> peers = new ConcurrentHashMap<>();

  /**
   * Creates a bus that does not listen or connect yet.
   *
   * @param bind the addresses of the bind directive; empty for all
   * @throws IllegalArgumentException if the settings are invalid
   */
  public Bus(ClusterSettings settings, List<String> bind, Optional<TlsFiles> tls, Owner owner) {
    this(
        settings,
        bind,
        tls,
        owner,
        Limits.DEFAULT,
        new Places(settings.ports(), Limits.DEFAULT.greeting().dividedBy(2)));
  }

  Bus(
      ClusterSettings settings,
      List<String> bind,
      Optional<TlsFiles> tls,
      Owner owner,
      Limits limits,
      Routes.Finder finder) {
    if (settings.secret().bytes().length == 0) {
      throw new IllegalArgumentException("cluster.secret must not be empty");
    }
    if (settings.name().getBytes(StandardCharsets.UTF_8).length > Greeting.LONGEST_CLUSTER) {
      throw new IllegalArgumentException(
          "cluster.name must not be longer than " + Greeting.LONGEST_CLUSTER + " bytes");
    }
    Optional<Certificates> certificates = tls.map(Certificates::new);
    IoEventLoopGroup group = EventLoops.create(1, "bus");
    this.terms =
        new Terms(settings, limits, group, certificates, new Refusals(), new SecureRandom());
    this.owner = owner;
    this.routes = new Routes(finder, limits.greeting());
    this.entrance = new Entrance(terms, bind, this::peer);
  }

  /** Starts listening, and returns once other nodes can connect. */
  public void open() throws IOException {
    entrance.open();
    log.atInfo()
        .addKeyValue("name", terms.settings().self())
        .addKeyValue("port", entrance.port())
        .log("listening for the cluster");
  }

  /** The listening port; valid after {@link #open}. */
  public int port() {
    return entrance.port();
  }

  /** How many connections were rejected, or closed because of invalid input. */
  public long refused() {
    return terms.refusals().count();
  }

  /**
   * Queues a message and connects if necessary. The connection is then kept up until {@link
   * #forget}. Thread-safe; never blocks.
   *
   * @param message 1 to {@link #LONGEST_MESSAGE} bytes; must not be modified afterwards
   */
  public void send(NodeName to, byte[] message) {
    if (message.length > LONGEST_MESSAGE) {
      throw new IllegalArgumentException(
          "a message of " + message.length + " bytes exceeds the limit of " + LONGEST_MESSAGE);
    }
    if (message.length == 0) {
      throw new IllegalArgumentException("cannot send an empty message");
    }
    if (to.equals(terms.settings().self())) {
      throw new IllegalArgumentException(to + " is this node itself");
    }
    Peer peer =
        peers.compute(
            to,
            (name, known) -> {
              Peer wanted = known == null ? create(name) : known;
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
    Peer peer = peers.remove(node);
    if (peer != null) {
      onLoop(peer::end);
    }
  }

  private void onLoop(Runnable task) {
    try {
      terms.loop().execute(task);
    } catch (RejectedExecutionException e) {
      log.debug("dropped a task because the cluster bus is closed", e);
    }
  }

  private Peer peer(NodeName node) {
    return peers.computeIfAbsent(node, this::create);
  }

  private Peer create(NodeName node) {
    return new Peer(node, terms, routes, owner, this::drop);
  }

  /** Removes a disconnected peer to which nothing was ever sent. */
  private void drop(NodeName node, Peer peer) {
    peers.computeIfPresent(node, (name, known) -> known == peer && !peer.isWanted() ? null : known);
  }

  /** Flushes and closes all connections, with a timeout. Must not run on the bus thread. */
  @Override
  public void close() {
    if (terms.group().isShuttingDown()) {
      return;
    }
    entrance.close();
    routes.close();
    List<Peer> all = List.copyOf(peers.values());
    peers.clear();
    terms
        .loop()
        .submit(() -> all.stream().flatMap(peer -> peer.end().stream()).toList())
        .syncUninterruptibly()
        .getNow()
        .forEach(ChannelFuture::awaitUninterruptibly);
    var unused = terms.group().shutdownGracefully(0, LONGEST_CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    terms.group().terminationFuture().awaitUninterruptibly(2 * LONGEST_CLOSE_MILLIS);
  }
}
