package io.sentinelha.it.manual;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Takes each kind of lossless group through the five failures of its page. Each begins with the
 * master on machine 1 and a new acknowledged write, which must still be there afterwards.
 */
final class LosslessTour {

  private static final String SUBNET = "10.0.0.";
  private static final String FILES = "appendonly yes\nappendfsync always\nsave \"\"\n";
  private static final String GET_ORDERS = "call mymaster GET orders";

  private final ExampleNetwork network;
  private final ExampleGroup group;
  private final Terminal terminal;
  private ServerProcess entry;
  private int orders;

  private LosslessTour(Path home, ExampleNetwork network, List<String> server, String settings)
      throws IOException {
    this.network = network;
    this.terminal = new Terminal(network, home, SUBNET);
    // Between equal copies, the priority decides instead of a random run ID.
    List<String> each = List.of(settings, settings + "replica-priority 10\n", settings);
    this.group = new ExampleGroup(network, SUBNET, server, each);
    this.entry = group.server(1);
    group.startSupervisors(
        Product.SUPERVISOR, Tour.TIMEOUTS + "sentinel write-safety mymaster lossless\n");
  }

  static Map<String, String> record(Path home) throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>();
    Path stock = Files.createDirectory(home.resolve("stock"));
    try (ExampleNetwork network = new ExampleNetwork(stock)) {
      List<String> server = List.of("redis-server", "{conf}", "--replicaof", "127.0.0.1", "0");
      var tour = new LosslessTour(stock, network, server, FILES);
      tour.failRedis();
      all.putAll(tour.terminal.transcripts);
    }
    Path bundled = Files.createDirectory(home.resolve("bundled"));
    try (ExampleNetwork network = new ExampleNetwork(bundled)) {
      String settings = FILES + "sync-replicas 1\nsync-requires-term yes\n";
      var tour = new LosslessTour(bundled, network, Product.SERVER, settings);
      tour.failBundled();
      all.putAll(tour.terminal.transcripts);
    }
    return all;
  }

  private void failRedis() throws IOException, InterruptedException {
    String options =
        "proxy --bind 10.0.0.9 --port 7379 --master mymaster --sentinels 10.0.0.1:26379";
    List<String> proxy = new ArrayList<>(List.of(options.split(" ")));
    proxy.add(0, Product.launcher());
    entry = network.start(proxy, "10.0.0.9", 7379, "");

    begin();
    kill(1);
    network.eraseDisk(group.server(1));
    restart(1);
    showRecovery("redis-lost-disk", "-A 1 'lossless check'", "running servers");

    begin();
    kill(3, 1);
    restart(1);
    showWait("redis-second-failure", "since starting: 10.0.0.1:6379) (for ");
    restart(3);
    awaitOrders();

    begin();
    kill(3);
    showWhen("redis-dead-machine", "status | grep 'replica set:'", "2 of 2 members in sync");
    kill(1);
    restart(1);
    showOrders("redis-dead-machine");
    restart(3);

    begin();
    kill(3, 2, 1);
    restart(1, 2);
    showRecovery("redis-power-cut", "-A 1 'lossless check'", "complete file");
    restart(3);

    begin();
    kill(3, 2, 1);
    network.eraseDisk(group.server(1));
    restart(1, 2, 3);
    showWait(
        "redis-power-cut-and-disk",
        "10.0.0.2:6379 or 10.0.0.3:6379 has the last acknowledged writes (for ");
    runBetweenElections("failover mymaster --keep 10.0.0.2:6379 --yes");
    awaitOrders();
  }

  private void failBundled() throws IOException, InterruptedException {
    begin();
    kill(1);
    showRecovery("bundled-master-dies", "'is lost'", "a quorum of the servers");
    network.eraseDisk(group.server(1));
    restart(1);
    group.awaitHealthy();
    terminal.show("bundled-lost-disk", 0, "wait mymaster");

    begin();
    kill(3, 1);
    showWait("bundled-two-down", "is DOWN", "or start 10.0.0.3:6379");
    restart(1);
    awaitOrders();
    restart(3);

    begin();
    kill(3, 2, 1);
    restart(2, 3);
    showOrders("bundled-power-cut");
    restart(1);

    begin();
    kill(3, 1);
    network.eraseDisk(group.server(1));
    restart(1);
    showWait("bundled-lost-disk-and-replica", "counts as DOWN", "or start 10.0.0.3:6379");
    restart(3);
    awaitOrders();
  }

  private void begin() throws IOException {
    awaitAllMembers();
    if (!terminal.run(0, "master-addr mymaster").startsWith(group.host(1) + " ")) {
      runBetweenElections("switchover mymaster --to " + group.host(1) + ":6379");
      awaitAllMembers();
    }
    group.awaitReply(entry, "SET orders " + ++orders, "OK");
  }

  private void awaitAllMembers() {
    group.awaitHealthy();
    runBetweenElections("wait mymaster");
    // A group of bundled servers has no such line, and its members do not leave.
    Waits.until(
        "the replica set has all servers",
        () ->
            network.run("status | grep 'replica set:'").out().stream()
                .allMatch(line -> line.contains("3 of 3")));
  }

  /** The supervisors may be holding an election of their own, which makes a command fail. */
  private void runBetweenElections(String arguments) {
    Waits.until("sentinel " + arguments, () -> network.run(arguments).status() == 0);
  }

  /** The first paragraph is the critical finding, which {@code status} begins with too. */
  private void showWait(String name, String... reason) {
    terminal.showWhen(
        name,
        "what-if | sed '/^$/,$d'",
        output -> output.contains(" s) to do: ") && Stream.of(reason).allMatch(output::contains));
  }

  private void showRecovery(String name, String pattern, String proof) {
    awaitOrders();
    showWhen(name, "history | grep -m 1 " + pattern, proof);
    showOrders(name);
  }

  private void showOrders(String name) {
    terminal.showWhen(name, GET_ORDERS, output -> output.equals("" + orders));
  }

  private void showWhen(String name, String arguments, String text) {
    terminal.showWhen(name, arguments, output -> output.contains(text));
  }

  private void awaitOrders() {
    Waits.until(
        "the master has the last write",
        () -> network.run(GET_ORDERS).out().equals(List.of("" + orders)));
  }

  private void kill(int... machines) throws InterruptedException {
    for (int machine : machines) {
      group.server(machine).killNow();
    }
    for (int machine : machines) {
      group.server(machine).waitForEnd();
    }
  }

  private void restart(int... machines) throws IOException, InterruptedException {
    for (int machine : machines) {
      group.server(machine).restart();
    }
  }
}
