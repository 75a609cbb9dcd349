package io.sentinelha.it.bundled;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.bundled.Outage.Kind;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** What one round does to the servers of a group, and the list of it. */
final class Strikes {

  private static final int SHORTEST_LAG_MILLIS = 100;
  private static final int LONGEST_LAG_MILLIS = 300;

  private final ProcessGroup group;
  private final Announcements announcements;
  private final Ledger ledger;
  private final Random random;
  private final List<Outage> outages = new ArrayList<>();

  /** The primary as the round begins. */
  final ServerProcess primary;

  /** The others, in an order that was drawn. */
  final List<ServerProcess> replicas;

  Strikes(ProcessGroup group, Announcements announcements, Ledger ledger, Random random) {
    this.group = group;
    this.announcements = announcements;
    this.ledger = ledger;
    this.random = random;
    this.primary = group.primary();
    List<ServerProcess> others = new ArrayList<>(group.servers());
    others.remove(primary);
    Collections.shuffle(others, random);
    this.replicas = List.copyOf(others);
  }

  List<Outage> outages() {
    return List.copyOf(outages);
  }

  private Outage begin(ServerProcess server, Kind kind) {
    Outage outage = new Outage(server.port, kind, server == primary);
    outages.add(outage);
    return outage;
  }

  /** SIGKILL to all at once. */
  List<Outage> kill(ServerProcess... servers) throws InterruptedException {
    List<Outage> begun = new ArrayList<>();
    for (ServerProcess server : servers) {
      begun.add(begin(server, Kind.ENDED));
      server.killNow();
    }
    for (ServerProcess server : servers) {
      server.kill(); // Waits for the end.
    }
    return begun;
  }

  /** The command of that name. */
  Outage shutDown(ServerProcess server) throws IOException, InterruptedException {
    Outage outage = begin(server, Kind.ENDED);
    try (RespClient client = group.serverAt(server.port)) {
      client.send("SHUTDOWN");
      server.waitForEnd(Bundled.PATIENCE_MILLIS / 1_000);
    }
    return outage;
  }

  void start(Outage outage) throws IOException, InterruptedException {
    group.server(outage.port).restart();
    outage.end();
  }

  /** SIGSTOP, and SIGCONT after a time that is drawn. */
  void hang(ServerProcess server, int fromMillis, int toMillis)
      throws IOException, InterruptedException {
    Outage outage = begin(server, Kind.HUNG);
    server.pause();
    pass(fromMillis, toMillis);
    server.resume();
    outage.end();
  }

  /** Stops a server for too short a time to be missed, so that it lags when others are killed. */
  void holdBack(ServerProcess server) throws IOException, InterruptedException {
    server.pause();
    pass(SHORTEST_LAG_MILLIS, LONGEST_LAG_MILLIS);
  }

  /** Lets a time pass that is drawn. Not a wait for anything: it is what the round tries. */
  void pass(int fromMillis, int toMillis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(fromMillis + random.nextInt(toMillis - fromMillis + 1));
  }

  /** Waits until a supervisor has said that another server takes the place of a lost primary. */
  void awaitReplacement(Outage lost) {
    Await.until(
        "primary " + lost.port + " is replaced",
        Bundled.PATIENCE_MILLIS,
        () ->
            announcements.since(lost.beganNanos).stream()
                .anyMatch(event -> event.isSwitch() && event.port() != lost.port));
  }

  /**
   * Asks the only replica that lives what it has of the writes of a killed primary, once it has
   * read all that it got.
   */
  void askSurvivor(Outage lost, ServerProcess survivor) {
    Await.until(
        "replica " + survivor.port + " has noticed the end of " + lost.port,
        Bundled.PATIENCE_MILLIS,
        () -> {
          Map<String, String> info = Bundled.replication(group, survivor.port);
          // True from then on, as long as the primary stays away.
          return !info.getOrDefault("role", "slave").equals("slave")
              || "down".equals(info.get("master_link_status"));
        });
    ledger.ask(lost, List.of(survivor.port));
  }

  /** Asks replicas that were started again what their disks have of the writes of the primary. */
  void askReturned(Outage lost, List<Outage> returned) {
    ledger.ask(lost, returned.stream().map(outage -> outage.port).toList());
  }
}
