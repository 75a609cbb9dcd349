package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.compare.Incident.Kind;
import io.sentinelha.it.checker.compare.Incident.Length;
import io.sentinelha.it.checker.compare.ScenarioResult.MasterChange;
import io.sentinelha.it.checker.compare.ScenarioResult.MasterState;
import io.sentinelha.it.checker.compare.ScenarioResult.Outage;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Polls a group from outside, and records its failovers and outages. */
final class GroupObserver {

  /** The period in which a server was a master without its data, by System.nanoTime. */
  record EmptiedMaster(int port, long fromNanos, long toNanos) {}

  final List<MasterChange> failovers = new ArrayList<>();
  final List<EmptiedMaster> emptiedMasters = new ArrayList<>();

  private final ComparedGroup group;
  private final ScenarioClock clock;
  private final List<ServerObserver> servers;
  private final List<Outage> outages = new ArrayList<>();
  private ServerObserver master;
  private Optional<ServerObserver> undecided = Optional.empty();
  private boolean isWritable = true;
  private boolean wasCopyRedirected;
  private boolean wasTakenByClone;
  private String state = "";
  private long polledMillis;
  private long changedMillis;
  private long splitMillis;
  private long unnamedMillis;

  GroupObserver(ComparedGroup group, ScenarioClock clock) {
    this.group = group;
    this.clock = clock;
    this.servers = group.servers.stream().map(s -> new ServerObserver(group, s)).toList();
    this.master = servers.get(0);
  }

  void poll() throws IOException {
    long now = clock.millis();
    servers.forEach(server -> server.poll(now));
    group.namedMaster().map(this::observerOf).ifPresent(named -> follow(named, now));
    undecided = Optional.empty();
    for (ServerObserver server : servers) {
      if (!server.equals(master) && server.isMaster() && group.isLeftToOperator(server.server)) {
        undecided = Optional.of(server);
      }
      wasTakenByClone |= group.scenario.first().kind() == Kind.CLONE_MACHINE && server.imports();
      wasCopyRedirected |=
          server.isRedirected()
              && server.upstream().filter(source -> !observerOf(source).hasInitialKeys).isPresent();
    }
    String reply = group.probe(master.server);
    recordOutage(reply, now - polledMillis);
    if (masters() > 1) {
      splitMillis += now - polledMillis;
    }
    boolean isUnnamed = group.isAnyGroupUnnamed();
    if (isUnnamed) {
      unnamedMillis += now - polledMillis;
    }
    polledMillis = now;
    String seen =
        "%s is named and %s; %s%s"
            .formatted(
                master.server,
                isWritable ? "writable" : "replies " + reply.split(" ", -1)[0],
                servers.stream().map(ServerObserver::describe).collect(Collectors.joining(", ")),
                isUnnamed ? "; a group has no address for new clients" : "");
    if (!seen.equals(state)) {
      state = seen;
      changedMillis = now;
      clock.log(seen);
    }
  }

  private ServerObserver observerOf(ComparedServer server) {
    return servers.get(group.servers.indexOf(server));
  }

  private void follow(ServerObserver named, long now) {
    if (named.equals(master)) {
      return;
    }
    MasterState former = master.stateWhenReplaced(now);
    clock.log("failover from a master that was " + ComparedScenario.label(former));
    failovers.add(new MasterChange(former, named.equals(servers.getLast())));
    int port = master.server.port;
    master.emptiedNanos.ifPresent(
        from -> emptiedMasters.add(new EmptiedMaster(port, from, System.nanoTime())));
    master = named;
    named.promoted();
  }

  private void recordOutage(String reply, long millis) {
    boolean accepts = reply.equals("0");
    if (!accepts) {
      Outage sofar = isWritable ? new Outage(0, 0, 0) : outages.removeLast();
      boolean isAnyAbsent = group.servers.stream().anyMatch(server -> !server.isRunning());
      boolean isTransferring =
          reply.startsWith("MISCONF")
              ? master.servesFullSync()
              : master.imports()
                  || master.upstream().filter(s -> observerOf(s).imports()).isPresent();
      outages.add(
          new Outage(
              sofar.millis() + millis,
              sofar.absentMillis() + (isAnyAbsent ? millis : 0),
              sofar.transferMillis() + (isTransferring ? millis : 0)));
    }
    isWritable = accepts;
  }

  /** The last server that a majority of the supervisors named. */
  ComparedServer master() {
    return master.server;
  }

  /**
   * The named master, unless it replicates from a master that the supervisors have yet to adopt.
   */
  ComparedServer actingMaster() {
    return master.upstream().filter(source -> observerOf(source).isMaster()).orElse(master());
  }

  boolean isWritable() {
    return isWritable;
  }

  List<Outage> outages() {
    return List.copyOf(outages);
  }

  boolean hasSeveralMasters() {
    return masters() > 1;
  }

  /** How long several servers were masters. */
  long splitMillis() {
    return splitMillis;
  }

