package io.sentinelha.it.metrics;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.metrics.OperatorConsole.NODE_PASSWORD;
import static io.sentinelha.it.metrics.OperatorConsole.SUPERVISOR_PASSWORD;
import static io.sentinelha.it.metrics.OperatorConsole.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A group of real processes, with passwords, that undoes each fault so that it can be reused. */
final class BreakableGroup implements AutoCloseable {

  /** The supervisors' ACL user on the data nodes. */
  static final String USER = "supervisor";

  /** So long that a busy machine causes no failover and no tilt. */
  private static final int PATIENT_MILLIS = 300_000;

  final ProcessGroup processes;
  final OperatorConsole console;
  private final Path directory;
  private final Deque<AutoCloseable> undo = new ArrayDeque<>();

  BreakableGroup(Path directory) throws IOException {
    this.directory = directory;
    String rules = " on >" + NODE_PASSWORD + " ~* &* +@all";
    Path users =
        Files.write(
            directory.resolve("users.acl"),
            List.of("user default" + rules, "user " + USER + rules));
    List<Integer> ports = Ports.free(ProcessGroup.NODES);
    processes =
        Product.group(PATIENT_MILLIS)
            .metricsPorts(ports)
            .servers(DataServers.REDIS.commands("--aclfile", users.toString()))
            .secrets(new GroupSettings.Secrets(SUPERVISOR_PASSWORD, NODE_PASSWORD))
            .lines("sentinel auth-user " + NAME + " " + USER)
            .lines("sentinel auth-pass " + NAME + " " + NODE_PASSWORD)
            .start(directory);
    console = new OperatorConsole(supervisor(0).port, ports, directory);
    processes.supervisors().forEach(this::tune);
  }

  /** The master at the time when the group was last healthy. */
  ServerProcess master() {
    return processes.primary();
  }

  List<ServerProcess> replicas() {
    return processes.servers().stream().filter(server -> server.port != master().port).toList();
  }

  ServerProcess replica(int index) {
    return replicas().get(index);
  }

  ServerProcess supervisor(int index) {
    return processes.supervisors().get(index);
  }

  Path home(ServerProcess process) {
    return directory.resolve(process.name());
  }

  /** Whether a new client can write to the master that the first supervisor names. */
  boolean acceptsWrites() throws IOException {
    ServerProcess master = processes.masterAt(supervisor(0));
    try (RespClient client = processes.connect(master)) {
      return RespClient.text(client.call("SET", "key", "value")).equals("OK");
    } catch (IOException e) {
      return false;
    }
  }

  /** Sends a command whose arguments are separated by spaces, and requires success. */
  RespValue send(ServerProcess process, String command) throws IOException {
    RespValue reply = attempt(process, command);
    assertThat(reply).as(command).isNotInstanceOf(RespValue.ErrorReply.class);
    return reply;
  }

  RespValue attempt(ServerProcess process, String command) throws IOException {
    try (RespClient client = open(process)) {
      client.send(command.split(" ", -1));
      return client.receive(HttpGroup.WAIT_MILLIS);
    }
  }

  /** Waits longer for the login than the group's own connections do. */
  private RespClient open(ServerProcess process) throws IOException {
    String password = processes.servers().contains(process) ? NODE_PASSWORD : SUPERVISOR_PASSWORD;
    return RespClient.open(process.port, HttpGroup.WAIT_MILLIS, Optional.of(password));
  }

  /** Registers a step for {@link #repair}, which runs the latest first. */
  void onRepair(AutoCloseable step) {
    undo.push(step);
  }

  /** Opens a connection that lasts until the repair. */
  RespClient connect(ServerProcess process) throws IOException {
    RespClient client = open(process);
    onRepair(client);
    return client;
  }

  void configure(ServerProcess node, String directive, Object value) throws IOException {
    String before = RespClient.toMap(send(node, "CONFIG GET " + directive)).get(directive);
    send(node, "CONFIG SET " + directive + " " + value);
    onRepair(() -> {
      send(node, "CONFIG SET " + directive + " " + before);
      send(node, "CONFIG REWRITE"); // A failover may have saved the fault.
    });
  }

  /** Changes a setting of the master on all supervisors. */
  void set(String setting, Object value, Object afterRepair) throws IOException {
    String command = "SENTINEL SET " + NAME + " " + setting + " ";
    for (ServerProcess supervisor : processes.supervisors()) {
      send(supervisor, command + value);
      onRepair(() -> send(supervisor, command + afterRepair));
    }
  }

  void detectQuickly() throws IOException {
    set("down-after-milliseconds", 5_000, PATIENT_MILLIS);
  }

  void pauseFailovers() throws IOException {
    send(supervisor(0), "SENTINEL PAUSE " + NAME + " 3600");
    onRepair(() -> send(supervisor(0), "SENTINEL RESUME " + NAME));
    console.awaitCause(OperatorConsole.WARNING, "paused", "");
  }

  /** Applies ACL rules to the supervisors' user on a node, and makes them log in again. */
  void restrict(ServerProcess node, String rules) throws IOException {
    send(node, "ACL SETUSER " + USER + " " + rules);
    send(node, "CLIENT KILL USER " + USER);
    onRepair(() -> send(node, "ACL SETUSER " + USER + " on &* +@all"));
  }

  void kill(ServerProcess... victims) throws IOException, InterruptedException {
    detectQuickly();
    for (ServerProcess victim : victims) {
      onRepair(() -> awaitStart(victim));
    }
    for (ServerProcess victim : victims) {
      victim.kill();
      onRepair(victim::restart);
    }
  }

  private void awaitStart(ServerProcess process) {
    eventually(() -> send(process, "PING"));
    if (processes.supervisors().contains(process)) {
      tune(process);
    }
  }

  /** Shortens the periods that a repair has to wait for, and ends a tilt. */
  void tune(ServerProcess supervisor) {
    String periods = "publish-period 500 ping-period 500 info-period 2000 tilt-period 1";
    eventually(
        () -> send(supervisor, "SENTINEL DEBUG " + periods + " tilt-trigger " + PATIENT_MILLIS));
  }

  /** Undoes all faults, and waits until the group is complete and healthy. */
  void repair() throws Exception {
    while (!undo.isEmpty()) {
      undo.pop().close();
    }
    processes.awaitSettled(HttpGroup.WAIT_MILLIS, () -> true);
  }

  @Override
  public void close() {
    processes.close();
  }
}
