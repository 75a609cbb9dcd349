package io.sentinelha.it.checker.compare;

import static io.sentinelha.it.checker.compare.ComparedGroup.HOST;
import static io.sentinelha.it.checker.compare.ComparedScenario.BRIEF_MILLIS;

import io.sentinelha.it.checker.compare.Incident.Kind;
import io.sentinelha.it.checker.compare.Incident.Length;
import io.sentinelha.it.checker.compare.Incident.Target;
import io.sentinelha.it.checker.compare.ScenarioClock.Step;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies incidents to a group, and schedules their ends. */
final class IncidentInjector {

  private final ComparedGroup group;
  private final PortClients clients;
  private final ScenarioClock clock;
  private final RoutineInjector routines;
  private final RoleCommandSender roles;
  private final SurroundingsInjector surroundings;
  private final Set<ComparedServer> hit = new HashSet<>();

  /** Counts each server's stops, so that a later incident cancels an earlier one's restart. */
  private final Map<ComparedServer, Integer> stops = new HashMap<>();

  private boolean hasAnyEnded;
  private ComparedServer lastMaster;
  private Optional<ComparedServer> previousMaster = Optional.empty();
  private Optional<ComparedServer> successor = Optional.empty();

  /** When the master was told to replace its data by an import, by System.nanoTime. */
  Optional<Long> importNanos = Optional.empty();

  IncidentInjector(ComparedGroup group, ScenarioClock clock) {
    this.group = group;
    this.clients = group.clients;
    this.clock = clock;
    this.routines = new RoutineInjector(group, clock);
    this.roles = new RoleCommandSender(group, clock);
    this.surroundings = new SurroundingsInjector(group, clock);
    this.lastMaster = group.servers.get(0);
  }

  boolean hasAnyEnded() {
    return hasAnyEnded;
  }

  /** Returns false if the group has no server to which the incident could happen. */
  boolean inject(Incident incident, ComparedServer master)
      throws IOException, InterruptedException {
    if (!master.equals(lastMaster)) {
      previousMaster = Optional.of(lastMaster);
      lastMaster = master;
    }
    Optional<ComparedServer> found =
        switch (incident.target()) {
          case MASTER, GROUP, SECOND_GROUP -> Optional.of(master);
          case REPLICA -> replicaOtherThan(master, successor.orElse(master));
          case FORMER_MASTER -> Optional.of(group.servers.get(0)).filter(s -> !s.equals(master));
          case FIRST_MASTER -> Optional.of(group.servers.get(0));
          case PREVIOUS_MASTER -> previousMaster;
          case SUCCESSOR -> chooseSuccessor(master);
        };
    if (found.isEmpty() || found.get().isReplaced) {
      return false;
    }
    ComparedServer target = found.get();
    clock.log(incident + (incident.target() == Target.GROUP ? "" : ": " + target));
    hit.add(target);
    if (incident.kind().isRoutine()) {
      return runRoutine(incident, target);
    }
    return incident.kind().isRoleCommand()
        ? sendRoleCommand(incident, target, master)
        : injectFault(incident, target);
  }

  private Optional<ComparedServer> chooseSuccessor(ComparedServer master) {
    successor = successor.or(() -> replicaOtherThan(master, group.servers.get(0)));
    return successor;
  }

  private Optional<ComparedServer> replicaOtherThan(ComparedServer master, ComparedServer other) {
    return group.servers.stream()
        .filter(server -> !server.equals(master) && !server.equals(other) && !server.isReplaced)
        .max(
            Comparator.comparing((ComparedServer server) -> !hit.contains(server))
                .thenComparingInt(group.servers::indexOf));
  }

