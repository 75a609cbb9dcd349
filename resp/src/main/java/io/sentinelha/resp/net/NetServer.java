package io.sentinelha.resp.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.server.CommandServer;
import io.sentinelha.resp.server.LinkRole;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.ServerClient;
import io.sentinelha.resp.server.loop.HeapHeadroom;
import io.sentinelha.resp.server.loop.MemoryShares;
import io.sentinelha.resp.server.loop.TaskScheduler;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a {@link CommandServer} to the network on a single event loop. Each iteration reads and
 * executes the available requests, runs the hooks that must precede replies, and then flushes all
 * replies.
 */
public final class NetServer {

  private static final Logger log = LoggerFactory.getLogger(NetServer.class);

  /** The size of the shared read buffer: one read plus the remainder of the previous one. */
  static final int READ_BUFFER_BYTES = 64 << 10;

  private static final int CRON_MILLIS = 100;
  private static final int MAX_IDLE_REPLY_BYTES = 4 << 10;

  /** More than a connection reads in one iteration. */
  private static final long MIN_FREE_HEAP = 1 << 20;

  private final IoEventLoopGroup group;
  private final EventLoop loop;
  private final CommandServer server;
  private final NetworkSettings settings;
  private final ClientListeners listeners;
  private final Map<ServerClient, ClientConnection> connections = new LinkedHashMap<>();
  private final ArrayDeque<ConnectionOutput> toFlush = new ArrayDeque<>();
  private final ArrayDeque<ClientConnection> resumed = new ArrayDeque<>();
  private final RequestPrefetcher prefetcher;
  private final MemoryShares shares = MemoryShares.ofProcess();
  private final InputBudget input =
      new InputBudget(
          shares.input(),
          () -> !HeapHeadroom.OF_PROCESS.fits(MIN_FREE_HEAP),
          () -> connections.values().stream().map(ClientConnection::reservation));
  private final OutputBudget output =
      new OutputBudget(shares, () -> connections.values().stream().map(ClientConnection::output));
  private byte[] readBuffer = new byte[READ_BUFFER_BYTES];
  private boolean endOfIterationScheduled;

  /** The requests run and the replies buffered since the last flush. */
  private long unflushedBytes;

  private final BusyScriptPump busyScriptPump = new BusyScriptPump();
  private volatile boolean isClosing;

  /**
   * Creates the server without listening.
   *
   * @param group a group of one thread, which becomes the server's thread
   */
  public NetServer(
      IoEventLoopGroup group,
      CommandServer server,
      NetworkSettings settings,
      RequestPrefetcher prefetcher) {
    this.prefetcher = prefetcher;
    this.group = group;
    this.loop = group.next();
    this.server = server;
    this.settings = settings;
    this.listeners =
        new ClientListeners(group, settings, channel -> new ClientConnection(this, channel));
  }

  /** Runs tasks on the loop of a group of one thread. */
  public static TaskScheduler scheduler(IoEventLoopGroup group) {
    return (millis, task) -> {
      Future<?> future = group.next().schedule(task, millis, TimeUnit.MILLISECONDS);
      return () -> future.cancel(false);
    };
  }

  /** Opens the configured listeners. Must not be called on the event loop. */
  public void listen() throws ListenException {
    listeners.open();
    serve();
  }

  /**
   * Opens the listeners, and fails if another server still has them. Clients wait in the sockets'
   * backlog until {@link #serve}.
   */
  public void bind() throws ListenException {
    listeners.openExclusively();
  }

  /** Starts to accept clients, and to run the periodic tasks. */
  @SuppressWarnings("FutureReturnValueIgnored") // The timer ends with the loop.
  public void serve() {
    loop.scheduleAtFixedRate(this::cron, CRON_MILLIS, CRON_MILLIS, TimeUnit.MILLISECONDS);
    listeners.accept();
  }

  public ClientListeners listeners() {
    return listeners;
  }

  /** The plain TCP port, or 0 if there is none. */
  public int port() {
    return listeners.port();
  }

  /** Applies {@code tcp-keepalive} to an outgoing connection. */
  public void keepAlive(Channel channel) {
    KeepAlive.apply(group, settings.keepAlive.value(), channel.config()::setOption);
  }

  // --- For connections ---

  CommandServer server() {
    return server;
  }

  public NetworkSettings settings() {
    return settings;
  }

  /** Makes the clients' output leave room for the direct memory that the data takes. */
  public void shareDirectMemoryWith(LongSupplier pageBytes) {
    output.pageBytes(pageBytes);
  }

  InputBudget input() {
    return input;
  }

  OutputBudget output() {
    return output;
  }

  RequestPrefetcher prefetcher() {
    return prefetcher;
  }

  /** The event loop's shared read buffer, grown to at least {@code length} bytes. */
  public byte[] readBuffer(int length) {
    if (readBuffer.length < length) {
      readBuffer = new byte[length];
    }
    return readBuffer;
  }

