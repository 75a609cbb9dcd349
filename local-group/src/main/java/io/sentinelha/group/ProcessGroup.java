package io.sentinelha.group;

import io.sentinelha.group.GroupSettings.Secrets;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A group of processes on loopback: any mix of this product, redis-server and redis-sentinel. */
public final class ProcessGroup extends LocalGroup<ServerProcess> {

  /** Three data nodes that are redis-server. */
  public static final List<List<String>> REDIS_SERVERS = alike(List.of("redis-server", "{conf}"));

  private static final int CONNECT_MILLIS = 500;

  /**
   * How a group is set up.
   *
   * @param supervisors the command line of each supervisor; {@code {conf}} stands for its
   *     configuration file
   * @param servers the command line of each data node, likewise; the first is the first primary
   * @param downAfterMillis of the primary
   * @param failoverTimeoutMillis of the primary
   * @param moreLines for every supervisor's configuration
   * @param secrets when everybody must log in
   */
  public record Setup(
      List<List<String>> supervisors,
      List<List<String>> servers,
      int downAfterMillis,
      int failoverTimeoutMillis,
      List<String> moreLines,
      Optional<Secrets> secrets) {

    /** Without passwords. */
    public Setup(
        List<List<String>> supervisors,
        List<List<String>> servers,
        int downAfterMillis,
        int failoverTimeoutMillis,
        List<String> moreLines) {
      this(
          supervisors,
          servers,
          downAfterMillis,
          failoverTimeoutMillis,
          moreLines,
          Optional.empty());
    }
  }

  private final Setup setup;
  private final LoopbackFiles files;
  private int primaryPort;

  private ProcessGroup(Setup setup, Path folder) {
    super(
        new GroupSettings(
            setup.downAfterMillis,
            setup.failoverTimeoutMillis,
            setup.moreLines,
            List.of(),
            setup.secrets));
    this.setup = setup;
    this.files = new LoopbackFiles(folder, settings, setup.supervisors.size());
    this.primaryPort = files.firstMasterPort();
  }

  /** The same command line for each of three nodes. */
  public static List<List<String>> alike(List<String> command) {
    return Collections.nCopies(NODES, command);
  }

  /** Returns when the group is healthy. Files and logs go into the folder, and stay there. */
  public static ProcessGroup start(Setup setup, Path folder) throws IOException {
    ProcessGroup group = new ProcessGroup(setup, folder);
    group.open(setup.supervisors.size());
    return group;
  }

  @Override
  ServerProcess startServer(int index) throws IOException {
    return launch(setup.servers.get(index), files.writeServer(index));
  }

  @Override
  ServerProcess startSupervisor(int index) throws IOException {
    return launch(setup.supervisors.get(index), files.writeSupervisor(index));
  }

  private static ServerProcess launch(List<String> command, LoopbackFiles.Place place)
      throws IOException {
    List<String> words =
        command.stream().map(word -> word.replace("{conf}", place.conf().toString())).toList();
    return ServerProcess.start(words, place.home(), place.name(), place.port());
  }

  /** Lets paused processes go on, too. */
  @Override
  public void heal() throws IOException, InterruptedException {
    for (ServerProcess node : nodes()) {
      if (node.isAlive()) {
        node.resume();
      }
    }
    super.heal();
    primaryPort = master().port;
  }

  /** The master as last awaited; unlike {@link #master} it asks nobody. */
  public ServerProcess primary() {
    return server(primaryPort);
  }

  public ServerProcess server(int port) {
    return servers.stream().filter(s -> s.port == port).findFirst().orElseThrow();
  }

  public void primaryIs(int port) {
    primaryPort = port;
  }

  /**
   * Ends a supervisor in order and starts another program on its configuration file and port.
   *
   * @param command as in {@link Setup}
   */
  public void replaceSupervisor(int index, List<String> command)
      throws IOException, InterruptedException {
    supervisors.get(index).terminate(PATIENCE_MILLIS / 1_000);
    supervisors.set(index, launch(command, files.supervisor(index)));
  }

