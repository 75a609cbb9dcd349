package io.sentinelha.proxy.routing;

import io.sentinelha.proxy.routing.SessionRoute.Use;
import io.sentinelha.quorum.standby.LinkPermit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows one master through its switches, and derives the routes of its two ports. */
public final class MasterRouter {
  /** How long sessions get to leave the former master after a planned switch. */
  static final long LEAVE_MILLIS = 2_000;

  /** How long requests wait for the replicas of a new master that would answer NOREPLICAS. */
  static final long REPLICAS_MILLIS = 2_000;

  /** What an unset hold-timeout allows for the election and the promotion. */
  static final long FAILOVER_MILLIS = 10_000;

  /** The silence after which readers are moved off a replica. */
  static final long REPLICA_STALL_MILLIS = 1_500;

  /** A longer gap between two ticks is this process's stall, and not a server's silence. */
  private static final long STALL_MILLIS = 1_000;

  /**
   * @param holdMillis the configured {@link MasterRouter#holdMillis}; 0 if it is unset
   * @param serverTimeoutMillis the configured {@link MasterRouter#serverTimeoutMillis}; 0 if it is
   *     unset
   * @param maxLagMillis how stale a replica may be; 0 if replicas are not used
   * @param zone the proxy's zone; may be empty
   * @param supervisors the number of configured supervisors
   */
  public record Policy(
      long holdMillis, long serverTimeoutMillis, long maxLagMillis, String zone, int supervisors) {}

  private record Hold(long id, long since, long until, boolean admitsWrites) {}

  private static final class Server {
    ServerReport report;
    boolean connected;
    long heardAt;
    long freshAt = Long.MIN_VALUE;

    Server(ServerReport report) {
      this.report = report;
    }
  }

  private final Policy policy;
  private final ReplicaFreshness freshness;
  private final Map<HostPort, SupervisorReport> reports = new HashMap<>();
  private final Map<HostPort, String> supervisorIds = new HashMap<>();
  private final Map<HostPort, Long> downAfters = new HashMap<>();
  private final Map<HostPort, Hold> holds = new HashMap<>();
  private final Map<HostPort, Server> servers = new HashMap<>();
  private Map<HostPort, String> replicas = Map.of();
  private final ModeTracker roles = new ModeTracker();

  /** The master that the supervisors name. */
  private @Nullable HostPort head;

  /** The master of a standby's source. */
  private @Nullable HostPort source;

  private boolean forwards;
  private boolean isWrongSource;

  /** Where the master port leads: to the head, unless a standby forwards its clients. */
  private @Nullable HostPort master;

  private long epoch = -1;
  private @Nullable Backend former;
  private @Nullable Backend promoted;
  private long formerUntil;
  private long availableAt;
  private long replicasAwaitedUntil;
  private long downAfterMillis;
  private int knownSupervisors;
  private long now;

  public MasterRouter(Policy policy, long now) {
    this.policy = policy;
    this.freshness = new ReplicaFreshness(policy.maxLagMillis);
    this.now = now;
    this.availableAt = now;
  }

  /** Sets the time of the following calls. Call it several times a second. */
  public void tick(long time) {
    long gap = time - now;
    if (gap > STALL_MILLIS) {
      servers.values().forEach(server -> server.heardAt += gap);
    }
    if (former != null && now < formerUntil && isHeld()) {
      formerUntil = Math.max(formerUntil, time + STALL_MILLIS); // Subscribers leave it in turn.
    }
    now = time;
    if (!masterRoute().open().isEmpty()) {
      availableAt = now;
    }
  }

  public void onSupervisor(HostPort from, SupervisorReport report) {
    reports.put(from, report);
    boolean wasStandby = isStandby();
    roles.onReport(from, report.role(), report.memory(), reachesMajority(), now);
    if (wasStandby != isStandby()) {
      availableAt = now;
      replicasAwaitedUntil = now + REPLICAS_MILLIS;
    }
    if (report.epoch() > epoch || isEpochReset(report)) {
      epoch = report.epoch();
      head = report.master();
    }
    follow();
    if (report.epoch() == epoch) {
      Map<HostPort, String> known = new HashMap<>();
      reports.values().stream()
          .filter(other -> other.epoch() == epoch)
          .forEach(o -> o.replicas().forEach((k, v) -> known.merge(k, v, MasterRouter::anyZone)));
      replicas = known;
      servers.keySet().retainAll(serversToProbe());
    }
    Hold last = holds.remove(from);
    if (report.holdId() != 0) {
      long since = last != null && last.id == report.holdId() ? last.since : now;
      // A publisher must fail rather than pass the subscribers that another proxy is moving.
      long limit = report.admitsWrites() ? Long.MAX_VALUE : since + holdMillis();
      long until = Math.min(now + report.holdMillis(), limit);
      holds.put(from, new Hold(report.holdId(), since, until, report.admitsWrites()));
    }
  }

  public void forwardWhileStandby() {
    forwards = true;
  }