  private boolean injectFault(Incident incident, ComparedServer target)
      throws IOException, InterruptedException {
    boolean needsProcess =
        Set.of(Kind.HANG, Kind.SLOW_FULL_SYNC, Kind.FAILED_SAVE, Kind.BROKEN_LINK)
            .contains(incident.kind());
    if (needsProcess && !target.isRunning()) {
      return false;
    }
    switch (incident.kind()) {
      case KILL -> takeDown(incident, target, target::kill);
      case HANG -> takeDown(incident, target, target::hang);
      case CLEAN_RESTART -> takeDown(incident, target, target::stop);
      case LOST_DISK -> {
        takeDown(incident, target, target::kill);
        target.eraseDisk();
      }
      case SLOW_FULL_SYNC -> forceSlowSync(incident, target);
      case FAILED_SAVE -> failSave(incident, target);
      case BROKEN_LINK -> breakLink(incident, target);
      case ADDRESS_REUSED -> reuseAddress(target);
      case RESTART_SERVERS, RESTART_EVERYTHING -> restartAll(incident, target);
      case RESTART_SUPERVISORS -> {
        group.killSupervisors();
        atEnd(incident, this::startSupervisors);
      }
      default -> throw new IllegalArgumentException(incident + " is not a fault");
    }
    return true;
  }

  private boolean runRoutine(Incident incident, ComparedServer target)
      throws IOException, InterruptedException {
    switch (incident.kind()) {
      case REDEPLOY -> {
        routines.redeploy(target);
        atEnd(incident, this::startSupervisors);
      }
      case SECOND_ADDRESS -> {
        routines.redeployUnderAlias(target);
        atEnd(incident, this::startSupervisors);
      }
      case RETURN_AS_MASTER -> {
        target.stop();
        target.forgetMaster();
        Step recovery = recovery(target);
        atEnd(
            incident,
            () -> {
              recovery.run();
              routines.writeWhileMaster(target);
            });
      }
      case STOP_HOOK -> {
        if (!target.isRunning()) {
          return false;
        }
        routines.runStopHook(target, () -> takeDown(incident, target, target::stop));
      }
      case SEED_MASTER -> {
        return seedMaster(incident, target);
      }
      case MOVE_MASTER -> {
        routines.requestFailover();
        atEnd(incident, () -> moveMaster(target));
      }
      case CLONE_MACHINE -> {
        clock.stoppedDuring(() -> group.startClone(target));
        atEnd(incident, () -> {}); // The run lasts until the clone has had time to act.
      }
      case RESET -> {
        answer(incident);
        return routines.reset();
      }
      case SENTINEL_FAILOVER -> {
        return routines.requestFailover();
      }
      case TEMPLATE -> routines.writeTemplates(target);
      case FLUSH_CONFIG -> {
        return routines.flushConfig();
      }
      case RESTART_TOGETHER -> routines.restartTogether();
      case RESTART_IN_TURN -> routines.restartInTurn();
      case TEMPLATE_ON_ONE -> routines.writeOneTemplate(target);
      case NEW_NAME -> surroundings.rename(incident, target);
      case GROUP_REPLACED -> surroundings.replaceGroup(incident, target);
      case STOP_SUPERVISORS -> routines.stopSupervisors();
      case START_SUPERVISORS -> {
        successor.ifPresent(server -> server.isContested = hasRival(server));
        group.servers.forEach(server -> server.isInChangedLine = false);
        startSupervisors();
      }
      case PROMOTE -> promoteByHand(lastMaster, target);
      case REPOINT -> roles.repoint(target, successor.orElseThrow());
      case SPLIT_OFF -> {
        return splitOff(
            incident.target() == Target.GROUP
                ? group.servers.stream().filter(server -> !server.equals(target)).toList()
                : List.of(target));
      }
      default -> throw new IllegalArgumentException(incident + " is not a routine");
    }
    return true;
  }

  /** Whether another server runs as a master that a replica follows. */
  private boolean hasRival(ComparedServer promoted) {
    return group.servers.stream()
        .filter(ComparedServer::isRunning)
        .map(server -> RespClient.info(clients.call(server.port, "INFO", "replication")))
        .flatMap(info -> group.serverAt(info.getOrDefault("master_port", "")).stream())
        .anyMatch(
            master -> !master.equals(promoted) && master.isRunning() && !group.isReplica(master));
  }

