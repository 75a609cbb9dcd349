package io.sentinelha.it.checker.commands;

import io.sentinelha.group.Ports;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.commands.GroupConfigs.InitFiles;
import io.sentinelha.it.checker.commands.GroupShape.ServerProgram;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The processes of a run, and their files. */
final class CheckedGroup implements AutoCloseable {

  private static final String RELOADED = "Reloaded the configuration";

  final GroupShape shape;

  private final Map<String, CheckedProcess> processes = new LinkedHashMap<>();
  private final GroupConfigs configs;

  CheckedGroup(GroupShape shape, Path launcher, Path directory, Optional<InitFiles> init)
      throws IOException {
    this.shape = shape;
    List<String> names = new ArrayList<>();
    shape.masters().forEach(master -> names.addAll(shape.nodesOf(master)));
    names.addAll(shape.supervisorNames());
    if (shape.surroundings().hasProxy()) {
      names.add(GroupShape.PROXY);
    }
    Optional<GroupCertificates> tls =
        shape.surroundings().hasTls()
            ? Optional.of(GroupCertificates.create(directory))
            : Optional.empty();
    Map<String, Integer> ports = new HashMap<>();
    Iterator<Integer> free = Ports.free(names.size()).iterator();
    names.forEach(name -> ports.put(name, free.next()));
    configs = new GroupConfigs(shape, ports, init, tls);
    for (String name : names) {
      Path home = Files.createDirectory(directory.resolve(name));
      Path main = home.resolve(GroupConfigs.MAIN_FILE);
      List<String> command = new ArrayList<>();
      if (shape.supervisorNames().contains(name)) {
        Files.writeString(main, configs.supervisor(name, home));
        command.addAll(List.of(launcher.toString(), "run", main.toString()));
      } else if (name.equals(GroupShape.PROXY)) {
        Files.writeString(main, configs.proxy(false, false));
        command.addAll(List.of(launcher.toString(), "proxy", main.toString()));
      } else {
        for (Map.Entry<String, String> file : configs.node(name, home).entrySet()) {
          Files.writeString(home.resolve(file.getKey()), file.getValue());
        }
        int index = shape.nodes().indexOf(name);
        command.addAll(nodeCommand(index, launcher, main));
      }
      int port = Objects.requireNonNull(ports.get(name));
      processes.put(name, new CheckedProcess(name, port, home, command, tls));
    }
  }

  /** The second master has a negative index. */
  private List<String> nodeCommand(int index, Path launcher, Path file) {
    ServerProgram server = index < 0 ? ServerProgram.REDIS_7 : shape.servers().get(index);
    List<String> command = new ArrayList<>(program(server, launcher));
    // A command may have saved the delay with which the check slowed a rewrite down.
    command.addAll(List.of(file.toString(), "--rdb-key-save-delay", "0"));
    if (server == ServerProgram.BUNDLED) {
      command.addAll(List.of("--replica-warm-up", "no"));
    }
    if (index >= 0 && shape.startsWithoutRoles()) {
      command.addAll(List.of("--replicaof", "127.0.0.1", "0"));
    }
    return command;
  }

  /** Throws IllegalStateException if the variable that names the program is not set. */
  static List<String> program(ServerProgram server, Path launcher) {
    return switch (server) {
      case REDIS_7 -> List.of(ServerBinary.REDIS.path());
      case REDIS_8 -> List.of(ServerBinary.REDIS_8.path());
      case VALKEY_9 -> List.of(ServerBinary.VALKEY_9.path());
      case BUNDLED -> List.of(launcher.toString(), "server");
    };
  }

  String profile() {
    return configs.profile();
  }

  CheckedProcess get(String name) {
    return Objects.requireNonNull(processes.get(name));
  }

  List<CheckedProcess> all() {
    return List.copyOf(processes.values());
  }

  List<CheckedProcess> nodesOf(String master) {
    return shape.nodesOf(master).stream().map(this::get).toList();
  }

  /** The data nodes of both masters. */
  List<CheckedProcess> nodes() {
    return shape.masters().stream().flatMap(master -> nodesOf(master).stream()).toList();
  }

  List<CheckedProcess> supervisors() {
    return shape.supervisorNames().stream().map(this::get).toList();
  }

  List<CheckedProcess> proxies() {
    return shape.surroundings().hasProxy() ? List.of(get(GroupShape.PROXY)) : List.of();
  }

