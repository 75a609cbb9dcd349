package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.netty.channel.EventLoop;
import io.sentinelha.proxy.MasterService.Routes;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.routing.SessionRoute.Use;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The clients of one master on one I/O thread. All methods run on that thread. */
@SuppressWarnings("FutureReturnValueIgnored") // Timers end with their event loop.
final class SessionGroup {
  private static final long TICK_MILLIS = 50;
  private static final long BUSY_TICK_MILLIS = 5;
  private static final int LATENCY_SAMPLING = 16;

  /** How long queued clients let those with a request go first. */
  private static final long HEAD_START_MILLIS = 100;

  /** Less than the leader waits for a proxy that makes progress. */
  private static final long LONGEST_MOVE_MILLIS = 25_000;

  final ProxyResources resources;
  final MasterService service;
  final EventLoop loop;
  final ReplicaBalancer balancer = new ReplicaBalancer();
  final MoveQueue moves = new MoveQueue(this);
  final SpareConnections spares = new SpareConnections(this);
  final SharedConnections shared = new SharedConnections(this);
  final ReadTurns<ProxiedClient> turns = new ReadTurns<>(ProxiedClient::flushLater);

  private final Set<ProxiedClient> clients = new LinkedHashSet<>();
  private final Map<Backend, ReplicationBarrier> barriers = new HashMap<>();
  private final RepeatedWarning barrierRefused = new RepeatedWarning();

  /** The clients with a deadline or a retry to come. The others cost nothing at a tick. */
  private final Set<ProxiedClient> ticking = new LinkedHashSet<>();

  /** The clients that a switchover is waiting for. */
  private final Set<ProxiedClient> busy = new HashSet<>();

  /** Flushed after all ready sockets were read, so that the server is woken once for many. */
  private final Queue<ProxiedClient> unflushed = new ArrayDeque<>();

  private final Runnable flushTask = this::flush;
  private @Nullable ReplicationBarrier latestBarrier;
  private List<Future<?>> timers = List.of();
  private Routes routes = Routes.NONE;
  private List<Backend> masters = List.of();
  private List<Backend> replicas = List.of();
  private boolean flushScheduled;
  private boolean busyTickScheduled;
  private boolean quietDue;
  private boolean stopping;
  private long heldSince;
  private long appliedAt;

  /** Whether a connection to the master may lack a barrier. */
  private volatile boolean hasUngated;

  SessionGroup(ProxyResources resources, MasterService service, EventLoop loop) {
    this.resources = resources;
    this.service = service;
    this.loop = loop;
  }

  void start() {
    timers =
        List.of(
            loop.scheduleWithFixedDelay(
                this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS),
            loop.scheduleWithFixedDelay(this::everySecond, 1, 1, TimeUnit.SECONDS));
  }

  /** The master has been removed, and the time for its clients' last replies is over. */
  void close() {
    timers.forEach(timer -> timer.cancel(false));
    List.copyOf(clients).forEach(ProxiedClient::abort);
    List.copyOf(barriers.values()).forEach(ReplicationBarrier::close);
    barriers.clear();
    shared.close();
    spares.discardAll();
    moves.close();
  }

  void add(ProxiedClient client) {
    clients.add(client);
    client.follow();
    if (stopping) {
      client.stop(0);
    }
  }

  void remove(ProxiedClient client) {
    clients.remove(client);
    spares.discardFor(client);
    if (client.place != MoveQueue.Place.OUTSIDE) {
      moves.remove(client);
    }
    ticking.remove(client);
    turns.withdraw(client, resources.nowMillis());
    onQuiet(client);
  }

  SessionRoute route(boolean replicaPort) {
    return replicaPort ? routes.replicas() : routes.master();
  }

  /** Whether every request on this port waits, and not only one that may publish. */
  boolean holdsAll(boolean replicaPort) {
    return route(replicaPort).held() && !routes.holdsOnlyPublishers();
  }

  boolean holdsOnlyPublishers(boolean replicaPort) {
    return routes.holdsOnlyPublishers() && route(replicaPort).held();
  }

  void prepare(long epoch, InetSocketAddress target) {
    spares.prepare(
        epoch,
        target,
        clients.stream()
            .filter(client -> !client.replicaPort && client.session.canPrepare())
            .toList());
  }

  boolean mayMoveQueued() {
    boolean hasMaster =
        hasServer(false) || routes.master().backends().containsValue(Use.SUBSCRIBERS_ONLY);
    return !holdsAll(false)
        || (hasMaster && (!quietDue || resources.nowMillis() - appliedAt >= HEAD_START_MILLIS));
  }

  void reportProgress() {
    toControl(() -> service.update(_ -> {}));
  }

  void apply(Routes next) {
    appliedAt = resources.nowMillis();
    if (next.master().held() && !routes.master().held()) {
      heldSince = appliedAt;
      spares.stopOpening();
    }
    routes = next;
    masters = next.master().open();
    replicas = next.replicas().open();
    for (Backend backend : List.copyOf(barriers.keySet())) {
      if (!next.master().backends().containsKey(backend)) {
        requireNonNull(barriers.remove(backend)).close();
      }
    }
    quietDue = false;
    busy.clear();
    if (!next.master().held()) {
      moves.giveUp(clients);
    } else if (clients.size() > MoveQueue.FEW) {
      next.master().with(Use.LEAVE).forEach(former -> moves.offer(clients, former));
    }
    moves.wake();
    followRoutes();
    if (next.master().held()) {
      clients.stream().filter(client -> !client.isQuiet()).forEach(busy::add);
      quietDue = true;
      tickBusy();
    }
  }

  private void followRoutes() {
    List.copyOf(clients).forEach(ProxiedClient::follow);
  }