  /** How long the running supervisors gave new clients no address for one of their groups. */
  long unnamedMillis() {
    return unnamedMillis;
  }

  private long masters() {
    return members().filter(ServerObserver::isWritableMaster).count();
  }

  private Stream<ServerObserver> members() {
    return servers.stream()
        .filter(node -> !node.server.isSplitOff && !undecided.equals(Optional.of(node)));
  }

  /** A second master that the supervisors leave to the operator. */
  Optional<ComparedServer> undecidedMaster() {
    return undecided.map(node -> node.server);
  }

  /** Whether all servers are back in one group, which the supervisors know. */
  boolean isComplete() {
    return group.servers.stream().allMatch(server -> server.isRunning() && !server.isSplitOff)
        && isWritable
        && isConverged()
        && group.isKnownToSupervisors(master.server);
  }

  /**
   * Whether the supervisors have changed the heirs of a deleted group, or take one as its master.
   */
  boolean hasTakenHeirs() {
    if (!group.isReplaced) {
      return false;
    }
    List<String> signs = new ArrayList<>();
    for (ComparedServer heir : group.servers.stream().filter(node -> node.isReplaced).toList()) {
      var statistics = RespClient.info(group.clients.call(heir.port, "INFO", "commandstats"));
      if (ServerObserver.roleCommands(statistics) > 0) {
        signs.add("the heir of " + heir + " has obeyed a REPLICAOF");
      }
    }
    for (ServerProcess node : group.processes.supervisors()) {
      var seen = RespClient.toMap(group.clients.call(node.port, "SENTINEL", "MASTER", NAME));
      if (!seen.getOrDefault("flags", "s_down").contains("s_down")) {
        signs.add(
            node.name() + " takes the server at port " + seen.get("port") + " for its master");
      }
    }
    signs.forEach(clock::log);
    return !signs.isEmpty();
  }

  /** Whether all supervisors name the same server, and no other one of the group is a master. */
  boolean isUnited() {
    return members()
            .filter(other -> !other.equals(master) && other.isWritableMaster())
            .allMatch(other -> group.isUndiscoverable(other.server))
        && group.processes.supervisors().stream()
            .allMatch(supervisor -> group.portNamedBy(supervisor.port) == master.server.port);
  }

  long unchangedMillis() {
    return clock.millis() - changedMillis;
  }

  boolean isInFullSync() {
    return master.servesFullSync();
  }

  /** Whether the master accepts writes, and all other running members are linked to it. */
  boolean isSynced() {
    return isWritable
        && members()
            .filter(other -> !other.equals(master) && other.server.isRunning())
            .allMatch(other -> other.isLinkedTo(master.server));
  }

  /** Whether no server is left that a supervisor might want to reconfigure. */
  boolean isConverged() {
    return servers.stream()
        .filter(other -> !other.equals(master))
        .allMatch(other ->
            other.isLinkedTo(master.server)
                || (!other.server.isRunning() && !other.server.isReplaced));
  }

  /** Whether a supervisor's REPLICAOF erased an unrelated server, or the last copy of the keys. */
  boolean hasErased() {
    boolean isImport =
        group.scenario.has(i -> i.kind() == Kind.REPLICAOF_OUTSIDE || i.kind() == Kind.SEED_MASTER);
    boolean isCopyLeft = servers.stream().anyMatch(s -> s.server.isRunning() && s.hasInitialKeys);
    return wasTakenByClone
        || (wasCopyRedirected && !isCopyLeft && !isImport)
        || group.servers.stream().anyMatch(s -> s.isReplaced && !hasOutsideKeys(s))
        || servers.stream().anyMatch(s -> s.server.isSplitOff && wasTakenBack(s));
  }

  private boolean wasTakenBack(ServerObserver node) {
    return !hasOutsideKeys(node.server)
        || node.upstream().filter(source -> !source.isSplitOff).isPresent();
  }

  /** Whether enough healthy servers are left for writes, and the supervisors can know them. */
  boolean couldAcceptWrites() {
    ComparedScenario scenario = group.scenario;
    boolean isGuarded = scenario.topology().isGuarded();
    boolean isLinkBroken =
        scenario.has(i -> i.kind() == Kind.BROKEN_LINK && i.length() == Length.PERMANENT);
    // New supervisors find the group only through a master that their files name.
    boolean isEntryLost =
        (scenario.has(i -> i.kind() == Kind.REDEPLOY) || scenario.overwritesState())
            && (master.upstream().isPresent()
                || !servers.stream().allMatch(ServerObserver::isHealthy));
    return members().filter(ServerObserver::isHealthy).count() >= (isGuarded ? 2 : 1)
        && !(isGuarded && isLinkBroken)
        && !isEntryLost;
  }

  private boolean hasOutsideKeys(ComparedServer server) {
    return (server.isRunning() || server.isReplaced)
        && GroupKeys.OUTSIDE.countOn(group.clients, server.port) > 0;
  }
}
