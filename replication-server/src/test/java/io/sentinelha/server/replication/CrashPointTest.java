package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ManagedGroup.DURABLE;
import static io.sentinelha.server.replication.ManagedGroup.OK;
import static io.sentinelha.server.replication.ManagedGroup.assertUnconfirmed;
import static io.sentinelha.server.replication.ManagedGroup.isCaughtUp;
import static io.sentinelha.server.replication.ManagedGroup.position;
import static io.sentinelha.server.replication.ManagedGroup.replicaOf;
import static io.sentinelha.server.replication.ManagedGroup.report;
import static io.sentinelha.server.replication.ManagedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.server.replication.DiskState.Crash;
import io.sentinelha.server.replication.DiskState.Image;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Records the file operations of the member {@code b} during full syncs, rewrites, snapshots, view
 * changes and a restart. Then starts a server from what each kind of crash would leave before each
 * operation, and checks that its rank and witness flag are true of the data that it has loaded.
 */
@NeedsLinux // The server reads the kernel's boot ID.
@SuppressWarnings("NullAway.Init") // Each test starts the servers that it needs.
final class CrashPointTest {

  private static final String ALWAYS = DURABLE + " --appendfsync always";
  private static final String MANIFEST = "appendonlydir/appendonly.aof.manifest";

  /** A confirmed increment of the counter, and the master's ranks around it. */
  private record Write(long value, Rank before, Rank after, boolean isConfirmedByB) {}

  /** The last counter value that b has confirmed, and the last epoch that it has promised. */
  private record Acknowledged(long value, long epoch) {}

  private record CrashPoint(String operation, DiskState disk, Acknowledged acknowledged) {}

  private record Restart(CrashPoint point, Crash crash) {}

  /** What a restarted server has and claims. */
  private record Loaded(long value, long promisedEpoch, Rank rank, boolean witness) {}

  private final List<CrashPoint> points = new CopyOnWriteArrayList<>();
  private final List<Write> writes = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private volatile Acknowledged acknowledged = new Acknowledged(0, 0);
  private volatile String stage = "start";

  @TempDir private Path directory;
  private ManagedGroup group;
  private DiskRecorder disk;
  private ReplicationTestNode a;
  private ReplicationTestNode b;
  private ReplicationTestNode c;

  @BeforeEach
  void createDisk() throws IOException {
    group = new ManagedGroup(directory);
    disk =
        new DiskRecorder(
            Files.createDirectory(directory.resolve("b")), new DiskState(), this::addCrashPoint);
  }

  @AfterEach
  void stopGroup() throws IOException {
    disk.releaseRewrites();
    group.close();
  }

  private void addCrashPoint(String operation, DiskState state) {
    points.add(new CrashPoint(stage + ", before " + operation, state, acknowledged));
  }

  @Slow
  @ParameterizedTest
  @CsvSource({
    "--appendfsync always, false, true, true, false",
    "--appendfsync always, true, true, true, true",
    "--appendfsync everysec, true, true, false, false",
    "--appendonly no, false, false, false, false"
  })
  void rankAndWitnessFlagAreTrueAfterEveryCrash(
      String persistence,
      boolean asReplica,
      boolean survivesKill,
      boolean survivesPowerLoss,
      boolean syncsThroughDisk)
      throws Exception {
    a = group.start();
    c = group.start();
    b = group.start(FreePorts.next(), disk.directory(), DURABLE + " " + persistence);
    join();
    saveAndRewrite();
    leadAndDiverge();
    leadDuringTheRewriteOfAFullSync(syncsThroughDisk);
    restartAsReplica(persistence);
    CrashPoint end = new CrashPoint("at the end", disk.state(), acknowledged);
    points.add(end);
    group.close();

    // The role at the start decides whether the server keeps its replication ID.
    String directives = (asReplica ? replicaOf(a) : DURABLE) + " " + persistence;
    for (Restart restart : distinctRestarts()) {
      check(restart, load(restart, directives));
    }
    assertThat(violations).isEmpty();
    assertThat(load(new Restart(end, Crash.KILL), directives).witness()).isEqualTo(survivesKill);
    assertThat(load(new Restart(end, Crash.POWER_LOSS), directives).witness())
        .isEqualTo(survivesPowerLoss);
  }

