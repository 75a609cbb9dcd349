package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.compare.ScenarioClock.Step;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;

/** Does what deployment tools, hooks and operators routinely do to a group. */
final class RoutineInjector {

  private static final int POLL_MILLIS = 250;

  /** As in the hooks of the Bitnami and CloudPirates charts. */
  private static final String HOOK_PAUSE_MILLIS = "22000";

  private static final int HOOK_POLLS = 20_000 / POLL_MILLIS;
  private static final int STRAY_WRITES = 30_000 / POLL_MILLIS;

  /** Two hello periods, in which a restarted supervisor can learn from the others. */
  private static final int TURN_MILLIS = 4_000;

  /** A reply can wait for a save, or for a fresh INFO. */
  private static final int REPLY_MILLIS = 10_000;

  private final ComparedGroup group;
  private final PortClients clients;
  private final ScenarioClock clock;

  RoutineInjector(ComparedGroup group, ScenarioClock clock) {
    this.group = group;
    this.clients = group.clients;
    this.clock = clock;
  }

  /** Stops all supervisors, and gives them files that name this server as the master. */
  void redeploy(ComparedServer named) throws IOException {
    for (ComparedSupervisor supervisor : group.supervisors) {
      supervisor.resetFiles(group.hostOf(named), named.port);
    }
  }

  /** Stops one supervisor, and gives it a file with the master's second address. */
  void redeployUnderAlias(ComparedServer master) throws IOException {
    group.supervisors.get(0).resetFiles(ComparedGroup.ALIAS, master.port);
  }

  void writeTemplates(ComparedServer named) throws IOException {
    for (ComparedSupervisor supervisor : group.supervisors) {
      supervisor.writeTemplate(group.hostOf(named), named.port);
    }
    named.isInChangedLine =
        group.scenario.deployment().hasStateDir() && !named.equals(group.servers.get(0));
  }

  void writeOneTemplate(ComparedServer named) throws IOException {
    group.supervisors.get(0).writeTemplate(group.hostOf(named), named.port);
  }

  void stopSupervisors() throws IOException, InterruptedException {
    clock.stoppedDuring(() -> group.stopSupervisors(group.processes.supervisors()));
  }

  void restartTogether() throws IOException, InterruptedException {
    restart(group.processes.supervisors());
  }

  void restartInTurn() {
    long delay = 0;
    for (ServerProcess supervisor : group.processes.supervisors()) {
      clock.after(delay, () -> restart(List.of(supervisor)));
      delay += TURN_MILLIS;
    }
  }

  private void restart(List<ServerProcess> supervisors) throws IOException, InterruptedException {
    group.servers.forEach(server -> server.isInChangedLine = false);
    clock.stoppedDuring(() -> {
      group.stopSupervisors(supervisors);
      group.startSupervisors();
    });
  }

  boolean reset() {
    return sendToAll(group.secondMaster.isPresent() ? "2" : "1", "SENTINEL", "RESET", "*");
  }

  boolean flushConfig() {
    return sendToAll("OK", "SENTINEL", "FLUSHCONFIG");
  }

  private boolean sendToAll(String expected, String... command) {
    boolean isAccepted = true;
    for (ServerProcess supervisor : group.processes.supervisors()) {
      String reply = RespClient.text(clients.call(supervisor.port, REPLY_MILLIS, command));
      clock.log(String.join(" ", command) + " on " + supervisor.name() + ": " + reply);
      isAccepted &= reply.equals(expected);
    }
    return isAccepted;
  }

  /** Returns whether the supervisor accepted the command. */
  boolean requestFailover() {
    var master = group.namedMaster();
    String reply =
        RespClient.text(
            clients.call(firstSupervisor(), REPLY_MILLIS, "SENTINEL", "FAILOVER", NAME));
    clock.log("SENTINEL FAILOVER: " + reply);
    master.ifPresent(server -> server.isDemotedByOperator |= reply.startsWith("OK"));
    return reply.startsWith("OK");
  }

  /** Pauses the master, requests a failover, and stops it once another one is named. */
  void runStopHook(ComparedServer master, Step stop) {
    clients.call(master.port, "CLIENT", "PAUSE", HOOK_PAUSE_MILLIS, "WRITE");
    requestFailover();
    stopWhenReplaced(master, stop, HOOK_POLLS);
  }

  private void stopWhenReplaced(ComparedServer master, Step stop, int polls) {
    clock.after(
        POLL_MILLIS,
        () -> {
          if (polls == 0 || group.portNamedBy(firstSupervisor()) != master.port) {
            stop.run();
          } else {
            stopWhenReplaced(master, stop, polls - 1);
          }
        });
  }

  /** Writes to a server while it accepts writes, as clients behind a balancer's role check do. */
  void writeWhileMaster(ComparedServer server) {
    writeWhileMaster(server, STRAY_WRITES);
  }

  private void writeWhileMaster(ComparedServer server, int left) {
    if (left == 0
        || !server.isRunning()
        || group.namedMaster().filter(server::equals).isPresent()) {
      return;
    }
    clients.call(server.port, POLL_MILLIS, "SET", "stray" + left, "1");
    if (!group.isReplica(server)) {
      clock.after(POLL_MILLIS, () -> writeWhileMaster(server, left - 1));
    }
  }

  private int firstSupervisor() {
    return group.processes.supervisors().get(0).port;
  }
}