  /** A proxy forwards no client to another source than the one that the standby copies. */
  public void setWrongSource(boolean isWrong) {
    if (isWrong != isWrongSource) {
      isWrongSource = isWrong;
      follow();
    }
  }

  public void onSourceMaster(HostPort address) {
    source = address;
    follow();
  }

  public boolean isStandby() {
    return roles.isStandby();
  }

  /** The epoch in which the group got its role. */
  public long roleEpoch() {
    return roles.since();
  }

  /** Whether the clients may yet have to move, although the epoch of the change is known. */
  public boolean isRoleChanging() {
    return roles.isChanging();
  }

  /** Whether the master port has nowhere to go, however long its clients wait. */
  public boolean refusesClients() {
    return isStandby() && (!forwards || isWrongSource);
  }

  /** Empty unless the link may be open. */
  public Optional<LinkPermit> linkPermit() {
    return roles.permit(supervisorIds, Math.max(policy.supervisors, knownSupervisors), now);
  }

  private boolean reachesMajority() {
    return reachableSupervisors() > Math.max(policy.supervisors, knownSupervisors) / 2;
  }

  private static String anyZone(String first, String second) {
    return first.isEmpty() ? second : first;
  }

  /** Discovered supervisors count toward a majority like the configured ones. */
  public void onSupervisorsKnown(int count) {
    knownSupervisors = count;
  }

  /** A supervisor can be configured under one address and discovered under another. */
  public void onSupervisorIdentified(HostPort supervisor, String id) {
    supervisorIds.put(supervisor, id);
  }

  /** Its hold lasts until the lease ends: the master may still be paused. */
  public void onSupervisorLost(HostPort supervisor) {
    reports.remove(supervisor);
    roles.onLost(supervisor);
    supervisorIds.remove(supervisor);
    downAfters.remove(supervisor);
  }

  /** Supervisors can differ in this setting, and a failover may need the slowest one. */
  public void onDownAfter(HostPort supervisor, long millis) {
    downAfters.put(supervisor, millis);
    downAfterMillis = Collections.max(downAfters.values());
  }

  /** How long a request waits for a server, and the longest time for which one hold is obeyed. */
  public long holdMillis() {
    return policy.holdMillis > 0 ? policy.holdMillis : downAfterMillis + FAILOVER_MILLIS;
  }

  /** The silence after which a server counts as gone. The supervisors must give it up first. */
  public long serverTimeoutMillis() {
    return policy.serverTimeoutMillis > 0
        ? policy.serverTimeoutMillis
        : Math.max(FAILOVER_MILLIS, downAfterMillis + FAILOVER_MILLIS / 2);
  }

  /**
   * Epochs begin again when the master is removed and monitored anew. A lower epoch is believed
   * only from a unanimous majority, and only if it names the same master or the current one is
   * unusable.
   */
  private boolean isEpochReset(SupervisorReport report) {
    return reachesMajority()
        && reports.values().stream()
            .allMatch(r -> r.epoch() == report.epoch() && r.master().equals(report.master()))
        && (report.master().equals(head) || isStandby() || isMasterKnownBad());
  }

  private boolean isMasterKnownBad() {
    Server server = servers.get(master);
    return server == null ? now >= formerUntil : isSilent(server) || server.report.isReplica();
  }

  private void follow() {
    HostPort next = isStandby() && !refusesClients() && source != null ? source : head;
    if (next == null || next.equals(master)) {
      return;
    }
    // After an unplanned switch, whatever the former master still acknowledges is lost.
    Server old = servers.remove(master);
    former = old != null && isHeld() ? old.report.backend() : null;
    formerUntil = now + LEAVE_MILLIS;
    replicasAwaitedUntil = now + REPLICAS_MILLIS;
    Server replica = servers.remove(next); // Its reports as a replica are out of date.
    promoted = replica == null ? null : replica.report.backend();
    master = next;
  }

  public void onServer(HostPort address, ServerReport report) {
    Server server = servers.computeIfAbsent(address, key -> new Server(report));
    if (!report.backend().equals(server.report.backend())) {
      server.freshAt = Long.MIN_VALUE;
    }
    server.report = report;
    server.connected = true;
    server.heardAt = now;
    if (address.equals(head)) {
      // A standby's readers get its newest data, whether or not the source is reachable.
      if (isStandby() || !report.isReplica()) {
        freshness.onMaster(report, now);
      }
      server.freshAt = isStandby() ? now : Long.MIN_VALUE;
    } else {
      freshness.freshAt(report).ifPresent(time -> server.freshAt = time);
    }
  }

  /** A role change closes all connections, so this alone does not mean that the server is gone. */
  public void onServerDisconnected(HostPort address) {
    Server server = servers.get(address);
    if (server != null) {
      server.connected = false;
    }
  }

  public Optional<HostPort> master() {
    return Optional.ofNullable(master);
  }

  /** The master that the supervisors name, even while the clients go to a source. */
  public Optional<HostPort> head() {
    return Optional.ofNullable(head);
  }

