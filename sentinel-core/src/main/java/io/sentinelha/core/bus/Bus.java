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
 * Carries messages between the nodes of a cluster. Whoever knows the cluster's secret and calls
 * this node by its name is heard; who is a member is the owner's business.
 *
 * <p>A message arrives once or not at all: it is lost when the connection ends at the wrong moment
 * or when too many wait. Messages to one node arrive in the order in which they were sent as long
 * as the connection stays the same.
 */
public final class Bus implements AutoCloseable {

  /** What the owner hears; called on the bus' thread, must not wait. */
  public interface Owner {

    /**
     * A node has said something.
     *
     * @param from what it is called; it has proved that it knows the secret
     */
    void heard(NodeName from, byte[] message);

    /**
     * A node to which something is to be sent cannot be reached for now. Told once, and again when
     * the reason changes or when it could be reached meanwhile.
     *
     * @param why a sentence for the user: what was tried, what was seen, what to do
     */
    void unreachable(NodeName node, String why);
  }

  /** The most bytes of one message. */
  public static final int LONGEST_MESSAGE = Limits.LONGEST_MESSAGE;

  private static final Logger log = LoggerFactory.getLogger(Bus.class);

  private static final long LONGEST_CLOSE_MILLIS = 1000;

  private final Terms terms;
  private final Owner owner;
  private final Routes routes;
  private final Entrance entrance;
  private final Map<NodeName, Peer> peers = new ConcurrentHashMap<>();

  /**
   * A bus that neither listens nor calls yet.
   *
   * @param bind entries of the directive bind: where to listen; none for all addresses
   * @param tls the directives about TLS, if connections to other nodes are encrypted
   * @throws IllegalArgumentException when the settings cannot be used, with a sentence for the user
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
      throw new IllegalArgumentException("a cluster needs a secret that is not empty");
    }
    if (settings.name().getBytes(StandardCharsets.UTF_8).length > Greeting.LONGEST_CLUSTER) {
      throw new IllegalArgumentException(
          "the name of a cluster may have " + Greeting.LONGEST_CLUSTER + " bytes");
    }
    Optional<Certificates> certificates = tls.map(Certificates::new);
    IoEventLoopGroup group = EventLoops.create(1, "bus");
    this.terms =
        new Terms(settings, limits, group, certificates, new Refusals(), new SecureRandom());
    this.owner = owner;
    this.routes = new Routes(finder, limits.greeting());
    this.entrance = new Entrance(terms, bind, this::peer);
  }

  /**
   * Lets other nodes connect; waits until they can.
   *
   * @throws IOException with a sentence for the user, as that the port is in use and why it is this
   *     one
   */
  public void open() throws IOException {
    entrance.open();
    log.atInfo()
        .addKeyValue("name", terms.settings().self())
        .addKeyValue("port", entrance.port())
        .log("listening for the cluster");
  }

  /** Where other nodes connect to this one; once it is open. */
  public int port() {
    return entrance.port();
  }

  /** How many connections were refused, or ended because of what came on them. */
  public long refused() {
    return terms.refusals().count();
  }

  /**
   * Sends a message as soon as there is a connection, and makes one if there is none. Never waits.
   * From now on the connection is kept up, until the node is forgotten. Any thread may call it.
   *
   * @param to another node
   * @param message one byte to {@link #LONGEST_MESSAGE}; not to be changed any more
   */
  public void send(NodeName to, byte[] message) {
    if (message.length > LONGEST_MESSAGE) {
      throw new IllegalArgumentException(
          "a message of " + message.length + " bytes; " + LONGEST_MESSAGE + " are the most");
    }
    if (message.length == 0) {
      throw new IllegalArgumentException("an empty message");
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
   * Ends the connections to a node after what was sent has left, and tries no more to reach it. It
   * may still call, and is heard then. Any thread may call it.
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
      log.debug("the bus is closed, nothing is sent any more", e);
    }
  }

  private Peer peer(NodeName node) {
    return peers.computeIfAbsent(node, this::create);
  }

  private Peer create(NodeName node) {
    return new Peer(node, terms, routes, owner, this::drop);
  }

  /** Nothing was ever sent to it, and it has gone. */
  private void drop(NodeName node, Peer peer) {
    peers.computeIfPresent(node, (name, known) -> known == peer && !peer.isWanted() ? null : known);
  }

  /** Ends all connections after what was sent has left, or soon; not on the bus' thread. */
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