  /** A killed server leaves renames unsynced. Its successor must not build on them as they are. */
  @Test
  void aStartSyncsTheManifestThatItLoads() throws Exception {
    b = group.start(FreePorts.next(), disk.directory(), ALWAYS);
    assertThat(b.line("BGREWRITEAOF")).startsWith("+");
    awaitFiles();
    group.stop(b);
    List<CrashPoint> unsynced = points.stream().filter(p -> !isManifestSynced(p.disk())).toList();
    assertThat(unsynced).isNotEmpty();

    for (CrashPoint point : unsynced) {
      DiskRecorder successor = restore(point, Crash.KILL);
      b = group.start(b.port(), successor.directory(), ALWAYS);

      assertThat(isManifestSynced(successor.state())).as(point.operation()).isTrue();
      group.stop(b);
    }
  }

  private static boolean isManifestSynced(DiskState state) {
    return Objects.equals(
        state.after(Crash.KILL).files().get(MANIFEST),
        state.after(Crash.POWER_LOSS).files().get(MANIFEST));
  }

  private void join() throws Exception {
    stage = "first full sync";
    group.lead(promise(a, b, c), a, b, c);
    group.stop(c); // From here on, a confirmed write was acknowledged by b.
    confirm(a);
    awaitFiles();
  }

  private void saveAndRewrite() throws Exception {
    stage = "snapshot";
    assertThat(b.line("BGSAVE")).startsWith("+");
    confirm(a);
    awaitFiles();
    stage = "rewrite";
    disk.holdRewrites();
    assertThat(b.line("BGREWRITEAOF")).startsWith("+");
    confirm(a);
    disk.releaseRewrites();
    awaitFiles();
    confirm(a);
  }

  /** Leaves b with a write that the next term lacks, so that it needs a full sync. */
  private void leadAndDiverge() throws Exception {
    stage = "promotion";
    handOver(a, b);
    confirm(b);
    assertThat(b.line("SAVE")).isEqualTo(OK);
    c = group.start(c.port(), replicaOf(b));
    group.attach(b, a, c);
    stage = "replaced master";
    ViewChange change = group.promise(a, c);
    assertUnconfirmed(b, "SET diverged " + "x".repeat(1_000));
    group.lead(change, a, c);
    assertThat(increment(a, false)).isTrue();
    group.stop(c);
  }

  private void leadDuringTheRewriteOfAFullSync(boolean throughDisk) throws Exception {
    stage = "second full sync";
    disk.holdRewrites();
    if (throughDisk) {
      b.line(DiskFallbackTest.NO_MEMORY);
    }
    group.pointAt(a, b);
    b.caughtUpWith(a);
    assertThat(b.number("rdb_last_load_keys_loaded") > 0).isEqualTo(throughDisk);
    b.line("CONFIG SET maxmemory 0");
    assertThat(b.line("EXISTS diverged")).isEqualTo(":0\r\n");
    incrementIfPossible(a);
    stage = "promotion during the rewrite";
    handOver(a, b);
    incrementIfPossible(b);
    stage = "demotion during the rewrite";
    handOver(b, a);
    disk.releaseRewrites();
    confirm(a);
    awaitFiles();
  }

  private void restartAsReplica(String persistence) throws Exception {
    stage = "restart";
    group.stop(b);
    b = group.start(b.port(), disk.directory(), replicaOf(a) + " " + persistence);
    until(() -> isCaughtUp(b, a));
    confirm(a);
    awaitFiles();
  }

  private void handOver(ReplicationTestNode from, ReplicationTestNode to) throws IOException {
    to.caughtUpWith(from);
    ViewChange change = promise(to, from);
    Position end = position(from);
    if (!position(to).covers(end)) {
      assertThat(group.fetch(to, from, end)).isEqualTo(OK);
      until(() -> position(to).covers(end));
    }
    group.lead(change, to);
    group.pointAt(to, from);
    from.caughtUpWith(to);
  }

