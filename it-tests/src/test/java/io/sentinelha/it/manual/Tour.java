package io.sentinelha.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.it.Product;
import io.sentinelha.it.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Takes a group through the situations that the manual shows, and records the commands' output. */
final class Tour {

  /** The timeouts that "sentinel init" writes. */
  static final String TIMEOUTS =
      """
      sentinel down-after-milliseconds mymaster 5000
      sentinel connection-refused-down-after-milliseconds mymaster 300
      sentinel failover-timeout mymaster 60000
      """;

  /** The events of the annotated log, in their order. */
  private static final List<Map.Entry<String, String>> ANNOTATIONS =
      List.of(
          Map.entry("+sdown master", "Detect: this supervisor marks the master as down."),
          Map.entry("+odown", "Agree: a second supervisor reports the same, which is the quorum."),
          Map.entry(
              "+new-epoch", "Elect: it opens an epoch, votes for itself, and wins a majority."),
          Map.entry("+vote-for-leader", ""),
          Map.entry("+elected-leader", ""),
          Map.entry("+selected-slave", "Promote: it chooses a replica, and makes it the master."),
          Map.entry("+promoted-slave", ""),
          Map.entry(
              "+slave-reconf-sent", "Reconfigure: it points the other replica at the new master."),
          Map.entry("+slave-reconf-done", ""),
          Map.entry("+switch-master", "The result: the old address, and then the new one."));

  private static final int CRITICAL = 5;
  private static final int DEGRADED = 6;

  private final Terminal terminal;
  private final Path home;
  private final ExampleNetwork network;
  private final ExampleGroup group;

  private Tour(Path home, ExampleNetwork network) throws IOException {
    this.home = home;
    this.network = network;
    this.terminal = new Terminal(network, home, "10.0.0.");
    // Priorities decide the promotion, because the offsets of two current replicas are a race.
    String preferred = "appendonly yes\nreplica-priority 10";
    this.group =
        new ExampleGroup(
            network,
            "10.0.0.",
            Product.REDIS_SERVER,
            List.of(preferred, preferred, "appendonly yes"));
  }

  /** Returns each transcript by its name. */
  static Map<String, String> record(Path home) throws IOException, InterruptedException {
    try (ExampleNetwork network = new ExampleNetwork(home)) {
      Tour tour = new Tour(home, network);
      tour.prepareFiles();
      tour.checkRedisSentinel();
      tour.checkHealthyGroup();
      tour.loseTheMaster();
      tour.loseTheLastReplica();
      tour.moveTheMasterBack();
      tour.maintain();
      return tour.terminal.transcripts;
    }
  }

  private void prepareFiles() throws IOException {
    terminal.show("init", 0, "init orders --hosts 10.0.0.1,10.0.0.2,10.0.0.3");
    Files.writeString(
        home.resolve("sentinel.conf"),
        """
        port 26379
        sentinel monitor mymaster 10.0.0.1 6379 2
        sentinel down-after-miliseconds mymaster 5000
        """);
    terminal.show("check-config", 1, "check-config sentinel.conf");
  }

  private void checkRedisSentinel() throws IOException {
    ExampleGroup stock =
        new ExampleGroup(network, "10.0.1.", Product.REDIS_SERVER, List.of("", "", ""));
    stock.awaitReply(stock.server(1), "SET greeting hello", "OK");
    stock.awaitReplicas();
    stock.startSupervisors(Product.REDIS_SENTINEL, "");
    stock.awaitHealthy();
    terminal.show("doctor-redis-sentinel", DEGRADED, "doctor -h 10.0.1.1");
  }

