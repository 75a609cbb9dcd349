package io.sentinelha.proxy;

import static java.util.Objects.requireNonNull;

import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import io.sentinelha.proxy.ServerProblems.Kind;
import io.sentinelha.proxy.config.MasterSection;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.link.StandbyLink;
import io.sentinelha.proxy.routing.Backend;
import io.sentinelha.proxy.routing.HostPort;
import io.sentinelha.proxy.routing.KnownSupervisors;
import io.sentinelha.proxy.routing.MasterRouter;
import io.sentinelha.proxy.routing.SessionRoute;
import io.sentinelha.proxy.session.CommandClassifier;
import io.sentinelha.proxy.session.LinkLoss;
import io.sentinelha.proxy.session.ScriptRegistry;
import io.sentinelha.proxy.session.SessionEffects.Incident;
import io.sentinelha.proxy.session.SessionLimits;
import io.sentinelha.resp.lines.ConfigTokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds one master's {@link MasterRouter} and hands its routes to the I/O threads. The final fields
 * that are not private may be used by any thread; all methods run on the control thread.
 */
final class MasterService {
  private static final Logger log = LoggerFactory.getLogger(MasterService.class);

  /** The routes of both ports, numbered so that an I/O thread can say which ones it has applied. */
  record Routes(
      long number,
      long epoch,
      SessionRoute master,
      SessionRoute replicas,
      Set<Backend> readOnly,
      boolean holdsOnlyPublishers) {
    static final Routes NONE =
        new Routes(0, -1, SessionRoute.NOWHERE, SessionRoute.NOWHERE, Set.of(), false);
  }

  final MasterSection section;
  final SessionLimits limits;
  final ScriptRegistry scripts;
  final SubscriberProgress subscribers;
  final ConnectFailures connectFailures;
  final BarrierRules rules;
  final ProxyOffer offer;

  /** Empty without a source. */
  final Optional<StandbyLink> link;

  final ServerProblems problems = new ServerProblems();
  final AtomicInteger clients = new AtomicInteger();
  final LongAdder requests = new LongAdder();
  final Map<EventLoop, SessionGroup> groups = new HashMap<>();
  volatile LongConsumer latencyNanos = nanos -> {};
  volatile CommandClassifier commands = CommandClassifier.DEFAULT;
  volatile boolean modulesMayPublish = true;
  volatile long serverTimeoutMillis;

  private final ProxyResources resources;
  private final Map<Incident, Long> incidents = new ConcurrentHashMap<>();
  private final MasterRouter router;
  private final KnownSupervisors supervisors;
  private final Map<HostPort, SupervisorWatcher> watchers = new HashMap<>();
  private final Map<HostPort, ServerProbe> probes = new HashMap<>();
  private volatile long holdMillis;
  private volatile boolean refusesClients;
  private Routes routes = Routes.NONE;
  private Optional<HostPort> master = Optional.empty();
  private int busyGroups;
  private long switches;
  private long heldSince;
  private long heldInEpoch;
  private long heldMillis;
  private boolean closed;

  MasterService(ProxyResources resources, MasterSection section) {
    this.resources = resources;
    this.section = section;
    this.subscribers = new SubscriberProgress(resources, this);
    this.supervisors = new KnownSupervisors(section.supervisors());
    this.rules = new BarrierRules(section, () -> onEachGroup(SessionGroup::onRuleChanged));
    ProxyConfig config = resources.config;
    this.offer = new ProxyOffer(config, section);
    this.connectFailures = new ConnectFailures(section.name, resources::nowMillis);
    this.limits =
        new SessionLimits(
            () -> holdMillis,
            () -> refusesClients ? SessionLimits.STANDBY : connectFailures.recentProblem(),
            section::disconnectsUser,
            section.onExecFailure(),
            config.queryBufferLimit.value(),
            resources.budget);
    this.scripts = new ScriptRegistry(config.scriptCacheSize.value());
    this.router =
        new MasterRouter(
            new MasterRouter.Policy(
                section.holdTimeout.value(),
                section.serverTimeout.value(),
                section.usesReplicas() ? section.replicaMaxLag.value() : 0,
                config.zone.value(),
                section.supervisors().size()),
            resources.nowMillis());
    this.holdMillis = router.holdMillis();
    this.serverTimeoutMillis = router.serverTimeoutMillis();
    this.link =
        section.source.isConfigured()
            ? Optional.of(
                new StandbyLink(resources, section.name, section.source, router::linkPermit))
            : Optional.empty();
    if (section.source.forwards.value()) {
      router.forwardWhileStandby();
    }
    for (Incident incident : Incident.values()) {
      incidents.put(incident, 0L);
    }
    resources.io.forEach(
        loop -> groups.put((EventLoop) loop, new SessionGroup(resources, this, (EventLoop) loop)));
  }

