package io.sentinelha.it.checker;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.Query;
import io.sentinelha.resp.RespValue;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A rolling upgrade of three redis-server nodes to a newer server. Keys are written before each
 * step and reach every replica that can load them, so the master must never lack one. A violation
 * or a stuck group is an {@link IllegalStateException}.
 */
final class ServerUpgrade implements AutoCloseable {

  enum Order {
    /** As in the manual: both replicas, a switchover, the old master. */
    REPLICAS_FIRST(4),
    /** Wrong: the master in place, which empties the replicas; then the replicas. */
    MASTER_FIRST(3),
    /** Wrong: one replica, a forced switchover to it, then the other nodes. */
    EARLY_SWITCHOVER(4);

    final int steps;

    Order(int steps) {
      this.steps = steps;
    }
  }

  private static final int KEYS_PER_STEP = 200;
  private static final int DOWN_AFTER_MILLIS = 1_000;
  private static final int FAILOVER_TIMEOUT_MILLIS = 5_000;

  /** How long a crashed master stays down unless it is replaced; enough for several elections. */
  private static final long OUTAGE_NANOS = 5_000_000_000L;

  final ProcessGroup group;
  private final Path launcher;
  private final Path newer;
  private final Path folder;
  private final Set<ServerProcess> upgraded = new HashSet<>();
  private int written;

  private ServerUpgrade(ProcessGroup group, Path launcher, Path newer, Path folder) {
    this.group = group;
    this.launcher = launcher;
    this.newer = newer;
    this.folder = folder;
  }

  /** Each node starts through a symbolic link, which an upgrade points at the newer server. */
  static ServerUpgrade start(Path launcher, Path newer, Path folder) throws IOException {
    List<List<String>> servers = new ArrayList<>();
    for (int i = 0; i < ProcessGroup.NODES; i++) {
      Path link = Files.createSymbolicLink(program(folder, i), redisServer());
      servers.add(List.of(link.toString(), "{conf}", "--appendonly", "yes"));
    }
    Path sentinel = launcher.toAbsolutePath();
    ProcessGroup.Setup setup =
        new ProcessGroup.Setup(
            ProcessGroup.alike(List.of(sentinel.toString(), "{conf}")),
            servers,
            DOWN_AFTER_MILLIS,
            FAILOVER_TIMEOUT_MILLIS,
            List.of());
    return new ServerUpgrade(
        ProcessGroup.start(setup, folder), sentinel, newer.toAbsolutePath(), folder);
  }

