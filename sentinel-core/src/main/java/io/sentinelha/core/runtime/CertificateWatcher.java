package io.sentinelha.core.runtime;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sentinelha.core.config.ServerSettings;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.link.LettuceLinks;
import io.sentinelha.core.status.Handshake;
import io.sentinelha.resp.net.CertificateValidity;
import io.sentinelha.resp.net.CertificateValidity.Stage;
import io.sentinelha.resp.net.TlsSettings;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the current certificates of this supervisor, and of the nodes and peers that it is
 * connected to. It makes new connections for that, because a link shows neither an expiry nor a
 * renewal. It has its own thread, since it reads files and handshakes take CPU time.
 */
final class CertificateWatcher implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private static final long TICK_MILLIS = 500;
  private static final int HANDSHAKES_PER_TICK = 5;
  private static final long AWAITED_MILLIS = 1_000;
  private static final long ROUTINE_MILLIS = 300_000;

  /** While a finding waits for a renewal, and for this supervisor's files. */
  private static final long URGENT_MILLIS = 5_000;

  private final Supplier<SupervisorView> view;
  private final TlsSettings tls;
  private final LettuceLinks links;
  private final LongSupplier clock;
  private final boolean linksUseTls;
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("certificates", true), NioIoHandler.newFactory());
  private final HandshakeProbe probe;
  private final Map<Endpoint, Handshake> handshakes = new ConcurrentHashMap<>();
  private final Map<Endpoint, Map<String, String>> nodeSettings = new ConcurrentHashMap<>();
  private final Map<Endpoint, Long> triedAt = new ConcurrentHashMap<>();
  private final Map<Endpoint, String> logged = new HashMap<>();
  private volatile Map<String, List<X509Certificate>> own = Map.of();

  CertificateWatcher(
      Supplier<SupervisorView> view,
      ServerSettings settings,
      TlsSettings tls,
      LettuceLinks links,
      LongSupplier clock) {
    this.view = view;
    this.tls = tls;
    this.links = links;
    this.clock = clock;
    this.linksUseTls = settings.tls().onLinks();
    this.probe = new HandshakeProbe(thread, tls, settings.listen().sourceAddress());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The timers end with their thread.
  void start() {
    thread.scheduleWithFixedDelay(
        () -> own = tls.files().ownPaths(), 0, URGENT_MILLIS, TimeUnit.MILLISECONDS);
    if (linksUseTls) {
      thread.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** The last result for each node and peer that is connected. */
  Map<Endpoint, Handshake> handshakes() {
    return Map.copyOf(handshakes);
  }

  /** This supervisor's certificates with their issuers, by directive and file. */
  Map<String, List<X509Certificate>> own() {
    return own;
  }

  /** The last known {@code tls-} settings of each connected node, without passphrases. */
  Map<Endpoint, Map<String, String>> nodeSettings() {
    return Collections.unmodifiableMap(nodeSettings);
  }

  /**
   * Takes a node's reply to CONFIG GET. The last handshake says nothing about changed settings, so
   * it is repeated.
   *
   * @param isAwaited whether to repeat it now, and complete after it, instead of in its turn
   */
  CompletableFuture<?> onSettings(Endpoint node, List<String> pairs, boolean isAwaited) {
    Map<String, String> current = new HashMap<>();
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      if (pairs.get(i).startsWith("tls-") && !pairs.get(i).endsWith("-pass")) {
        current.put(pairs.get(i), pairs.get(i + 1));
      }
    }
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    if (linksUseTls && !current.isEmpty() && !current.equals(nodeSettings.put(node, current))) {
      triedAt.remove(node);
      if (isAwaited) {
        shakeHands(node, () -> done.complete(true));
        return done.completeOnTimeout(false, AWAITED_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
    done.complete(false);
    return done;
  }

  private void tick() {
    // A server that was disconnected may return with another certificate.
    Set<Endpoint> connected = connected(view.get());
    handshakes.keySet().retainAll(connected);
    nodeSettings.keySet().retainAll(connected);
    triedAt.keySet().retainAll(connected);
    logged.keySet().retainAll(connected);
    Map<Endpoint, Long> order =
        new HashMap<>(triedAt); // Other threads must not change it in the sort.
    List<Endpoint> due =
        connected.stream()
            .filter(this::isDue)
            .sorted(Comparator.comparing(target -> order.getOrDefault(target, Long.MIN_VALUE)))
            .limit(HANDSHAKES_PER_TICK)
            .toList();
    due.forEach(target -> shakeHands(target, () -> {}));
  }

  private void shakeHands(Endpoint target, Runnable then) {
    triedAt.put(target, clock.getAsLong());
    Consumer<Handshake> onResult =
        found -> {
          keep(target, found);
          then.run();
        };
    links
        .lookUp(target.host())
        .thenAccept(address -> address.ifPresent(ip -> probe.run(target, ip, onResult)));
  }

  private static Set<Endpoint> connected(SupervisorView view) {
    Set<Endpoint> all = new HashSet<>();
    for (PrimaryView master : view.primaries().values()) {
      master.nodes().filter(n -> n.link().connected()).forEach(n -> all.add(n.address()));
      master.peers().stream().filter(p -> p.link().connected()).forEach(p -> all.add(p.address()));
    }
    return all;
  }

  private boolean isDue(Endpoint target) {
    Long last = triedAt.get(target);
    if (last == null) {
      return true;
    }
    long age = clock.getAsLong() - last;
    return age >= ROUTINE_MILLIS || (age >= URGENT_MILLIS && isUrgent(handshakes.get(target)));
  }

  private static boolean isUrgent(@Nullable Handshake last) {
    Instant now = Instant.now();
    return last == null
        || last.failure().isPresent()
        || CertificateValidity.worst(last.path(), now)
            .filter(worst -> worst.stage(now) != Stage.EXPIRING)
            .isPresent();
  }

  private void keep(Endpoint target, Handshake found) {
    handshakes.put(target, found);
    Optional<String> problem = found.problem(Instant.now());
    if (problem.isEmpty() || !isUrgent(found)) {
      logged.remove(target);
    } else if (!problem.get().equals(logged.put(target, problem.get()))) {
      log.atWarn()
          .addKeyValue("node", target)
          .addKeyValue("reason", problem.get())
          .log("new TLS connections to a node fail, or soon will; see 'sentinel status'");
    }
  }

  @Override
  public void close() {
    thread.shutdownGracefully(0, 100, TimeUnit.MILLISECONDS).awaitUninterruptibly(200);
  }
}