  /** Where a client connects now; null if it must wait. */
  @Nullable Backend pick(boolean replicaPort) {
    List<Backend> open = replicaPort ? replicas : masters;
    return open.isEmpty() ? null : open.size() == 1 ? open.get(0) : balancer.pick(open);
  }

  boolean hasServer(boolean replicaPort) {
    return !(replicaPort ? replicas : masters).isEmpty();
  }

  boolean isReadOnly(Backend server) {
    return routes.readOnly().contains(server);
  }

  /** The master's barrier, which may still be connecting; null if writes need no confirmation. */
  @Nullable ReplicationBarrier barrier(Backend master) {
    if (!service.rules.waits()) {
      hasUngated = true;
      return null;
    }
    ReplicationBarrier barrier = barriers.get(master);
    if (barrier == null) {
      barrier =
          new ReplicationBarrier(
              resources,
              loop,
              service,
              master,
              barrierRefused,
              () -> loop.execute(this::followRoutes));
      barriers.put(master, barrier);
      barrier.open(resources.nowMillis(), latestBarrier);
      latestBarrier = barrier;
    }
    return barrier;
  }

  void onRuleChanged() {
    barriers.values().forEach(ReplicationBarrier::onRuleChanged);
    followWaitReplicas();
  }

  List<ClientEntry> entries() {
    return clients.stream().map(ProxiedClient::entry).toList();
  }

  /** Whether to time this request. A random sample keeps the histogram cheap. */
  boolean samplesLatency() {
    return ThreadLocalRandom.current().nextInt(LATENCY_SAMPLING) == 0;
  }

  boolean isAwaitingQuiet() {
    return quietDue;
  }

  void onQuiet(ProxiedClient client) {
    if (busy.remove(client) && client.session.isSubscribed()) {
      service.subscribers.onStep();
    }
    reportIfQuiet();
  }

  private void reportIfQuiet() {
    if (!quietDue || !busy.isEmpty()) {
      return;
    }
    // A subscriber that was quiet may have lost its connection since.
    clients.stream().filter(client -> !client.isQuiet()).forEach(busy::add);
    if (busy.isEmpty()) {
      quietDue = false;
      long number = routes.number();
      toControl(() -> service.onQuiet(number));
      moves.wake();
    }
  }

  void toControl(Runnable task) {
    if (!resources.control.isShuttingDown()) {
      resources.control.execute(task);
    }
  }

  private void tickBusy() {
    List.copyOf(busy).forEach(ProxiedClient::tick);
    reportIfQuiet();
    if (quietDue && !busyTickScheduled) {
      busyTickScheduled = true;
      loop.schedule(
          () -> {
            busyTickScheduled = false;
            tickBusy();
          },
          BUSY_TICK_MILLIS,
          TimeUnit.MILLISECONDS);
    }
  }

  private void tick() {
    long now = resources.nowMillis();
    barriers.values().removeIf(ReplicationBarrier::isClosed);
    barriers.values().forEach(barrier -> barrier.tick(now));
    shared.tick(now);
    turns.tick(now);
    spares.tick(now);
    moves.tick(now);
    // The publishers must be released before their requests reach hold-timeout.
    if (moves.hasSubscribers()
        && now - heldSince
            >= Math.min(LONGEST_MOVE_MILLIS, service.limits.holdMillis().getAsLong() * 9 / 10)) {
      moves.giveUp(clients);
    }
    List.copyOf(ticking).forEach(ProxiedClient::tick);
  }

  /** May be called on any thread. */
  boolean confirmsAllWrites() {
    return !hasUngated;
  }

  /**
   * When the proxy begins or ceases to wait, clients get new connections to the master. If it has
   * ceased, that only saves time, so it waits until a client would not notice.
   */
  private void followWaitReplicas() {
    boolean waits = service.rules.waits();
    if (routes.master().held() || (waits ? !hasUngated : barriers.isEmpty())) {
      return;
    }
    List<ProxiedClient> outdated =
        clients.stream().filter(client -> client.hasOutdatedConnection(waits)).toList();
    outdated.stream()
        .filter(client -> waits || client.session.isFreeToMove())
        .forEach(ProxiedClient::leave);
    if (outdated.isEmpty() && waits) {
      hasUngated = false;
    } else if (outdated.isEmpty()) {
      List.copyOf(barriers.values()).forEach(ReplicationBarrier::close);
    }
  }

  private void everySecond() {
    followWaitReplicas();
    balancer
        .surplus(replicas)
        .ifPresent(surplus ->
            clients.stream()
                .filter(client -> client.isFreeToLeave(surplus.server()))
                .limit(surplus.connections())
                .toList()
                .forEach(ProxiedClient::leave));
    long timeout = resources.config.idleTimeout.value();
    if (timeout > 0) {
      List.copyOf(clients).forEach(client -> client.countIdleSecond(timeout));
    }
  }

  void setTicking(ProxiedClient client, boolean wanted) {
    if (wanted && clients.contains(client)) {
      ticking.add(client);
    } else {
      ticking.remove(client);
    }
  }

  void flushLater(ProxiedClient client) {
    unflushed.add(client);
    if (!flushScheduled) {
      flushScheduled = true;
      loop.execute(flushTask);
    }
  }

  private void flush() {
    long answered = 0;
    for (ProxiedClient client; (client = unflushed.poll()) != null; ) {
      answered += client.flush();
    }
    flushScheduled = false;
    service.requests.add(answered);
  }

  /** Ends all sessions. Clients that can reconnect by themselves get so many seconds to do it. */
  void stop(long seconds) {
    stopping = true;
    List.copyOf(clients).forEach(client -> client.stop(seconds));
  }
}
