package io.sentinelha.it.bundled;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.bundled.ServerOutage.Kind;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Kills, pauses and restarts the servers of a group in one round, and records each outage. */
final class ServerFaults {

  private static final int SHORTEST_LAG_MILLIS = 100;
  private static final int LONGEST_LAG_MILLIS = 300;

  private final ProcessGroup group;
  private final MasterEventLog announcements;
  private final WriteAudit ledger;
  private final Random random;
  private final List<ServerOutage> outages = new ArrayList<>();

  /** The master at the start of the round. */
  final ServerProcess master;

  /** The replicas, in random order. */
  final List<ServerProcess> replicas;

  ServerFaults(ProcessGroup group, MasterEventLog announcements, WriteAudit ledger, Random random) {
    this.group = group;
    this.announcements = announcements;
    this.ledger = ledger;
    this.random = random;
    this.master = group.primary();
    List<ServerProcess> others = new ArrayList<>(group.servers());
    others.remove(master);
    Collections.shuffle(others, random);
    this.replicas = List.copyOf(others);
  }

  List<ServerOutage> outages() {
    return List.copyOf(outages);
  }

  private ServerOutage begin(ServerProcess server, Kind kind) {
    ServerOutage outage = new ServerOutage(server.port, kind, server == master);
    outages.add(outage);
    return outage;
  }

  /** Sends SIGKILL to all of them at once. */
  List<ServerOutage> kill(ServerProcess... servers) throws InterruptedException {
    List<ServerOutage> begun = new ArrayList<>();
    for (ServerProcess server : servers) {
      begun.add(begin(server, Kind.ENDED));
      server.killNow();
    }
    for (ServerProcess server : servers) {
      server.kill(); // Waits for the end.
    }
    return begun;
  }

  /** Sends SHUTDOWN and waits for the process to exit. */
  ServerOutage shutDown(ServerProcess server) throws IOException, InterruptedException {
    ServerOutage outage = begin(server, Kind.ENDED);
    try (RespClient client = group.serverAt(server.port)) {
      client.send("SHUTDOWN");
      server.waitForEnd(GroupWorkload.WAIT_MILLIS / 1_000);
    }
    return outage;
  }

  void start(ServerOutage outage) throws IOException, InterruptedException {
    group.server(outage.port).restart();
    outage.end();
  }

  /** Sends SIGSTOP, and SIGCONT after a random time. */
  void hang(ServerProcess server, int fromMillis, int toMillis)
      throws IOException, InterruptedException {
    ServerOutage outage = begin(server, Kind.HUNG);
    server.pause();
    sleepRandomly(fromMillis, toMillis);
    server.resume();
    outage.end();
  }

  /** Pauses a server for less than down-after, so that it lags when the others are killed. */
  void makeLag(ServerProcess server) throws IOException, InterruptedException {
    server.pause();
    sleepRandomly(SHORTEST_LAG_MILLIS, LONGEST_LAG_MILLIS);
  }

  /** Sleeps for a random time. The delay is part of the fault, not a wait for a condition. */
  void sleepRandomly(int fromMillis, int toMillis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(fromMillis + random.nextInt(toMillis - fromMillis + 1));
  }

  /** Waits until a supervisor publishes {@code +switch-master} to another server. */
  void awaitReplacement(ServerOutage lost) {
    Await.until(
        "master " + lost.port + " is replaced",
        GroupWorkload.WAIT_MILLIS,
        () ->
            announcements.since(lost.beganNanos).stream()
                .anyMatch(event -> event.isSwitch() && event.port() != lost.port));
  }

  /**
   * Records which writes of a killed master the only live replica has, after the replica has
   * applied all that it received.
   */
  void recordSurvivorWrites(ServerOutage lost, ServerProcess survivor) {
    Await.until(
        "replica " + survivor.port + " has lost its link to " + lost.port,
        GroupWorkload.WAIT_MILLIS,
        () -> {
          Map<String, String> info = GroupWorkload.replication(group, survivor.port);
          // Remains true for as long as the master is down.
          return !info.getOrDefault("role", "slave").equals("slave")
              || "down".equals(info.get("master_link_status"));
        });
    ledger.recordSurvivingWrites(lost, List.of(survivor.port));
  }

  /** Records which writes of the killed master the restarted replicas loaded from disk. */
  void recordRestartedWrites(ServerOutage lost, List<ServerOutage> returned) {
    ledger.recordSurvivingWrites(lost, returned.stream().map(outage -> outage.port).toList());
  }
}