  /** The error reply that rejects a new connection, or null if it is accepted. */
  @Nullable String rejection(Channel channel) {
    if (server.clients().count() >= settings.maxClients.value()) {
      server.rejected("max_clients");
      return "-ERR max number of clients reached\r\n";
    }
    if (!HeapHeadroom.OF_PROCESS.fitsBeforeReserve(0)) {
      server.rejected("max_clients");
      return "-ERR max number of clients reached: no memory is left for another\r\n";
    }
    if (settings.protectedMode.value()
        && server.access().isOpen()
        && !SocketAddresses.isLocal(channel)) {
      server.rejected("protected_mode");
      return "-DENIED protected mode is on and no password is set: only local clients"
          + " are accepted. Set requirepass, or protected-mode no if the network is trusted.\r\n";
    }
    return null;
  }

  /** Call before the first request, when any TLS handshake is complete. */
  void authenticateByCertificate(ServerClient client, Channel channel) {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls != null) {
      List<String> users = settings.tls.certifiedUsers(tls.engine().getSession());
      server.access().authenticateByCertificate(client, users);
    }
  }

  void opened(ServerClient client, ClientConnection connection) {
    connections.put(client, connection);
  }

  void closed(ServerClient client) {
    connections.remove(client);
  }

  void scheduleFlush(ConnectionOutput unflushed) {
    toFlush.add(unflushed);
    scheduleEndOfIteration();
  }

  void resume(ClientConnection connection) {
    resumed.add(connection);
    scheduleEndOfIteration();
  }

  /** As {@link #resume}, but after the other sockets have been polled. */
  @SuppressWarnings("FutureReturnValueIgnored") // The task ends with the loop.
  void resumeLater(ClientConnection connection) {
    loop.schedule(connection::resume, 0, TimeUnit.NANOSECONDS);
  }

  /** Closes a connection in a later task, because it may be executing a command. */
  void closeLater(ClientConnection connection) {
    loop.execute(connection::close);
  }

  /** Schedules the end-of-iteration hooks and the flush of replies. */
  public void scheduleEndOfIteration() {
    if (!endOfIterationScheduled) {
      endOfIterationScheduled = true;
      loop.execute(this::endIteration);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The task ends with the loop.
  private void endIteration() {
    endOfIterationScheduled = false;
    while (!resumed.isEmpty() && unflushedBytes <= shares.iteration()) {
      resumed.remove().resumed();
    }
    if (!resumed.isEmpty()) {
      loop.schedule(this::scheduleEndOfIteration, 0, TimeUnit.NANOSECONDS);
    }
    flush();
  }

  void countUnflushed(long bytes) {
    unflushedBytes += bytes;
  }

  /** Call between the reads of two clients, because any number of them can be ready at once. */
  void flushIfIterationIsFull() {
    if (unflushedBytes > shares.iteration() && !busyScriptPump.isPolling()) {
      flush();
    }
  }

  /** Whether so many clients await a flush that their reply buffers could exceed their share. */
  boolean hasManyToFlush() {
    return toFlush.size() > shares.iteration() / ReplyBuffer.CHUNK;
  }

  /** A larger reply buffer is returned to the pool after each flush. */
  long maxIdleReplyBytes() {
    return Math.min(MAX_IDLE_REPLY_BYTES, shares.idleReplyBuffers() / (connections.size() + 1));
  }

  private void flush() {
    unflushedBytes = 0;
    server.endIteration();
    for (ConnectionOutput next = toFlush.poll(); next != null; next = toFlush.poll()) {
      next.flush();
    }
  }

  public BusyScriptPump busyScriptPump() {
    return busyScriptPump;
  }

  /**
   * Runs one iteration without tasks and timers. The busy client's replies are held back, because
   * they may depend on its unfinished command.
   */
  boolean serveOthersThan(ClientConnection busy) {
    busyScriptPump.poll(loop);
    server.endIteration();
    for (int waiting = toFlush.size(); waiting > 0; waiting--) {
      ConnectionOutput next = toFlush.remove();
      if (next == busy.output()) {
        toFlush.add(next);
      } else {
        next.flush();
      }
    }
    return !isClosing;
  }

  private void cron() {
    try {
      server.cron();
      if (!server.pause().isActive()) { // Paused requests cannot run, so reading more is useless.
        input.checkProgress();
      }
      long idle = 1000 * settings.timeout.value();
      for (ClientConnection connection : List.copyOf(connections.values())) {
        connection.output().checkLimit();
      }
      if (idle > 0) {
        connections.forEach((client, connection) -> closeIfIdle(client, connection, idle));
      }
    } catch (RuntimeException e) {
      log.error("a periodic server task failed", e);
    }
  }

  private void closeIfIdle(ServerClient client, ClientConnection connection, long idle) {
    if (server.now() - client.lastMillis() > idle
        && !client.isBlocked()
        && !client.isPaused()
        && !connection.reservation().isWaiting()
        && client.subscriptions() == 0
        && !client.isMonitor()
        && client.attachment(LinkRole.class) == null) {
      closeLater(connection);
    }
  }

  /** Closes the listeners, flushes pending replies and closes all connections. */
  public void close() {
    isClosing = true;
    listeners.close();
    loop.submit(
            () -> {
              endIteration();
              List.copyOf(connections.values()).forEach(ClientConnection::close);
            })
        .awaitUninterruptibly();
  }
}