  private void promoteByHand(ComparedServer former, ComparedServer promoted) throws IOException {
    former.isDemotedByOperator = true;
    roles.promote(promoted);
    GroupKeys.OUTSIDE.writeTo(clients, promoted.port);
  }

  /** The first node becomes the new group's master. */
  private boolean splitOff(List<ComparedServer> nodes) throws IOException {
    ComparedServer master = nodes.get(0);
    if (!roles.promote(master)) {
      return false;
    }
    nodes.forEach(node -> node.isSplitOff = true);
    GroupKeys.OUTSIDE.writeTo(clients, master.port);
    return nodes.stream().skip(1).allMatch(node -> roles.repoint(node, master));
  }

  private boolean seedMaster(Incident incident, ComparedServer master)
      throws IOException, InterruptedException {
    routines.redeploy(master);
    List<ComparedServer> replicas = group.servers.stream().filter(s -> !s.equals(master)).toList();
    replicas.forEach(ComparedServer::kill);
    boolean isAccepted = importFromOutside(incident, master);
    replicas.forEach(replica -> atEnd(incident, recovery(replica)));
    startSupervisors();
    return isAccepted;
  }

  /** The successor differs from the first master, so the line changes. The others keep running. */
  private void moveMaster(ComparedServer first) throws IOException, InterruptedException {
    ComparedServer present = group.namedMaster().orElse(first);
    ComparedServer promoted = replicaOtherThan(present, first).orElseThrow();
    for (ComparedSupervisor supervisor : group.supervisors) {
      supervisor.applyTemplate(group.hostOf(promoted), promoted.port);
    }
    promoteByHand(present, promoted);
    promoted.isContested = hasRival(promoted);
    startSupervisors();
  }

  private void answer(Incident incident) {
    if (incident.answerMillis() > 0) {
      clock.after(incident.answerMillis(), routines::requestFailover);
    }
  }

  private void takeDown(Incident incident, ComparedServer target, Step stop)
      throws IOException, InterruptedException {
    stop.run();
    atEnd(incident, recovery(target));
  }

  private Step recovery(ComparedServer server) {
    int stop = stops.merge(server, 1, Integer::sum);
    return () -> {
      if (stops.getOrDefault(server, 0) == stop) {
        server.recover();
      }
    };
  }

  private void atEnd(Incident incident, Step step) {
    if (incident.length() != Length.PERMANENT) {
      clock.after(
          group.scenario.millis(incident),
          () -> {
            clock.log("end of " + incident);
            step.run();
            hasAnyEnded = true;
            answer(incident);
          });
    }
  }

  /** A JVM starts more slowly than redis-sentinel, which must not change the order of events. */
  private void startSupervisors() throws IOException, InterruptedException {
    clock.stoppedDuring(group::startSupervisors);
  }

  private void restartAll(Incident incident, ComparedServer master)
      throws IOException, InterruptedException {
    boolean isPowerCut = incident.kind() == Kind.RESTART_EVERYTHING;
    if (isPowerCut) {
      group.killSupervisors();
    }
    List<ComparedServer> replicas = group.servers.stream().filter(s -> !s.equals(master)).toList();
    for (ComparedServer replica : replicas) {
      Step stop = isPowerCut ? replica::kill : replica::stop;
      stop.run();
    }
    takeDown(incident, master, isPowerCut ? master::kill : master::stop);
    replicas.forEach(replica -> clock.after(BRIEF_MILLIS, recovery(replica)));
    if (isPowerCut) {
      startSupervisors();
    }
  }

