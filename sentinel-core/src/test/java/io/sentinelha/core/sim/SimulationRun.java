package io.sentinelha.core.sim;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * One deterministic simulation run: the supervisors, data servers and clients, with their network
 * and virtual clock. The same seed always produces the same history.
 */
public final class SimulationRun {

  /** The name of the first monitored master. */
  public static final String MASTER = "p";

  public final long seed;

  public final VirtualScheduler scheduler = new VirtualScheduler();
  public final RunJournal journal = new RunJournal(scheduler);
  public final SimulatedNetwork network;

  /** The target of connections to unused addresses. */
  final SimulatedHost nowhere;

  private final SplittableRandom random;
  private final List<SimulatedHost> hosts = new ArrayList<>();
  private final Map<Endpoint, SimulatedHost> byAddress = new HashMap<>();
  private final List<SimulatedSentinel> members = new ArrayList<>();
  private final List<SimulatedDataServer> servers = new ArrayList<>();
  private final List<SimulatedClient> clients = new ArrayList<>();
  private final List<String> groups = new ArrayList<>();
  private final List<SimulationObserver> observers = new ArrayList<>();
  private int lastWrite;
  private boolean hasLink;
  private int diskSpread = 5;
  private long replicationTimeout = 6_000;
  private int syncSpread = 300;
  private long backlog = 1_000;

  public SimulationRun(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.network = new SimulatedNetwork(random.split());
    this.nowhere = new Nowhere(this);
    add(nowhere);
  }

  private static final class Nowhere extends SimulatedHost {
    Nowhere(SimulationRun world) {
      super(world, "nowhere", new Endpoint("0.0.0.0", 0));
    }

    @Override
    protected void handle(SimulatedConnection from, LinkRequest request) {}

    @Override
    public void restart() {}
  }

  /**
   * Creates a master at 10.0.0.1, its replicas, and supervisors that have not discovered them yet.
   */
  public static SimulationRun of(
      long seed, int supervisors, int replicas, PrimarySettings settings) {
    SimulationRun world = new SimulationRun(seed);
    world.addGroup(MASTER, replicas);
    for (int i = 0; i < supervisors; i++) {
      world.begin(world.addSupervisor(settings));
    }
    return world;
  }

  // Setup.

  /** The index of the host that is added next. */
  int nextIndex() {
    return hosts.size();
  }

  /** Registers a host. Every host's constructor calls this first. */
  public void add(SimulatedHost host) {
    hosts.add(host);
    byAddress.put(host.address, host);
    if (host instanceof SimulatedSentinel member) {
      members.add(member);
    } else if (host instanceof SimulatedDataServer server) {
      servers.add(server);
    } else if (host instanceof SimulatedClient client) {
      clients.add(client);
    }
    hasLink |= host instanceof SimulatedLink;
  }

  boolean hasLink() {
    return hasLink;
  }

  /** Gives a host another address. */
  void addAddress(SimulatedHost host, Endpoint address) {
    byAddress.put(address, host);
  }

  /** Adds a master and its replicas. */
  public void addGroup(String group, int replicas) {
    int number = groups.size();
    groups.add(group);
    Optional<Endpoint> first = Optional.empty();
    for (int i = 1; i <= 1 + replicas; i++) {
      Endpoint address = new Endpoint("10.0." + 10 * number + "." + i, 6379);
      new SimulatedDataServer(this, group, group + i, address, first);
      first = first.isEmpty() ? Optional.of(address) : first;
    }
  }

  /** The address that the next supervisor gets. */
  public Endpoint nextMemberAddress() {
    return new Endpoint("10.0.1." + (members.size() + 1), 26379);
  }

  /** Adds a supervisor that knows only the masters' addresses. */
  public SimulatedSupervisor addSupervisor(PrimarySettings settings) {
    List<DurableState.Primary> masters = new ArrayList<>();
    for (String group : groups) {
      masters.add(
          new DurableState.Primary(
              group,
              dataOf(group).get(0).address,
              Epoch.ZERO,
              Epoch.ZERO,
              settings,
              List.of(),
              List.of()));
    }
    return addSupervisor(newId(), masters);
  }

  /** Adds a supervisor with this saved state. */
  public SimulatedSupervisor addSupervisor(String runId, List<DurableState.Primary> masters) {
    DurableState state =
        new DurableState(runId, Epoch.ZERO, DurableState.Identity.DEFAULT, masters);
    String name = "s" + (members.size() + 1);
    return new SimulatedSupervisor(this, name, nextMemberAddress(), state, random.split());
  }

  /** Starts a supervisor within the next 50 ms. */
  public void begin(SimulatedSentinel member) {
    scheduler.in(random.nextInt(50), member::begin);
  }

