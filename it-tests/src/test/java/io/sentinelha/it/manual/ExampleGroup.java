package io.sentinelha.it.manual;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Waits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Three machines, numbered from 1, each with a server and a supervisor. The supervisors know all
 * members from the start, because they list them in the order of discovery.
 */
final class ExampleGroup {

  private static final List<Integer> MACHINES = List.of(1, 2, 3);
  private static final List<String> IDS =
      List.of(
          "536fa04b33785ed9754d9164dbcffdbff29a6f13",
          "3a5e429862c44d3fc642b6e198efe2d633de7df3",
          "b1337469f3cec503855cca76c1c24d164f29ac47");

  private final ExampleNetwork network;
  private final String subnet;
  private final List<ServerProcess> servers = new ArrayList<>();
  private final List<ServerProcess> supervisors = new ArrayList<>();

  /** Starts the servers, with the master on machine 1. Each setting is for one server. */
  ExampleGroup(ExampleNetwork network, String subnet, List<String> program, List<String> settings)
      throws IOException {
    this.network = network;
    this.subnet = subnet;
    for (int machine : MACHINES) {
      String lines =
          "repl-diskless-sync-delay 0\n%s\n%s\n"
              .formatted(
                  machine == 1 ? "" : "replicaof " + host(1) + " 6379", settings.get(machine - 1));
      servers.add(network.start(program, host(machine), 6379, lines));
    }
  }

  void awaitReplicas() {
    for (int machine : List.of(2, 3)) {
      awaitReply(server(machine), "INFO replication", "master_link_status:up");
    }
    // The master ends a diskless sync up to a second later, and Redis Sentinel would remember an
    // earlier INFO for 10 s.
    Waits.until(
        "the master has two replicas online",
        () ->
            network.call(server(1), "INFO replication").stream()
                    .filter(line -> line.contains("state=online"))
                    .count()
                == 2);
  }

  void startSupervisors(List<String> program, String settings) throws IOException {
    for (int machine : MACHINES) {
      StringBuilder lines = new StringBuilder(settings);
      lines.insert(0, "sentinel monitor mymaster %s 6379 2\n".formatted(host(1)));
      // With the default, doctor would judge this machine's limit of open files.
      lines.append("maxclients 100\n");
      lines.append("sentinel myid %s\n".formatted(IDS.get(machine - 1)));
      for (int other : MACHINES) {
        if (other != 1) {
          lines.append("sentinel known-replica mymaster %s 6379\n".formatted(host(other)));
        }
        if (other != machine) {
          lines.append(
              "sentinel known-sentinel mymaster %s 26379 %s\n"
                  .formatted(host(other), IDS.get(other - 1)));
        }
      }
      supervisors.add(network.start(program, host(machine), 26379, lines.toString()));
    }
    for (int machine : MACHINES) {
      ignoreStalls(machine);
    }
  }

  ServerProcess server(int machine) {
    return servers.get(machine - 1);
  }

  ServerProcess supervisor(int machine) {
    return supervisors.get(machine - 1);
  }

  void restartSupervisor(int machine) throws IOException, InterruptedException {
    supervisor(machine).restart();
    ignoreStalls(machine);
  }

  /** Waits until every supervisor sees two connected peers, and two replicas that replicate. */
  void awaitHealthy() {
    for (int machine : MACHINES) {
      awaitFields(machine, "SENTINELS", "flags", "sentinel", "sentinel");
      awaitFields(machine, "REPLICAS", "flags", "slave", "slave");
      awaitFields(machine, "REPLICAS", "master-link-status", "ok", "ok");
    }
  }

  /**
   * Sends each query once, without a time limit. A JVM's first answer can take longer than the 3 s
   * that the commands allow, if the machine is busy.
   */
  void warmUp(int machine) throws IOException {
    for (String query : List.of("STATUS", "PRECHECK", "WHATIF", "EXPLAIN")) {
      network.call(supervisor(machine), "SENTINEL " + query + " mymaster");
    }
  }

  /** Waits until a supervisor's list has these values in a field, in any order. */
  void awaitFields(int machine, String list, String field, String... values) {
    List<String> wanted = List.of(values).stream().sorted().toList();
    Waits.until(
        "%s has %s with %s %s".formatted(host(machine), list, field, wanted),
        () -> {
          List<String> reply = network.call(supervisor(machine), "SENTINEL " + list + " mymaster");
          return IntStream.range(1, reply.size())
              .filter(i -> reply.get(i - 1).equals(field))
              .mapToObj(reply::get)
              .sorted()
              .toList()
              .equals(wanted);
        });
  }

  void awaitReply(ServerProcess process, String command, String line) {
    Waits.until(
        "%s answers %s with %s".formatted(process.name(), command, line),
        () -> network.call(process, command).contains(line));
  }

  /** On a busy machine, tilt mode would add findings and hold back the failover. */
  private void ignoreStalls(int machine) {
    awaitReply(supervisor(machine), "SENTINEL DEBUG tilt-trigger 600000", "OK");
  }

  String host(int machine) {
    return subnet + machine;
  }
}
