package io.sentinelha.bench.server;

import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/** Runs full syncs of fresh replicas from one filled master, and measures each. */
final class FullSyncRounds implements AutoCloseable {

  /** The data set, the writes per second, and the seconds measured without a sync. */
  record Load(int keys, int valueBytes, int rate, int seconds) {}

  /** Both kinds of server log this when a snapshot for replicas begins. */
  private static final String SNAPSHOT = "Starting BGSAVE for SYNC with target";

  /** Lets new connections and the previous round's leftover work settle. */
  private static final int SETTLE_MILLIS = 3_000;

  private static final long POLL_NANOS = 5_000_000;
  private static final long TIMEOUT_NANOS = 300_000_000_000L;

  private final ServerKind kind;
  private final Load load;
  private final Path directory;
  private final PrintStream out;
  private final ServerProcess master;
  private final ControlConnection control;
  private int started;

  /** Starts a master and fills it. */
  FullSyncRounds(ServerKind kind, Load load, Path directory, PrintStream out) throws IOException {
    this.kind = kind;
    this.load = load;
    this.directory = directory;
    this.out = out;
    master = kind.start(directory, "master");
    try {
      PipelinedWriter.fill(master.port, load.keys, load.valueBytes);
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
        SteadyWriter writer =
            new SteadyWriter(master.port, load.keys, load.rate, load.valueBytes)) {
      Thread.sleep(SETTLE_MILLIS);
      if (started == 1) {
        out.println(kind.name() + ": " + writer.note());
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
      print(round, check(replica));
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

  private void print(OperationImpact round, String found) {
    out.printf(
        Locale.ROOT,
        "%-5s full sync %.2f s, p99.9 without %.2f ms (max %.2f ms), during %.2f ms (max %.2f ms"
            + " after %.2f s), %d writes, memory %d MB + %.1f %%, the replica has %s%s%n",
        kind.name(),
        round.seconds(),
        round.quiet999(),
        round.quietMax(),
        round.busy999(),
        round.busyMax(),
        (double) round.slowestWrite() / load.rate,
        round.writes(),
        round.kibBefore() >> 10,
        100 * round.growth(),
        found,
        round.stealNote("sync"));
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
      out.printf(
          Locale.ROOT,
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
  public void close() {
    control.close();
    master.close();
  }
}
