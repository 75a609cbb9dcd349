package io.sentinelha.core.bus;

import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.Future;
import io.sentinelha.quorum.roster.NodeName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The send queue and connections for one other node. After the first message it stays connected,
 * reconnecting with exponential backoff.
 *
 * <p>If two nodes connect to each other at once, both connections stay. Messages use the newest,
 * because a node that reconnects has lost the older ones, perhaps unnoticed at this end.
 */
final class BusPeer implements BusConnection.Owner {

  private static final Logger log = LoggerFactory.getLogger(BusPeer.class);

  /** Two from a simultaneous connect, and a stale predecessor of each. */
  private static final int MAX_CONNECTIONS = 4;

  private final NodeName node;
  private final BusContext bus;
  private final BiConsumer<NodeName, BusPeer> unused;
  private final PeerSendQueue queue;
  private final Deque<BusConnection> connections = new ArrayDeque<>();
  private volatile boolean isWanted;
  private @Nullable ConnectAttempt attempt;
  private @Nullable Future<?> retry;
  private long delayNanos;
  private String lastError = "";
  private boolean isOver;

  /**
   * @param unused called when the last connection has ended and nothing was ever sent
   */
  BusPeer(NodeName node, BusContext bus, BiConsumer<NodeName, BusPeer> unused) {
    this.node = node;
    this.bus = bus;
    this.unused = unused;
    this.queue = new PeerSendQueue(bus.limits().maxQueuedBytes());
    this.delayNanos = bus.limits().firstRetry().toNanos();
  }

  // --- On any thread ---

  /** Keeps the node connected from now on. */
  void want() {
    isWanted = true;
  }

  boolean isWanted() {
    return isWanted;
  }

  /** Queues a message, and returns whether {@link #wake} must be called. */
  boolean add(byte[] message) {
    return queue.add(message);
  }

  // --- On the bus thread ---

  /** Sends the queued messages, connecting first if necessary. */
  void wake() {
    if (isOver) {
      return;
    }
    if (connections.isEmpty()) {
      connect();
    } else {
      writable();
    }
  }

  private void connect() {
    if (!isTrying()) {
      attempt = new ConnectAttempt(bus, node, this, this::failed);
      attempt.begin();
    }
  }

  private boolean isTrying() {
    return retry != null || (attempt != null && !attempt.isOver());
  }

  private void failed(String why) {
    if (isOver || !connections.isEmpty()) {
      return; // The node has connected to this one in the meantime.
    }
    retryLater();
    if (!why.equals(lastError)) {
      lastError = why;
      try {
        bus.owner().unreachable(node, why);
      } catch (RuntimeException e) {
        log.error("failed to report an unreachable cluster node", e);
      }
    }
  }

  /** Adds up to 50% jitter, so that nodes do not all reconnect at once. */
  private void retryLater() {
    long jitter = bus.random().nextLong(delayNanos / 2 + 1);
    retry = bus.loop().schedule(this::reconnect, delayNanos + jitter, TimeUnit.NANOSECONDS);
    delayNanos = Math.min(2 * delayNanos, bus.limits().longestRetry().toNanos());
  }

  private void reconnect() {
    retry = null;
    if (!isOver && connections.isEmpty()) {
      connect();
    }
  }

  @Override
  public void established(BusConnection connection) {
    if (isOver) {
      var _ = connection.closeGracefully();
      return;
    }
    lastError = "";
    connections.addFirst(connection);
    if (connections.size() > MAX_CONNECTIONS) {
      var _ = connections.removeLast().closeGracefully();
    }
    writable();
  }

  @Override
  public void onMessage(byte[] message) {
    if (isOver) {
      return;
    }
    try {
      bus.owner().onMessage(node, message);
    } catch (RuntimeException e) {
      log.atError().addKeyValue("from", node).setCause(e).log("failed to handle a bus message");
    }
  }

  @Override
  public void writable() {
    BusConnection newest = connections.peekFirst();
    if (newest == null) {
      return;
    }
    while (newest.isWritable()) {
      byte[] message = queue.poll();
      if (message == null) {
        break;
      }
      newest.write(message);
    }
    newest.flush();
  }

  @Override
  public void ended(BusConnection connection) {
    connections.remove(connection);
    if (isOver || !connections.isEmpty()) {
      return;
    }
    if (!isWanted) {
      unused.accept(node, this);
      return;
    }
    if (connection.hasReceived()) {
      delayNanos = bus.limits().firstRetry().toNanos();
    }
    if (!isTrying()) {
      retryLater();
    }
  }

  /** Flushes the queue and closes all connections; the futures complete when they are closed. */
  List<ChannelFuture> end() {
    isOver = true;
    if (attempt != null) {
      attempt.cancel();
    }
    if (retry != null) {
      retry.cancel(false);
    }
    BusConnection newest = connections.peekFirst();
    if (newest != null) {
      for (byte[] message = queue.poll(); message != null; message = queue.poll()) {
        newest.write(message);
      }
    }
    List<ChannelFuture> leaving = connections.stream().map(BusConnection::closeGracefully).toList();
    connections.clear();
    return leaving;
  }
}