  /** Adds a client of one master. */
  public SimulatedClient addClient(String group, boolean writes, long pauseMillis) {
    Endpoint address = new Endpoint("10.0.2." + (clients.size() + 1), 1);
    String name = (writes ? "writer" : "reader") + (clients.size() + 1);
    return new SimulatedClient(this, name, address, group, writes, pauseMillis);
  }

  public void observe(SimulationObserver observer) {
    observers.add(observer);
  }

  List<SimulationObserver> observers() {
    return observers;
  }

  // Parameters.

  /** Sets the maximum latency of a save. The minimum is 1 ms. */
  public void setMaxDiskLatency(int millis) {
    diskSpread = millis;
  }

  /** Sets the replication timeout, the spread of full sync durations and the backlog size. */
  public void configureReplication(long timeoutMillis, int syncUpToMillis, long backlogEntries) {
    replicationTimeout = timeoutMillis;
    syncSpread = syncUpToMillis;
    backlog = backlogEntries;
  }

  long diskLatency(int spread) {
    return 1L + random.nextInt(spread > 0 ? spread : diskSpread);
  }

  public long replicationTimeout() {
    return replicationTimeout;
  }

  long syncMillis() {
    return 20L + random.nextInt(syncSpread);
  }

  long backlog() {
    return backlog;
  }

  /** A new random generator derived from the seed. */
  public SplittableRandom newRandom() {
    return random.split();
  }

  // Hosts.

  public Optional<SimulatedHost> host(Endpoint address) {
    return Optional.ofNullable(byAddress.get(address));
  }

  public Optional<SimulatedDataServer> server(Endpoint address) {
    return byAddress.get(address) instanceof SimulatedDataServer server
        ? Optional.of(server)
        : Optional.empty();
  }

  public List<SimulatedDataServer> servers() {
    return servers;
  }

  public List<SimulatedDataServer> dataOf(String group) {
    return servers.stream().filter(s -> s.group.equals(group)).toList();
  }

  /** The names of the monitored masters. */
  public List<String> groups() {
    return groups;
  }

  public List<SimulatedSentinel> members() {
    return members;
  }

  public List<SimulatedClient> clients() {
    return clients;
  }

  public List<SimulatedHost> allHosts() {
    return hosts.subList(1, hosts.size());
  }

  public List<SimulatedSupervisor> supervisors() {
    List<SimulatedSupervisor> all = new ArrayList<>();
    for (SimulatedSentinel member : members) {
      if (member instanceof SimulatedSupervisor supervisor) {
        all.add(supervisor);
      }
    }
    return all;
  }

  SimulatedDataServer data(int n) {
    return dataOf(MASTER).get(n - 1);
  }

  public SimulatedSupervisor supervisor(int n) {
    return supervisors().get(n - 1);
  }

  String newId() {
    StringBuilder id = new StringBuilder(48);
    while (id.length() < 40) {
      id.append(Long.toHexString(random.nextLong() | 1L << 63));
    }
    return id.substring(0, 40);
  }

  int newWrite() {
    return ++lastWrite;
  }

  public int writes() {
    return lastWrite;
  }

  // Events.

  void announced(SimulatedSentinel by, Notice notice) {
    if (notice.event().equals("+switch-master")) {
      String group = notice.details().substring(0, notice.details().indexOf(' '));
      for (SimulatedClient client : clients) {
        if (client.group.equals(group)) {
          client.switched(by);
        }
      }
    }
  }

  // Running.

  /** Partitions one host from all others. */
  public void isolate(SimulatedHost host) {
    allHosts().stream().filter(h -> !h.equals(host)).forEach(h -> network.cut(host, h));
  }

  public void run(long millis) {
    scheduler.runUntil(scheduler.now() + millis);
  }

  /** Runs until a condition holds. */
  void runUntil(String what, BooleanSupplier condition, long atMostMillis) {
    long end = scheduler.now() + atMostMillis;
    while (!condition.getAsBoolean()) {
      if (scheduler.now() >= end) {
        throw new InvariantViolation(this, "not within " + atMostMillis + " ms", what);
      }
      scheduler.runUntil(scheduler.now() + 1);
    }
  }

  /** Whether every running supervisor has discovered all peers and replicas. */
  public boolean isDiscoveryComplete() {
    for (SimulatedSentinel member : members) {
      for (String group : groups) {
        boolean knows =
            member.peersOf(group) == members.size() - 1
                && member.replicasOf(group) == dataOf(group).size() - 1;
        if (member.isRunning() && !knows) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether every running supervisor reports this master and has no failover in progress. */
  boolean allAgreeOn(SimulatedDataServer server) {
    return members.stream()
        .filter(SimulatedHost::isRunning)
        .allMatch(m ->
            m.addressOf(server.group).equals(Optional.of(server.address))
                && !m.isFailingOver(server.group));
  }
}