  /** The config epoch of {@link #master}; -1 until one is known. */
  public long epoch() {
    return epoch;
  }

  public int reachableSupervisors() {
    return (int)
        reports.keySet().stream()
            .map(at -> supervisorIds.getOrDefault(at, at.toString()))
            .distinct()
            .count();
  }

  public Set<HostPort> serversToProbe() {
    Set<HostPort> all = new HashSet<>(policy.maxLagMillis > 0 ? readable() : Set.of());
    master().ifPresent(all::add);
    return all;
  }

  /** A standby's head serves reads like any replica. */
  private Set<HostPort> readable() {
    if (!isStandby() || head == null) {
      return replicas.keySet();
    }
    Set<HostPort> all = new HashSet<>(replicas.keySet());
    all.add(head);
    return all;
  }

  /** The id of this supervisor's hold while it is obeyed; otherwise 0. */
  public long holdOf(HostPort supervisor) {
    Hold hold = holds.get(supervisor);
    return hold != null && now < hold.until ? hold.id : 0;
  }

  public boolean isHeld() {
    return holds.values().stream().anyMatch(hold -> now < hold.until);
  }

  /** Whether there is a hold, and it applies only to requests that may publish. */
  public boolean holdsOnlyPublishers() {
    return isHeld()
        && !isRoleChanging()
        && holds.values().stream().allMatch(hold -> now >= hold.until || hold.admitsWrites);
  }

  /** Where subscribers may connect ahead of a switchover. */
  public Optional<SupervisorReport.Target> target() {
    return reports.values().stream()
        .flatMap(report -> report.target().stream())
        .filter(target -> target.epoch() >= epoch)
        .max(Comparator.comparingLong(SupervisorReport.Target::epoch));
  }

  private boolean isSilent(Server server) {
    return now - server.heardAt > serverTimeoutMillis();
  }

  private static boolean takesConnections(Server server) {
    return server.connected && server.report.ready();
  }

  public SessionRoute masterRoute() {
    Map<Backend, Use> uses = new HashMap<>();
    if (former != null && now < formerUntil) {
      uses.put(former, Use.LEAVE);
    }
    Server server = servers.get(master);
    if (server != null && !isSilent(server)) {
      boolean awaitsReplicas = server.report.lacksReplicas() && now < replicasAwaitedUntil;
      Use ready = awaitsReplicas ? Use.SUBSCRIBERS_ONLY : Use.OPEN;
      Use use = takesConnections(server) ? ready : Use.KEEP;
      boolean isStandbyHead = isStandby() && Objects.equals(master, head);
      uses.put(
          server.report.backend(), server.report.isReplica() || isStandbyHead ? Use.LEAVE : use);
    }
    boolean overdue =
        (refusesClients() && !isHeld())
            || (!uses.containsValue(Use.OPEN) && now - availableAt >= holdMillis());
    return new SessionRoute(uses, isHeld(), true, overdue);
  }

  /** The fresh replicas of the proxy's zone, or else all fresh replicas, or else the master. */
  public SessionRoute replicaRoute() {
    List<HostPort> fresh = readable().stream().filter(this::isUsableReplica).toList();
    List<HostPort> near =
        fresh.stream()
            .filter(r -> !policy.zone.isEmpty() && policy.zone.equals(replicas.get(r)))
            .toList();
    List<HostPort> chosen = near.isEmpty() ? fresh : near;
    Map<Backend, Use> uses = new HashMap<>();
    if (now < formerUntil) {
      Stream.of(former, promoted).filter(Objects::nonNull).forEach(b -> uses.put(b, Use.LEAVE));
    }
    servers.forEach((address, server) -> {
      if (!isSilent(server)) {
        uses.put(
            server.report.backend(),
            chosen.contains(address) ? Use.OPEN : useOfUnchosen(address, server));
      }
    });
    if (!chosen.isEmpty()) {
      return new SessionRoute(uses, false, false, false);
    }
    SessionRoute fallback = masterRoute();
    uses.putAll(fallback.backends());
    return new SessionRoute(uses, fallback.held(), true, fallback.overdue());
  }

  private Use useOfUnchosen(HostPort address, Server server) {
    if (address.equals(master)) {
      return takesConnections(server) && !isStalled(server) ? Use.SPARE : Use.LEAVE;
    }
    return isStalled(server) ? Use.STALLED : isUsableReplica(address) ? Use.SPARE : Use.LEAVE;
  }

  private boolean isStalled(Server server) {
    return now - server.heardAt > REPLICA_STALL_MILLIS;
  }

  private boolean isUsableReplica(HostPort address) {
    Server server = servers.get(address);
    return server != null
        && (address.equals(head) ? isStandby() : !address.equals(master))
        && !isSilent(server)
        && !isStalled(server)
        && takesConnections(server)
        && server.report.isReplica()
        && server.freshAt >= now - policy.maxLagMillis;
  }
}