  static Path redisServer() throws IOException {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory, "redis-server").toAbsolutePath())
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new IOException("no redis-server on the PATH"));
  }

  private static Path program(Path folder, int index) {
    return folder.toAbsolutePath().resolve("program" + index);
  }

  /** Runs all steps with one crash, and returns a summary. A failover can make a step needless. */
  String run(Order order, int crashAfter) throws IOException, InterruptedException {
    for (int step = 0; step < crashAfter; step++) {
      step(order);
    }
    String crash = crashMaster();
    while (!isComplete()) {
      step(order);
    }
    return crash + "; every node ends with " + written + " keys";
  }

  boolean isComplete() {
    return upgraded.size() == ProcessGroup.NODES;
  }

  /** Writes keys, takes the next step, and checks the data. */
  void step(Order order) throws IOException, InterruptedException {
    write();
    ServerProcess master = group.master();
    Optional<ServerProcess> oldReplica =
        replicas(master).filter(r -> !upgraded.contains(r)).findFirst();
    boolean isMasterOld = !upgraded.contains(master);
    if (isMasterOld && order == Order.MASTER_FIRST) {
      // Without the pause, a failover during the restart would turn this into another order.
      order("PAUSE");
      upgrade(master);
      awaitSync();
      order("RESUME");
    } else if (isMasterOld && order == Order.EARLY_SWITCHOVER && !upgraded.isEmpty()) {
      int port = replicas(master).filter(upgraded::contains).findFirst().orElseThrow().port;
      switchover(master, "--force", "--to", master.host() + ":" + port);
    } else if (oldReplica.isPresent()) {
      upgrade(oldReplica.get());
    } else {
      switchover(master, "--upgrade");
    }
    awaitSync();
  }

  private void upgrade(ServerProcess node) throws IOException, InterruptedException {
    // Redis refuses to shut down while it writes the append-only file that follows a full sync.
    until(
        node.name() + " has written its append-only file",
        () -> {
          Map<String, String> info = Query.info(node.port);
          return "0".equals(info.get("aof_rewrite_in_progress"))
              && "0".equals(info.get("aof_rewrite_scheduled"));
        });
    node.terminate(WAIT_MILLIS / 1_000);
    Path link = program(folder, group.servers().indexOf(node));
    Files.delete(link);
    Files.createSymbolicLink(link, newer);
    upgraded.add(node);
    node.restart();
    Await.ready(node.port);
  }

  private void switchover(ServerProcess master, String... options) throws IOException {
    group.awaitHealthy(master);
    String port = Integer.toString(group.supervisors().get(0).port);
    CheckedCommand.run(
        folder,
        Stream.concat(
                Stream.of(launcher.toString(), "switchover", NAME, "--yes", "-p", port),
                Stream.of(options))
            .toArray(String[]::new));
    group.awaitFailover(master);
  }

  private void order(String command) throws IOException {
    if (Query.call(group.supervisors().get(0).port, "SENTINEL", command, NAME)
        instanceof RespValue.ErrorReply error) {
      throw new IllegalStateException("SENTINEL " + command + ": " + error.message());
    }
  }

  private String crashMaster() throws IOException, InterruptedException {
    write();
    ServerProcess master = group.killMaster();
    List<Long> survivors = new ArrayList<>();
    for (ServerProcess replica : replicas(master).toList()) {
      survivors.add(keys(replica));
    }
    long begin = System.nanoTime();
    until(
        "the outage ends",
        () -> !group.master().equals(master) || System.nanoTime() - begin > OUTAGE_NANOS);
    ServerProcess successor = group.master();
    master.restart();
    Await.ready(master.port);
    awaitSync();
    return "the replicas had "
        + survivors
        + " of "
        + written
        + " keys, "
        + (successor.equals(master)
            ? "no failover"
            : "failover to " + (upgraded.contains(successor) ? "a newer" : "an older") + " node");
  }

  private void write() throws IOException {
    Stream<String> pairs =
        IntStream.range(written, written + KEYS_PER_STEP)
            .boxed()
            .flatMap(i -> Stream.of("key" + i, "value" + i));
    String[] command = Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new);
    until("the master takes a write", () -> Query.text(group.master().port, command).equals("OK"));
    written += KEYS_PER_STEP;
    awaitSync();
  }

  /** Waits until each replica has every key, or has lost its data to a dump that it cannot load. */
  private void awaitSync() {
    until(
        "every replica is in sync or cannot sync",
        () -> {
          ServerProcess master = group.master();
          long keys = keys(master);
          if (keys < written && "master".equals(Query.info(master.port).get("role"))) {
            throw new IllegalStateException(
                "the master " + master.name() + " has " + keys + " of " + written + " keys");
          }
          for (ServerProcess replica : replicas(master).toList()) {
            Map<String, String> info = Query.info(replica.port);
            boolean mayBeEmptied = upgraded.contains(master) && !upgraded.contains(replica);
            boolean isSettled =
                "up".equals(info.get("master_link_status"))
                    ? keys(replica) == written
                    : mayBeEmptied && keys(replica) == 0;
            if (!isSettled || !Integer.toString(master.port).equals(info.get("master_port"))) {
              throw new IOException(replica.name() + " has " + keys(replica) + " keys: " + info);
            }
          }
          return true;
        });
  }

  private Stream<ServerProcess> replicas(ServerProcess master) {
    return group.servers().stream().filter(node -> !node.equals(master));
  }

  /** From INFO, which a node also answers while it tries to load a dump. */
  private long keys(ServerProcess node) throws IOException {
    String db = Query.info(node.port).getOrDefault("db0", "keys=0");
    return Long.parseLong(db.replaceFirst("keys=(\\d+).*", "$1"));
  }

  @Override
  public void close() {
    group.close();
  }
}