  private ViewChange promise(ReplicationTestNode... servers) throws IOException {
    ViewChange change = group.promise(servers);
    acknowledged = new Acknowledged(acknowledged.value(), group.epoch());
    return change;
  }

  private void confirm(ReplicationTestNode master) throws IOException {
    assertThat(increment(master, true)).as("a write is confirmed in stage " + stage).isTrue();
  }

  /** While its files are incomplete, b may withhold its acknowledgement. */
  private void incrementIfPossible(ReplicationTestNode master) throws IOException {
    master.line("CONFIG SET sync-replicas-timeout 100");
    increment(master, true);
    master.line("CONFIG SET sync-replicas-timeout 10000");
  }

  private boolean increment(ReplicationTestNode master, boolean needsB) throws IOException {
    Rank before = report(master).rank();
    String reply = master.line("INCR counter");
    if (!reply.startsWith(":")) {
      return false;
    }
    long value = Long.parseLong(reply.substring(1).strip());
    if (needsB) {
      acknowledged = new Acknowledged(value, acknowledged.epoch());
    }
    writes.add(new Write(value, before, report(master).rank(), needsB));
    return true;
  }

  private void awaitFiles() {
    for (String job :
        List.of("rdb_bgsave_in_progress", "aof_rewrite_scheduled", "aof_rewrite_in_progress")) {
      until(() -> b.number(job) == 0);
    }
  }

  /**
   * A start deletes temporary files unread, so one restart stands for all crashes that leave the
   * same other files. It is the latest, by which b has acknowledged most.
   */
  private List<Restart> distinctRestarts() {
    Map<Image, Restart> restarts = new LinkedHashMap<>();
    for (CrashPoint point : points) {
      for (Crash crash : Crash.values()) {
        restarts.put(point.disk().after(crash).withoutTemporaryFiles(), new Restart(point, crash));
      }
    }
    return List.copyOf(restarts.values());
  }

  /** A kill leaves the kernel's state as it was. A recorder also spares the start real syncs. */
  private DiskRecorder restore(CrashPoint point, Crash crash) throws IOException {
    Path files = Files.createTempDirectory(directory, "crash");
    point.disk().after(crash).writeTo(files);
    DiskState state = crash == Crash.KILL ? point.disk() : new DiskState();
    return new DiskRecorder(files, state, (operation, before) -> {});
  }

  private Loaded load(Restart restart, String directives) throws Exception {
    DiskRecorder files = restore(restart.point(), restart.crash());
    ReplicationTestNode server = group.start(b.port(), files.directory(), directives);
    try {
      List<String> reply = server.line("GET counter").lines().toList();
      long value = reply.get(0).equals("$-1") ? 0 : Long.parseLong(reply.get(1));
      if (server.info("replication_promised").isEmpty()) {
        return new Loaded(value, 0, Rank.NONE, false);
      }
      Report report = report(server);
      return new Loaded(value, report.promised().epoch(), report.rank(), report.witness());
    } finally {
      group.stop(server);
    }
  }

  private void check(Restart restart, Loaded loaded) {
    Acknowledged owed = restart.point().acknowledged();
    String where = restart.crash() + " in " + restart.point().operation() + ": " + loaded;
    if (loaded.promisedEpoch() < owed.epoch()) {
      violations.add(where + " forgot its promise of epoch " + owed.epoch());
    }
    if (loaded.witness() && loaded.value() < owed.value()) {
      violations.add(where + " is a witness without write " + owed.value());
    }
    for (Write write : writes) {
      boolean hasIt = loaded.value() >= write.value();
      if (!hasIt && loaded.rank().compareTo(write.after()) >= 0) {
        violations.add(where + " has a rank that claims write " + write.value());
      }
      boolean hadConfirmedIt = write.isConfirmedByB() && write.value() <= owed.value();
      if (hasIt && hadConfirmedIt && loaded.rank().compareTo(write.before()) <= 0) {
        violations.add(where + " has a rank that denies write " + write.value());
      }
    }
  }
}