  /** Restarts every supervisor on its configuration file, and waits until the group is healthy. */
  public void restartSupervisors() throws IOException, InterruptedException {
    for (int i = 0; i < supervisors.size(); i++) {
      replaceSupervisor(i, setup.supervisors.get(i));
    }
    awaitHealthy(PATIENCE_MILLIS);
  }

  /**
   * Waits until everybody agrees and all replicas follow the present primary.
   *
   * @throws IllegalStateException if that takes longer, with what the supervisors printed, or
   *     somebody ended, with what that one printed
   */
  public void awaitHealthy(int millis) {
    awaitHealth(millis, () -> true);
  }

  /**
   * As {@link #awaitHealthy}, with whichever primary the supervisors name by then.
   *
   * @param calm must hold at the same time
   * @return the port of the primary, which is the group's from then on
   */
  public int awaitSettled(int millis, Await.Condition calm) {
    awaitHealth(
        millis,
        () -> {
          try (RespClient client = supervisorAt(supervisors.get(0).port)) {
            primaryPort = primaryAt(client).orElse(primaryPort);
          }
          return calm.holds();
        });
    return primaryPort;
  }

  private void awaitHealth(int millis, Await.Condition first) {
    health.await("the group is healthy", millis, () -> first.holds() && health.check(primary()));
  }

  /** A connection to a data node, logged in. */
  public RespClient serverAt(int port) throws IOException {
    return RespClient.open(port, CONNECT_MILLIS, setup.secrets.map(Secrets::server));
  }

  /** A connection to a supervisor, logged in. */
  public RespClient supervisorAt(int port) throws IOException {
    return RespClient.open(port, CONNECT_MILLIS, setup.secrets.map(Secrets::supervisor));
  }

  /** Whether a server of this group follows another and is connected to it. */
  public boolean follows(int port, int primary) throws IOException {
    try (RespClient client = serverAt(port)) {
      return isLinked(client, primary);
    }
  }

  /** Whether a server follows another and is connected to it. */
  public static boolean isLinked(int port, int primary) throws IOException {
    try (RespClient client = new RespClient(port, CONNECT_MILLIS)) {
      return isLinked(client, primary);
    }
  }

  private static boolean isLinked(RespClient client, int primary) throws IOException {
    Map<String, String> info = RespClient.info(client.call("INFO", "replication"));
    return "slave".equals(info.get("role"))
        && Integer.toString(primary).equals(info.get("master_port"))
        && "up".equals(info.get("master_link_status"));
  }

  /**
   * Waits until all supervisors name one and the same other primary, which is the group's from then
   * on.
   *
   * @return its port
   */
  public int awaitSwitch(int millis) {
    int old = primaryPort;
    Set<Integer> named = new HashSet<>();
    Await.until(
        "all supervisors name another primary than " + old,
        millis,
        () -> {
          named.clear();
          for (ServerProcess supervisor : supervisors) {
            try (RespClient client = supervisorAt(supervisor.port)) {
              named.add(primaryAt(client).orElse(old));
            }
          }
          return named.size() == 1 && !named.contains(old);
        });
    primaryPort = named.iterator().next();
    return primaryPort;
  }

  /** Where a supervisor says that the primary is; empty when it does not answer. */
  public static Optional<Integer> primaryAt(RespClient supervisor) throws IOException {
    List<RespValue> reply =
        RespClient.elements(supervisor.call("SENTINEL", "get-master-addr-by-name", NAME));
    return reply.size() == 2
        ? Optional.of(Integer.parseInt(RespClient.text(reply.get(1))))
        : Optional.empty();
  }

  @Override
  public void close() {
    supervisors.forEach(ServerProcess::close);
    servers.forEach(ServerProcess::close);
  }
}
