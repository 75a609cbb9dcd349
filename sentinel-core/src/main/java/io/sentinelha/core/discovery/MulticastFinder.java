package io.sentinelha.core.discovery;

import io.sentinelha.core.cluster.ClusterSettings;
import io.sentinelha.core.cluster.Discovery;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.DatagramPacket;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers nodes by sending a query to a multicast group, and answers the queries of others.
 *
 * <p>Replies go to the whole group at the querying node's port, because nodes on one host may share
 * a port, and so that a firewall only has to open the configured ports.
 */
final class MulticastFinder implements NodeFinder {

  /**
   * @param answers how long a search waits for replies
   * @param recheck how long after a failure or silence the network interface is checked again
   */
  record Timing(Duration answers, Duration recheck) {
    static final Timing DEFAULT = new Timing(Duration.ofSeconds(3), Duration.ofSeconds(5));
  }

  private static final Logger log = LoggerFactory.getLogger("discovery");

  /** A rate limit; a node that gets no reply asks again. */
  private static final int MAX_REPLIES_PER_SECOND = 100;

  private final Timing timing;
  private final NodeName self;
  private final DiscoveryDatagram.Codec codec;
  private final MulticastGroup group;
  private final SecureRandom random = new SecureRandom();
  private final WarnOnceLog warnings = new WarnOnceLog();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::listen, "multicast");

  private volatile @Nullable Search search;

  // Used only by the listening thread.
  private long secondBegan = System.nanoTime();
  private int answersInSecond;

  /** A query in progress, and the nodes that have replied. */
  private record Search(DiscoveryDatagram.Nonce nonce, Set<NodeName> names) {
    synchronized void add(NodeName name) {
      if (names.size() < NodeNameExtractor.MAX_NAMES) {
        names.add(name);
      }
    }

    synchronized List<NodeName> found() {
      return List.copyOf(names);
    }
  }

  MulticastFinder(ClusterSettings cluster, Discovery.Multicast settings, Timing timing) {
    this.timing = timing;
    this.self = cluster.self();
    this.codec = new DiscoveryDatagram.Codec(cluster.name(), cluster.secret().bytes());
    this.group = new MulticastGroup(settings, timing.recheck);
    thread.setDaemon(true);
    thread.start();
  }

  /** The result always includes this node. */
  @Override
  public List<NodeName> find() throws IOException {
    DiscoveryDatagram.Nonce nonce =
        new DiscoveryDatagram.Nonce(random.nextLong(), random.nextLong());
    Search begun = new Search(nonce, new TreeSet<>(Set.of(self)));
    search = begun;
    try {
      group.sendToAll(
          codec.write(new DiscoveryDatagram(DiscoveryDatagram.Kind.QUERY, nonce, self)));
      closed.await(timing.answers.toNanos(), TimeUnit.NANOSECONDS);
      return begun.found();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted").initCause(e);
    } catch (IOException e) {
      throw new IOException("cannot send a multicast query: " + e.getMessage(), e);
    } finally {
      search = null;
    }
  }

  private void listen() {
    boolean isFailing = false;
    while (closed.getCount() > 0) {
      try {
        handle(group.receive());
        isFailing = false;
      } catch (SocketTimeoutException e) {
        isFailing = false;
      } catch (IOException e) {
        if (!isFailing && closed.getCount() > 0) {
          log.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("cannot receive multicast; retrying");
        }
        isFailing = true;
        pause();
      }
    }
  }

  private void pause() {
    try {
      closed.await(timing.recheck.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException("the multicast thread was interrupted", e);
    }
  }

  private void handle(DatagramPacket packet) throws IOException {
    DiscoveryDatagram datagram;
    try {
      datagram = codec.read(Arrays.copyOf(packet.getData(), packet.getLength()));
    } catch (IllegalArgumentException e) {
      String sender = packet.getAddress().getHostAddress();
      warnings.warn("a multicast datagram is ignored", sender, String.valueOf(e.getMessage()));
      return;
    }
    Search current = search;
    if (datagram.kind() == DiscoveryDatagram.Kind.REPLY) {
      if (current != null && current.nonce.equals(datagram.nonce())) {
        current.add(datagram.node());
      }
    } else if (!datagram.node().equals(self) && mayAnswer()) {
      byte[] answer =
          codec.write(new DiscoveryDatagram(DiscoveryDatagram.Kind.REPLY, datagram.nonce(), self));
      group.send(answer, packet.getPort());
    }
  }

  private boolean mayAnswer() {
    long now = System.nanoTime();
    if (now - secondBegan >= TimeUnit.SECONDS.toNanos(1)) {
      secondBegan = now;
      answersInSecond = 0;
    }
    answersInSecond++;
    return answersInSecond <= MAX_REPLIES_PER_SECOND;
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      group.close();
    } catch (IOException e) {
      log.atDebug().addKeyValue("reason", e.getMessage()).log("cannot close the multicast socket");
    }
  }
}