  void tick() {
    if (closed) {
      return;
    }
    Set<HostPort> wanted = supervisors.addresses();
    for (HostPort gone : List.copyOf(watchers.keySet())) {
      if (!wanted.contains(gone)) {
        requireNonNull(watchers.remove(gone)).close();
        supervisors.onLost(gone);
        rules.onLost(gone);
        router.onSupervisorLost(gone);
        link.ifPresent(open -> open.onSupervisorLost(gone));
      }
    }
    wanted.forEach(
        at -> watchers.computeIfAbsent(at, a -> new SupervisorWatcher(resources, this, a)));
    long now = resources.nowMillis();
    List.copyOf(watchers.values()).forEach(watcher -> watcher.tick(now));
    List.copyOf(probes.values()).forEach(probe -> probe.tick(now));
    subscribers.tick();
    link.ifPresent(open -> open.tick(now, isStandby(), router.roleEpoch()));
    update(_ -> link.flatMap(StandbyLink::sourceMaster).ifPresent(router::onSourceMaster));
  }

  void onSupervisorIdentified(HostPort address, String id) {
    router.onSupervisorIdentified(address, id);
  }

  void onPeersListed(HostPort from, String id, Set<HostPort> peers) {
    supervisors.onListed(from, id, peers);
    router.onSupervisorsKnown(supervisors.size());
  }

  int knownSupervisors() {
    return supervisors.size();
  }

  /** A barrier has a new connection, for which earlier answers do not count. */
  void askSupervisors() {
    watchers.values().forEach(SupervisorWatcher::ask);
  }

  void onSupervisorLost(HostPort address) {
    supervisors.onLost(address);
    rules.onLost(address);
    link.ifPresent(open -> open.onSupervisorLost(address));
    update(_ -> router.onSupervisorLost(address));
  }

  /** Passes news to the router, and applies what follows from it. */
  void update(Consumer<MasterRouter> change) {
    if (closed) {
      return; // A late task of an I/O thread would open the probes again.
    }
    long now = resources.nowMillis();
    router.tick(now);
    change.accept(router);
    link.ifPresent(StandbyLink::onReports);
    router.setWrongSource(link.filter(StandbyLink::hasWrongSource).isPresent());
    refusesClients = router.refusesClients();
    link.ifPresent(open -> open.head = router.head());
    serverTimeoutMillis = router.serverTimeoutMillis();
    if (holdMillis != router.holdMillis()) {
      holdMillis = router.holdMillis();
      log.info(
          "The hold-timeout of {} is {} ms, following its down-after-milliseconds",
          section.name,
          holdMillis);
    }
    if (!router.master().equals(master)) {
      switches += master.isPresent() ? 1 : 0;
      master = router.master();
      log.info(
          "The master {} is {} (epoch {})", section.name, master.orElseThrow(), router.epoch());
    }
    Set<Backend> readOnly = new HashSet<>();
    probes.values().forEach(probe -> probe.readOnlyReplica().ifPresent(readOnly::add));
    SessionRoute toMaster = router.masterRoute();
    SessionRoute toReplicas = router.replicaRoute();
    boolean isNarrow = router.holdsOnlyPublishers();
    if (!new Routes(routes.number, router.epoch(), toMaster, toReplicas, readOnly, isNarrow)
        .equals(routes)) {
      publish(
          new Routes(routes.number + 1, router.epoch(), toMaster, toReplicas, readOnly, isNarrow),
          now);
    }
    if (!routes.master.open().isEmpty()) {
      master.ifPresent(at -> offer.onServing(at, hostTowardMaster(), now));
    }
    subscribers.follow(router.target());
    updateProbes(now); // Sessions learn of a new route before a closed probe answers them.
    watchers.values().forEach(SupervisorWatcher::reportProgress);
  }

  private void updateProbes(long now) {
    Set<HostPort> wanted = router.serversToProbe();
    for (HostPort address : List.copyOf(probes.keySet())) {
      ServerProbe probe = requireNonNull(probes.get(address));
      if (!wanted.contains(address) || probe.isMaster() != isMaster(address)) {
        probes.remove(address);
        probe.close();
      }
    }
    for (HostPort address : wanted) {
      if (!probes.containsKey(address)) {
        ServerProbe probe = new ServerProbe(resources, this, address, isMaster(address));
        probes.put(address, probe);
        probe.tick(now);
      }
    }
  }

  private boolean isMaster(HostPort address) {
    return master.equals(Optional.of(address));
  }

  private void publish(Routes next, long now) {
    if (next.master.held() && !routes.master.held()) {
      heldSince = now;
      heldInEpoch = routes.epoch;
    } else if (routes.master.held() && !next.master.held()) {
      heldMillis += now - heldSince;
      String who = routes.holdsOnlyPublishers ? "publishers" : "clients";
      log.info("Held the {} of {} for {} ms", who, section.name, now - heldSince);
    } else if (next.holdsOnlyPublishers && !routes.holdsOnlyPublishers) {
      log.info(
          "Held the clients of {} for {} ms; publishers wait for the subscribers",
          section.name,
          now - heldSince);
    }
    routes = next;
    busyGroups = groups.size();
    onEachGroup(group -> group.apply(next));
  }

