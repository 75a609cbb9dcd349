package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.Polling;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/** Waits until the processes work together. If they never do, that is a violation. */
record GroupReadiness(CheckedGroup group) {

  /** On an overloaded machine, a JVM alone can take a minute to start. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Throws an IOException that says what is still missing. */
  @FunctionalInterface
  interface Requirement {
    void check() throws IOException;
  }

  void awaitListening(CheckedProcess node) throws IOException, InterruptedException {
    await(
        List.of(node), () -> require(node.info("loading").equals("0"), node.name + " is loading"));
  }

  void awaitReplication(CheckedProcess master) throws IOException, InterruptedException {
    await(group.nodes(), () -> requireReplication(master));
  }

  /** Waits until the first supervisor names another master than this one. */
  void awaitFailover(CheckedProcess former) throws IOException, InterruptedException {
    await(
        group.supervisors(),
        () -> require(!master(GroupShape.MASTER).equals(former), "there was no failover"));
  }

  /** Returns the master, once it accepts writes, and all other processes have it. */
  CheckedProcess awaitHealthy() throws IOException, InterruptedException {
    await(
        group.all(),
        () -> {
          for (String name : group.shape.masters()) {
            for (CheckedProcess supervisor : group.supervisors()) {
              requireSupervision(supervisor, name);
            }
            master(name).call("DEL", "no such key");
          }
          requireReplication(master(GroupShape.MASTER));
        });
    CheckedProcess master = master(GroupShape.MASTER);
    for (CheckedProcess proxy : group.proxies()) {
      await(group.all(), () -> requireWrite(proxy));
      awaitReplication(master);
    }
    return master;
  }

  /** An open connection outlives the certificate and the password with which it was made. */
  void awaitNewConnections(CheckedProcess master) throws IOException, InterruptedException {
    master.call("CLIENT", "KILL", "TYPE", "replica");
    master.call("CLIENT", "KILL", "TYPE", "normal");
    if (!awaitHealthy().equals(master)) {
      throw new RuleViolation("there was a failover when the master's connections were closed");
    }
  }

  /** The write is replicated, but leaves the data as it was. */
  private static void requireWrite(CheckedProcess proxy) throws IOException {
    try (CheckerConnection connection = proxy.connect()) {
      connection.call(
          "EVAL", "redis.call('SET', KEYS[1], 1); return redis.call('DEL', KEYS[1])", "1", "probe");
    } catch (IOException e) {
      throw new IOException("a write through the proxy fails: " + e.getMessage(), e);
    }
  }

  void await(List<CheckedProcess> running, Requirement requirement)
      throws IOException, InterruptedException {
    AtomicReference<String> missing = new AtomicReference<>("");
    boolean hasEnded =
        Polling.until(
            TIMEOUT,
            () -> {
              try {
                requirement.check();
                return true;
              } catch (IOException e) {
                missing.set(String.valueOf(e.getMessage()));
                return !running.stream().allMatch(CheckedProcess::isAlive);
              }
            });
    for (CheckedProcess process : running) {
      if (!process.isAlive()) {
        throw new RuleViolation(process.name + " has exited: " + process.endOfLog());
      }
    }
    if (!hasEnded) {
      throw new RuleViolation("the group does not work: " + missing.get());
    }
  }

  private CheckedProcess master(String name) throws IOException {
    String port =
        RespClient.toMap(group.supervisors().get(0).call("SENTINEL", "MASTER", name)).get("port");
    return group.nodesOf(name).stream()
        .filter(node -> Integer.toString(node.port).equals(port))
        .findFirst()
        .orElseThrow(() -> new IOException("the master of " + name + " has the port " + port));
  }

  private void requireReplication(CheckedProcess master) throws IOException {
    Map<String, String> info = RespClient.info(master.call("INFO", "replication"));
    long offset = Long.parseLong(info.getOrDefault("master_repl_offset", "0"));
    require("master".equals(info.get("role")), master.name + " is no master");
    List<CheckedProcess> replicas = new ArrayList<>(group.nodesOf(GroupShape.MASTER));
    replicas.remove(master);
    require(
        info.values().stream().filter(line -> line.contains("state=online")).count()
            == replicas.size(),
        "not all replicas are online at " + master.name);
    for (CheckedProcess replica : replicas) {
      Map<String, String> own = RespClient.info(replica.call("INFO", "replication"));
      require(
          Integer.toString(master.port).equals(own.get("master_port"))
              && "up".equals(own.get("master_link_status"))
              && Long.parseLong(own.getOrDefault("slave_repl_offset", "-1")) >= offset,
          replica.name + " does not replicate from " + master.name);
    }
  }

  /** A supervisor learns a run ID only if its login works. */
  private void requireSupervision(CheckedProcess supervisor, String name) throws IOException {
    List<RespValue> known = new ArrayList<>(List.of(supervisor.call("SENTINEL", "MASTER", name)));
    known.addAll(RespClient.elements(supervisor.call("SENTINEL", "REPLICAS", name)));
    Set<String> seen = new TreeSet<>();
    for (RespValue instance : known) {
      Map<String, String> fields = RespClient.toMap(instance);
      seen.add(fields.get("flags") + " " + fields.get("runid"));
    }
    CheckedProcess master = master(name);
    for (CheckedProcess node : group.nodesOf(name)) {
      String expected = (node.equals(master) ? "master " : "slave ") + node.info("run_id");
      require(seen.contains(expected), supervisor.name + " sees " + seen + ", not " + node.name);
    }
    long peers =
        RespClient.elements(supervisor.call("SENTINEL", "SENTINELS", name)).stream()
            .filter(peer -> "sentinel".equals(RespClient.toMap(peer).get("flags")))
            .count();
    require(peers == group.shape.supervisors() - 1, supervisor.name + " lacks a peer");
  }

  static void require(boolean condition, String otherwise) throws IOException {
    if (!condition) {
      throw new IOException(otherwise);
    }
  }
}