  /** Does what the manual asks for between the two runs of change-password. */
  void giveProxiesNewPassword(GroupFacts facts) throws IOException, InterruptedException {
    boolean atSupervisors =
        facts.passwords(supervisors().get(0).name, shape.proxyUser()).contains(TestPassword.NEW);
    for (CheckedProcess proxy : proxies()) {
      Files.writeString(
          proxy.directory.resolve(GroupConfigs.MAIN_FILE), configs.proxy(true, atSupervisors));
      long reloads = proxy.countInLog(RELOADED);
      CheckedCommand.run(proxy.directory, "sh", "-c", "kill -HUP " + proxy.pid());
      new GroupReadiness(this)
          .await(
              List.of(proxy),
              () ->
                  GroupReadiness.require(
                      proxy.countInLog(RELOADED) > reloads, "the proxy does not reload"));
    }
  }

  Map<String, String> addresses() {
    return all().stream().collect(Collectors.toMap(one -> one.name, CheckedProcess::address));
  }

  /** Starts the supervisors after the nodes, so that the order of the starts causes no failover. */
  void start(String master) throws IOException, InterruptedException {
    GroupReadiness readiness = new GroupReadiness(this);
    get(master).start();
    readiness.awaitListening(get(master));
    for (CheckedProcess node : nodes()) {
      if (!node.name.equals(master)) {
        node.start();
      }
    }
    if (shape.surroundings().isLossless()) {
      for (CheckedProcess node : nodes()) {
        readiness.awaitListening(node);
      }
    } else {
      readiness.awaitReplication(get(master));
    }
    for (CheckedProcess supervisor : supervisors()) {
      supervisor.start();
    }
    for (CheckedProcess proxy : proxies()) {
      proxy.start();
    }
  }

  /** Stops the proxy and the supervisors first, and the master last. */
  void stop(GroupFacts facts, boolean kills) throws IOException, InterruptedException {
    List<CheckedProcess> order = new ArrayList<>(proxies());
    order.addAll(supervisors());
    nodes().stream().filter(node -> !node.name.equals(facts.master())).forEach(order::add);
    order.add(get(facts.master()));
    for (CheckedProcess process : order) {
      if (kills) {
        process.kill();
      } else {
        process.stop();
      }
    }
    for (CheckedProcess node : nodes()) {
      discardLeftoverSnapshot(node, facts);
    }
  }

  /** A full sync leaves a snapshot even on a node without persistence. */
  void discardLeftoverSnapshot(CheckedProcess node, GroupFacts facts) throws IOException {
    if (!facts.isPersistent(node.name)) {
      Files.deleteIfExists(node.directory.resolve("dump.rdb"));
    }
  }

  /** Acts as a save point on the nodes that rely on snapshots. */
  void saveSnapshots(GroupFacts facts) throws IOException {
    for (CheckedProcess node : nodes()) {
      if (facts.isPersistent(node.name) && !facts.hasAppendOnlyFile(node.name)) {
        node.call("SAVE");
      }
    }
  }

  void rewriteAppendOnlyFile(CheckedProcess node) throws IOException, InterruptedException {
    node.call("BGREWRITEAOF");
    GroupReadiness.Requirement hasEnded =
        () -> {
          Map<String, String> info = RespClient.info(node.call("INFO", "persistence"));
          GroupReadiness.require(
              "0".equals(info.get("aof_rewrite_scheduled"))
                  && "0".equals(info.get("aof_rewrite_in_progress")),
              "the rewrite on " + node.name + " does not end");
        };
    new GroupReadiness(this).await(List.of(node), hasEnded);
  }

  /** Follows a warning about includes: what a rewrite has copied leaves the included file. */
  void emptyRewrittenIncludes() throws IOException {
    for (CheckedProcess node : nodes()) {
      String original = configs.node(node.name, node.directory).get(GroupConfigs.MAIN_FILE);
      if (!Files.readString(node.directory.resolve(GroupConfigs.MAIN_FILE)).equals(original)) {
        Files.writeString(node.directory.resolve(GroupConfigs.INCLUDED_FILE), "");
      }
    }
  }

  /** Follows the warning about save points: their lines move to the top of the main file. */
  void moveSaveLinesUp(CheckedProcess node) throws IOException {
    Path main = node.directory.resolve(GroupConfigs.MAIN_FILE);
    List<String> lines = new ArrayList<>(Files.readAllLines(main));
    lines.sort(Comparator.comparing(line -> !line.startsWith("save ")));
    Files.write(main, lines);
  }

  @Override
  public void close() {
    processes.values().forEach(CheckedProcess::kill);
  }
}