  /** Runs the task on each group's own thread. May be called on any thread. */
  void onEachGroup(Consumer<SessionGroup> task) {
    groups.forEach((loop, group) -> loop.execute(() -> task.accept(group)));
  }

  /** All sessions of one I/O thread are quiet under these routes. */
  void onQuiet(long routesNumber) {
    if (routesNumber == routes.number) {
      busyGroups--;
      update(_ -> {});
    }
  }

  /** The supervisor's hold if the proxy is ready for its next step; otherwise 0. */
  long quietUnder(HostPort supervisor) {
    return isQuiet() && subscribers.haveMoved() ? router.holdOf(supervisor) : 0;
  }

  /** The current epoch if all but the queued clients are ready in it; otherwise 0. */
  long quietEpoch() {
    return isQuiet() ? Math.max(0, routes.epoch) : 0;
  }

  private boolean isQuiet() {
    // A proxy that cannot reach the former master must not prevent the switch away from it.
    boolean isInPlace =
        routes.epoch == heldInEpoch
            || (!routes.master.open().isEmpty() && !router.isRoleChanging());
    return routes.master.held() && busyGroups == 0 && isInPlace;
  }

  /** The arguments of SENTINEL PROXY REPORT after the master's name. */
  List<String> reportFor(HostPort supervisor, String localHost) {
    return List.of(
        resources.id,
        section.addressAt(localHost),
        ConfigTokens.toBytes(resources.config.zone.value()),
        Integer.toString(clients.get()),
        Long.toString(quietUnder(supervisor)),
        Long.toString(Math.max(0, routes.epoch)));
  }

  /** The fields of SENTINEL PROXY HEALTH. */
  List<String> health() {
    boolean confirms = rules.waits();
    boolean waits = confirms && groups.values().stream().allMatch(SessionGroup::confirmsAllWrites);
    List<String> fields = new ArrayList<>(problems.fields());
    fields.addAll(List.of("wait-replicas", Long.toString(waits ? rules.confirmations() : 0)));
    Optional<String> whyAnyReplica =
        rules.whyAnyReplicaCounts().or(() -> problems.reason(Kind.COUNTS_ANY_REPLICA));
    fields.addAll(List.of("members-only", whyAnyReplica.filter(any -> confirms).orElse("yes")));
    fields.addAll(List.of("user", section.serverUser()));
    fields.addAll(List.of("clients", Integer.toString(resources.clients.get())));
    fields.addAll(List.of("maxclients", Long.toString(resources.maxClients)));
    fields.addAll(List.of("host", hostTowardMaster()));
    if (waits) {
      fields.addAll(offer.fields(resources.nowMillis(), holdMillis));
    }
    return fields;
  }

  private String hostTowardMaster() {
    return master.map(probes::get).map(ServerProbe::localHost).orElse("");
  }

  void unblock(Backend server, long clientId, Consumer<Boolean> accepted) {
    master
        .map(probes::get)
        .ifPresentOrElse(
            probe -> probe.unblock(server, clientId, accepted), () -> accepted.accept(false));
  }

  boolean isStandby() {
    return router.isStandby();
  }

  /** Whether this is the source's master, to which a standby forwards its clients. */
  boolean isSource(HostPort server) {
    return isMaster(server) && !router.head().equals(master);
  }

  /** Null without TLS. May be called on any thread. */
  @Nullable SslContext tls(boolean ofSource) {
    return ofSource ? section.source.tls() : resources.outgoingTls();
  }

  /** The AUTH command for the proxy's own connections to a server. */
  List<String> login(boolean ofSource) {
    return ofSource ? section.source.serverLogin() : section.serverLogin();
  }

  boolean isHeld() {
    return routes.master.held();
  }

  Optional<ServerProbe> probeOf(Backend server) {
    return probes.values().stream().filter(probe -> probe.leadsTo(server)).findFirst();
  }

  void inquire(CloseInquiries.Inquiry inquiry) {
    probeOf(inquiry.server())
        .ifPresentOrElse(
            probe -> probe.inquire(inquiry), () -> inquiry.then().accept(LinkLoss.CRASH));
  }

  /** May be called on any thread. */
  void count(Incident incident) {
    incidents.merge(incident, 1L, Long::sum);
  }

  ProxyStatus status() {
    return new ProxyStatus(
        section.name,
        master,
        routes.epoch,
        !routes.master.open().isEmpty(),
        routes.master.held(),
        router.reachableSupervisors(),
        routes.replicas.toMaster() ? 0 : routes.replicas.open().size(),
        clients.get(),
        requests.sum(),
        switches,
        heldMillis,
        Map.copyOf(incidents),
        connectFailures.counts(),
        isStandby() && !refusesClients,
        refusesClients,
        subscribers.abandoned());
  }

  void close() {
    closed = true;
    watchers.values().forEach(SupervisorWatcher::close);
    probes.values().forEach(ServerProbe::close);
    link.ifPresent(StandbyLink::close);
  }
}
