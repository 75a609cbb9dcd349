package io.sentinelha.proxy;

import io.sentinelha.proxy.config.ConfigReload;
import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.config.ProxyConfigException;
import io.sentinelha.resp.server.ListenException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running proxy. */
@SuppressWarnings("FutureReturnValueIgnored") // Timers end with their event loop.
public final class ProxyServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ProxyServer.class);
  private static final long TICK_MILLIS = 25;
  private static final long TLS_TICK_MILLIS = 100;
  private static final long TLS_REFRESH_SECONDS = 10;
  private static final long STALLED_MILLIS = 5_000;

  /** Before shutdown-timeout ends, clients that have not moved get their last replies. */
  private static final long LAST_CALL_MILLIS = 500;

  /** How long a new proxy that knows some of its masters waits for the others. */
  private static final long UNKNOWN_MASTER_MILLIS = 5_000;

  private final ProxyConfig config;
  private final ProxyResources resources;
  private final Listeners listeners;
  private final ServedMasters masters;
  private final CompletableFuture<Boolean> listening = new CompletableFuture<>();
  private final CountDownLatch drained = new CountDownLatch(1);
  private volatile List<ProxyStatus> status = List.of();
  private volatile long tickedAt;
  private volatile boolean hasStarted;
  private volatile boolean stopping;

  private ProxyServer(ProxyConfig config) {
    this.config = config;
    this.resources = new ProxyResources(config);
    this.listeners = new Listeners(resources);
    this.masters = new ServedMasters(resources, listeners);
  }

  /**
   * Starts even if no supervisor is reachable yet. Listens on all ports, except that {@code
   * reuse-port} defers this: see {@link #listening}.
   */
  public static ProxyServer start(ProxyConfig config) throws ListenException, ProxyConfigException {
    ProxyServer proxy = new ProxyServer(config);
    try {
      proxy.open();
      return proxy;
    } catch (ListenException e) {
      proxy.listeners.close();
      proxy.resources.close();
      throw e;
    } catch (IllegalArgumentException e) {
      proxy.resources.close();
      throw new ProxyConfigException(String.valueOf(e.getMessage()));
    }
  }

  private void open() throws ListenException {
    config.tls.start(config.listensWithTls());
    resources.refreshOutgoingTls();
    resources.applyLimits();
    config.warnings.forEach(log::warn);
    for (MasterSection master : config.masters) {
      masters.add(master);
    }
    publishStatus();
    var control = resources.control;
    control.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    control.scheduleWithFixedDelay(
        config.tls::reloadIfChanged, TLS_TICK_MILLIS, TLS_TICK_MILLIS, TimeUnit.MILLISECONDS);
    control.scheduleWithFixedDelay(
        resources::refreshOutgoingTls, TLS_REFRESH_SECONDS, TLS_REFRESH_SECONDS, TimeUnit.SECONDS);
  }

  /** Takes over the masters, logins, certificates and limits of a newly read configuration. */
  public void reload(ProxyConfig next) {
    next.warnings.forEach(log::warn);
    resources.control.submit(() -> apply(next)).syncUninterruptibly();
  }

  private void apply(ProxyConfig next) {
    if (stopping) {
      return;
    }
    ConfigReload reload = ConfigReload.apply(config, next);
    for (String name : reload.removed()) {
      masters.find(name).ifPresent(masters::remove);
      log.info("Removed the master {}", name);
    }
    resources.applyLimits();
    try {
      config.tls.start(config.listensWithTls());
      resources.refreshOutgoingTls();
    } catch (IllegalArgumentException e) {
      log.warn("Cannot reload the TLS certificates, keeping the old ones: {}", e.getMessage());
    }
    reload.refused().forEach(log::warn);
    reload.added().forEach(this::add);
    publishStatus();
    if (!reload.needRestart().isEmpty()) {
      log.warn("Changes of {} take effect only after a restart", reload.needRestart());
    }
    log.info("Reloaded the configuration. Changed: {}", reload.applied());
  }

  private void add(MasterSection master) {
    try {
      masters.add(master);
      log.info("Added the master {}", master.name);
    } catch (ListenException | IllegalArgumentException e) {
      log.warn(ConfigReload.refusal(master, String.valueOf(e.getMessage())));
    }
  }

  /** One line for each client: its address, its server, and its address and id there. */
  public CompletableFuture<List<String>> listClients() {
    var all = CompletableFuture.completedFuture(List.<String>of());
    for (MasterService service : masters.all()) {
      all = all.thenCombine(ClientList.of(service, resources), ClientList::concat);
    }
    return all;
  }

  /** The file with the token that {@link #listClients} needs over HTTP. */
  public Optional<Path> tokenFile() {
    return Optional.of(config.tokenFile.value()).filter(name -> !name.isEmpty()).map(Path::of);
  }

  /**
   * Reports, for a sample of the requests, the nanoseconds until the reply.
   *
   * @param listener is called on I/O threads
   */
  public void onLatency(String master, LongConsumer listener) {
    masters.find(master).ifPresent(service -> service.latencyNanos = listener);
  }

  /** The hold-timeout that is in force for the master with this index in {@link #status}. */
  long holdMillis(int master) {
    return masters.all().get(master).limits.holdMillis().getAsLong();
  }

  private void tick() {
    masters.tick();
    listenForKnownMasters();
    publishStatus();
    if (!hasStarted) {
      finishStart();
    }
    tickedAt = resources.nowMillis();
    if (stopping && resources.clients.get() == 0) {
      drained.countDown();
    }
  }

  private void publishStatus() {
    status = masters.all().stream().map(MasterService::status).toList();
  }

  private void listenForKnownMasters() {
    try {
      masters.listenForKnownMasters();
    } catch (ListenException | IllegalArgumentException e) {
      if (!listening.completeExceptionally(e)) {
        log.warn("A master is left out: {}. Correct that, and reload", e.getMessage());
      }
    }
  }

  /** One master that no supervisor names must not keep the clients of the others away. */
  private void finishStart() {
    List<String> unknown =
        status.stream().filter(s -> s.address().isEmpty()).map(ProxyStatus::name).toList();
    hasStarted =
        unknown.isEmpty()
            || (unknown.size() < status.size() && resources.nowMillis() >= UNKNOWN_MASTER_MILLIS);
    if (hasStarted && !unknown.isEmpty()) {
      log.warn(
          "Ready without {}, which no supervisor has named. Check the name, the login and the"
              + " sentinels",
          String.join(", ", unknown));
    }
    if (hasStarted || !config.sharesPorts()) {
      listening.complete(true);
    }
  }

  /**
   * Completes when the ports are open, and fails if one cannot be opened. With {@code reuse-port},
   * a master's ports open once a supervisor has named it, and this completes with {@link #isReady}.
   */
  public CompletableFuture<?> listening() {
    return listening.copy();
  }

  /** One entry for each master, at most a few milliseconds old. */
  public List<ProxyStatus> status() {
    return status;
  }

  /** The bytes in use of {@code maxmemory-clients}. */
  public long bufferedBytes() {
    return resources.budget.used();
  }

  /** Whether the control thread is running. */
  public boolean isAlive() {
    return resources.nowMillis() - tickedAt < STALLED_MILLIS;
  }

  /**
   * Whether the proxy should get new clients. It stays ready during a failover: another proxy could
   * do no better, and this one holds the requests.
   */
  public boolean isReady() {
    return !stopping
        && hasStarted
        && status.stream().anyMatch(master -> master.address().isPresent());
  }

  /** Stops accepting, and gives clients {@code shutdown-timeout} to get their replies. */
  @Override
  public void close() {
    if (stopping) {
      return;
    }
    listeners.close();
    stopping = true;
    long seconds = config.shutdownTimeout.value();
    stopSessions(seconds);
    try {
      if (seconds > 0
          && !drained.await(1_000 * seconds - LAST_CALL_MILLIS, TimeUnit.MILLISECONDS)) {
        stopSessions(0);
      }
      if (!drained.await(seconds > 0 ? LAST_CALL_MILLIS : 0, TimeUnit.MILLISECONDS)) {
        log.warn("Closing {} clients after shutdown-timeout", resources.clients.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    resources.control.submit(masters::close).awaitUninterruptibly();
    resources.close();
  }

  private void stopSessions(long seconds) {
    masters.all().forEach(service -> service.onEachGroup(group -> group.stop(seconds)));
  }
}