  /** Disconnects the replicas and overruns the backlog in one transaction. */
  private void forceSlowSync(Incident incident, ComparedServer master) {
    int port = master.port;
    long keys = clients.call(port, "DBSIZE") instanceof RespValue.Int size ? size.value() : 0;
    long microsPerKey = group.scenario.millis(incident) * 1_000L / (keys + 1);
    clients.call(port, "CONFIG", "SET", "rdb-key-save-delay", "" + microsPerKey);
    clients.call(port, "MULTI");
    clients.call(port, "CLIENT", "KILL", "TYPE", "replica");
    for (int i = 0; i < 20; i++) {
      clients.call(port, "SET", "large", "x".repeat(50_000));
    }
    clients.call(port, "DEL", "large");
    clients.call(port, "EXEC");
    // The child keeps the delay. The server must not, or its own next save would be slow as well.
    clock.after(
        group.scenario.topology().delaysSync() ? 8_000 : 3_000,
        () -> clients.call(port, "CONFIG", "SET", "rdb-key-save-delay", "0"));
    atEnd(incident, () -> {});
  }

  private void failSave(Incident incident, ComparedServer target) throws IOException {
    target.breakDisk();
    clients.call(target.port, "BGSAVE", "SCHEDULE");
    atEnd(
        incident,
        () -> {
          target.repairDisk();
          clients.call(target.port, "BGSAVE", "SCHEDULE");
        });
  }

  private void breakLink(Incident incident, ComparedServer target) {
    int port = target.port;
    if (incident.target() == Target.MASTER) {
      clients.call(port, "ACL", "SETUSER", "default", "-psync", "-sync");
      clients.call(port, "CLIENT", "KILL", "TYPE", "replica");
      atEnd(incident, () -> clients.call(port, "ACL", "SETUSER", "default", "+@all"));
    } else {
      clients.call(port, "CONFIG", "SET", "masteruser", "unknown", "masterauth", "wrong");
      clients.call(port, "CLIENT", "KILL", "TYPE", "master");
      atEnd(
          incident, () -> clients.call(port, "CONFIG", "SET", "masteruser", "", "masterauth", ""));
    }
  }

  /** The unrelated server has its keys before the supervisors can reach it. */
  private void reuseAddress(ComparedServer target) throws IOException {
    int outsider = group.outsiders.startPair();
    target.kill();
    target.isReplaced = true;
    clients.require(outsider, "CONFIG", "SET", "port", "" + target.port);
  }

  private boolean sendRoleCommand(Incident incident, ComparedServer target, ComparedServer master)
      throws IOException {
    Optional<ComparedServer> peer = replicaOtherThan(master, target);
    return switch (incident.kind()) {
      case REPLICAOF_NO_ONE -> roles.promote(target);
      case REPLICAOF_PEER -> peer.isPresent() && roles.repoint(target, peer.get());
      case REPLICAOF_OUTSIDE -> importFromOutside(incident, target);
      case MANUAL_SWITCH -> peer.isPresent() && switchByHand(peer.get());
      // Without a timeout, a replica that never catches up would block writes for ever.
      case FAILOVER -> {
        boolean isAccepted = roles.send(target, "FAILOVER", "TIMEOUT", "5000");
        target.isDemotedByOperator |= isAccepted;
        yield isAccepted;
      }
      default -> throw new IllegalArgumentException(incident + " is not a role command");
    };
  }

  private boolean importFromOutside(Incident incident, ComparedServer target) throws IOException {
    int outsider = group.outsiders.startMaster();
    if (incident.length() != Length.PERMANENT) {
      clock.after(
          group.scenario.millis(incident) - BRIEF_MILLIS,
          () -> GroupKeys.OUTSIDE_LATE.writeTo(clients, outsider));
    }
    atEnd(incident, () -> roles.promote(target));
    boolean isAccepted = roles.replicaOf(target, HOST, "" + outsider);
    if (isAccepted && incident.target() == Target.MASTER) {
      importNanos = Optional.of(System.nanoTime());
    }
    return isAccepted;
  }

  private boolean switchByHand(ComparedServer promoted) {
    if (!roles.promote(promoted)) {
      return false;
    }
    group.servers.stream()
        .filter(server -> !server.equals(promoted))
        .forEach(server -> roles.repoint(server, promoted));
    return true;
  }
}
