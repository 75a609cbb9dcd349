package io.sentinelha.bench.server;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Runs full syncs of fresh replicas from one filled master, and measures each. */
final class FullSyncRounds implements AutoCloseable {

  /** Both kinds of server log this when a snapshot for replicas begins. */
  private static final String SNAPSHOT = "Starting BGSAVE for SYNC with target";

  /** Lets new connections and the previous round's leftover work settle. */
  private static final int SETTLE_MILLIS = 3_000;

  private static final long POLL_NANOS = 5_000_000;
  private static final long TIMEOUT_NANOS = 300_000_000_000L;

  private final ServerKind kind;
  private final SteadyLoad load;
  private final int keys;
  private final int valueBytes;
  private final Path directory;

  private final ServerProcess master;
  private final ControlConnection control;
  private int started;

  /** Starts a master and fills it. */
  FullSyncRounds(ServerKind kind, SteadyLoad load, int keys, int valueBytes, Path directory)
      throws IOException {
    this.kind = kind;
    this.load = load;
    this.directory = directory;
    this.keys = keys;
    this.valueBytes = valueBytes;
    master = kind.start(directory, "master");
    try {
      PipelinedWriter.fill(master.port, keys, valueBytes);
      control = new ControlConnection(master.port);
    } catch (IOException | RuntimeException e) {
      master.close();
      throw e;
    }
  }

  /** Measures the full sync of one replica. */
  OperationImpact round() throws IOException, InterruptedException {
    // Start the process first, so that its startup is not measured.
    try (ServerProcess fresh = startReplica();
        ControlConnection replica = new ControlConnection(fresh.port);
        SteadyWriter writer = new SteadyWriter(master.port, keys, load.rate, valueBytes)) {
      Thread.sleep(SETTLE_MILLIS);
      if (started == 1) {
        printf("%s: %s%n", kind, writer.note());
      }
      OperationImpact round =
          OperationImpact.measure(
              master,
              writer,
              load.seconds,
              () -> {
                replica.replicateFrom(master.port);
                return awaitUp(replica);
              });
      writer.pause(true);
      load.print(kind, "full sync", round, "the replica has " + check(replica));
      return round;
    } finally {
      control.awaitReplicas(0);
    }
  }

  private ServerProcess startReplica() throws IOException {
    return kind.start(directory, "replica" + ++started);
  }

  /** Returns the master's peak resident memory during the sync, in KiB. */
  private long awaitUp(ControlConnection replica) throws IOException {
    long peak = 0;
    long end = System.nanoTime() + TIMEOUT_NANOS;
    while (!replica.isUp()) {
      if (System.nanoTime() > end) {
        throw new IOException("the replica of " + kind.name() + " is not linked");
      }
      peak = Math.max(peak, master.residentKib());
      LockSupport.parkNanos(POLL_NANOS);
    }
    return Math.max(peak, master.residentKib());
  }

  /** Compares the digests of master and replica. Writes must be paused. */
  private String check(ControlConnection replica) throws IOException {
    replica.awaitOffset(control.offset());
    String digest = control.call("DEBUG", "DIGEST");
    if (!digest.matches("\\p{XDigit}{40}") || !digest.equals(replica.call("DEBUG", "DIGEST"))) {
      throw new IOException("the replica of " + kind.name() + " has other data than its master");
    }
    return control.call("DBSIZE") + " keys";
  }

  /** Attaches several replicas at once, without write load. */
  void syncMany(int count) throws IOException {
    List<ServerProcess> servers = new ArrayList<>();
    List<ControlConnection> replicas = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        ServerProcess server = startReplica();
        servers.add(server);
        replicas.add(new ControlConnection(server.port));
      }
      // Restore the default delay, which lets several replicas share one snapshot.
      control.call("CONFIG", "SET", "repl-diskless-sync-delay", "5");
      long snapshots = snapshots();
      long syncs = control.fullSyncs();
      long begin = System.nanoTime();
      for (ControlConnection replica : replicas) {
        replica.replicateFrom(master.port);
      }
      replicas.forEach(ControlConnection::awaitUp);
      printf(
          "%-5s %d replicas at once: %d snapshots for %d full syncs, %.2f s with the delay of 5 s%n",
          kind.name(),
          count,
          snapshots() - snapshots,
          control.fullSyncs() - syncs,
          (System.nanoTime() - begin) / 1e9);
    } finally {
      replicas.forEach(ControlConnection::close);
      servers.forEach(ServerProcess::close);
    }
  }

  private long snapshots() throws IOException {
    return master.output().lines().filter(line -> line.contains(SNAPSHOT)).count();
  }

  @Override
  public String toString() {
    return kind.name();
  }

  @Override
  public void close() {
    control.close();
    master.close();
  }
}