  private void checkHealthyGroup() throws IOException {
    group.awaitReplicas();
    group.startSupervisors(Product.SUPERVISOR, TIMEOUTS);
    group.awaitReply(group.server(1), "MSET cart:41 tea cart:42 milk cart:43 bread", "OK");
    group.awaitHealthy();
    for (int machine : List.of(1, 2, 3)) {
      group.warmUp(machine);
    }
    terminal.run(0, "wait mymaster");
    terminal.show("doctor", DEGRADED, "doctor");
    terminal.show("set-server", 0, "set-server mymaster slowlog-max-len 1024");
    terminal.show("set", 0, "set --all mymaster write-safety guarded");
    group.awaitReply(group.server(1), "CONFIG GET min-replicas-to-write", "1");
    terminal.run(0, "wait mymaster");
    terminal.show("status", 0, "status");
    terminal.show("what-if", 0, "what-if");
  }

  private void loseTheMaster() throws IOException, InterruptedException {
    // Supervisor 3 then votes, but never starts an election, so supervisor 2 leads.
    network.call(group.supervisor(3), "SENTINEL SET mymaster quorum 3");
    group.supervisor(1).kill();
    // Unlike a kill, this leaves both replicas with the same offset, which decides the loss report.
    network.call(group.server(1), "SHUTDOWN NOSAVE");
    Waits.untilLogged(group.supervisor(2), "+switch-master");
    Waits.untilLogged(group.supervisor(3), "+switch-master");
    network.call(group.supervisor(3), "SENTINEL SET mymaster quorum 2");
    terminal.transcripts.put("failover-log", annotated(group.supervisor(2).output()));

    for (int machine : List.of(2, 3)) {
      group.awaitFields(machine, "SENTINELS", "flags", "sentinel", "s_down,sentinel,disconnected");
      group.awaitFields(machine, "REPLICAS", "flags", "slave", "s_down,slave,disconnected");
      group.warmUp(machine);
    }
    terminal.show("explain", 0, "explain");
    terminal.show("status-machine-down", CRITICAL, "status");
    terminal.show("what-if-machine-down", CRITICAL, "what-if");
  }

  private void loseTheLastReplica() throws IOException, InterruptedException {
    group.server(3).kill();
    String down = "s_down,slave,disconnected";
    for (int machine : List.of(2, 3)) {
      group.awaitFields(machine, "REPLICAS", "flags", down, down);
    }
    terminal.show("status-no-replicas", CRITICAL, "status");
  }

  private void moveTheMasterBack() throws IOException, InterruptedException {
    group.server(3).restart();
    group.server(1).restart();
    group.restartSupervisor(1);
    group.awaitReply(group.supervisor(1), "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", "10.0.0.2");
    group.awaitHealthy();
    group.warmUp(1);
    terminal.show("wait", 0, "wait mymaster");

    network.call(group.server(2), "ACL SETUSER app on >secret ~* +@all");
    terminal.show("switchover-refused", 1, "switchover mymaster --to 10.0.0.1:6379");
    terminal.run(0, "copy-config mymaster");
    terminal.show("switchover", 0, "switchover mymaster --to 10.0.0.1:6379");
  }

  private void maintain() throws IOException {
    terminal.run(0, "wait mymaster");
    terminal.show("keep", 0, "failover mymaster --keep 10.0.0.2:6379 --dry-run");
    terminal.run(0, "backup mymaster backup.rdb");
    terminal.show("restore", 0, "restore mymaster backup.rdb --replace --yes");
    terminal.show("pause", 0, "pause mymaster --for 15m --reason 'new switches in rack 4'");
    terminal.show("pause", 0, "resume mymaster");
  }

  /** Takes the last line of each event, since a busy machine can need a second election. */
  private static String annotated(String log) {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> event : ANNOTATIONS) {
      List<String> lines = log.lines().filter(l -> l.contains(" " + event.getKey() + " ")).toList();
      assertThat(lines).as("%s in%n%s", event.getKey(), log).isNotEmpty();
      if (!event.getValue().isEmpty()) {
        text.append(text.isEmpty() ? "" : "\n").append("# ").append(event.getValue()).append('\n');
      }
      text.append(lines.getLast()).append('\n');
    }
    return text.toString();
  }
}
