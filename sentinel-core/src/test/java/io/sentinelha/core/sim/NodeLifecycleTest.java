package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.lifecycle.NodeAnswer;
import io.sentinelha.core.lifecycle.NodeAnswer.Kind;
import io.sentinelha.core.lifecycle.NodeFiles;
import io.sentinelha.core.lifecycle.NodeLifecycle;
import io.sentinelha.core.lifecycle.NodeStart;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import io.sentinelha.core.whatif.Confirmations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that ask the supervisors before they start, as under the Helm chart and systemd. */
final class NodeLifecycleTest extends StockScenario {

  private static final long POLL_MILLIS = 200;

  private record Vote(Kind kind, Endpoint master) {}

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 10);
  }

  private static NodeLifecycle lifecycle(SimulatedSupervisor supervisor, SimulatedDataServer node) {
    return new NodeLifecycle(
        new Confirmations(
            supervisor.master(MASTER), Confirmations.Evidence.NONE, supervisor.localNow()),
        new NodeAddress(node.address));
  }

  private Optional<Vote> majority(SimulatedDataServer node, NodeFiles files, long waited) {
    Map<Vote, Long> votes =
        world.supervisors().stream()
            .filter(SimulatedSupervisor::isRunning)
            .map(s ->
                new Vote(
                    new NodeStart(
                            lifecycle(s, node).group(),
                            new NodeAddress(node.address),
                            files,
                            Optional.empty(),
                            waited)
                        .answer()
                        .kind(),
                    s.master(MASTER).address()))
            .collect(groupingBy(vote -> vote, counting()));
    return votes.keySet().stream().filter(vote -> votes.getOrDefault(vote, 0L) >= 2).findAny();
  }

  /** Does what the start scripts do; false if the node still waits after this time. */
  private boolean startWithin(long millis, SimulatedDataServer node, StartupData files) {
    return startWithin(
        millis,
        node,
        files,
        files == StartupData.EMPTY ? NodeFiles.NONE : NodeFiles.WITHOUT_POSITION);
  }

  private boolean startWithin(
      long millis, SimulatedDataServer node, StartupData files, NodeFiles reported) {
    for (long waited = 0; waited <= millis; waited += POLL_MILLIS) {
      Vote vote = majority(node, reported, waited).orElse(new Vote(Kind.TRY_AGAIN, node.address));
      if (vote.kind == Kind.MASTER || vote.kind == Kind.REPLICA) {
        node.restart(files);
        node.replicaOf(Optional.of(vote.master).filter(any -> vote.kind == Kind.REPLICA));
        return true;
      }
      if (vote.kind == Kind.UNASSIGNED) {
        node.replicaOf(Optional.of(NodeSnapshot.NO_MASTER));
        node.restart(files);
        return true;
      }
      if (vote.kind == Kind.FAILOVER) {
        force();
      }
      world.run(POLL_MILLIS);
    }
    return false;
  }

  private void assertAllHave(long writes) {
    world.run(15_000);
    assertThat(world.servers()).filteredOn(SimulatedDataServer::isMaster).hasSize(1);
    assertThat(world.servers()).allMatch(server -> server.data().writes() >= writes);
  }

  private List<SimulatedDataServer> replicas() {
    return List.of(world.data(2), world.data(3));
  }

  /** Without the question, some of these seeds lose everything: see QuickMasterRestartTest. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aMasterThatRestartsAtOnceWithoutDataComesBackAsAReplica(long seed) {
    world = SimulationRun.of(seed, 3, 2, PrimarySettings.defaults(2).withDownAfterMillis(5_000));
    world.configureReplication(6_000, 1, 1_000);
    world.addClient(MASTER, true, 100);
    world.run(25_000 + seed * 100);
    long written = world.data(2).data().writes();

    world.data(1).kill();
    if (seed % 2 == 0) {
      world.supervisors().forEach(SimulatedSupervisor::kill);
      world.supervisors().forEach(SimulatedSupervisor::restart);
    }

    assertThat(
            startWithin(15_000, world.data(1), seed % 4 < 2 ? StartupData.EMPTY : StartupData.OLD))
        .isTrue();
    assertThat(world.data(1).isMaster()).isFalse();
    assertAllHave(written);
  }

  @ParameterizedTest
  @EnumSource(names = {"DATA", "EMPTY"})
  void afterAllServersStoppedOnlyAMasterWithItsFilesResumes(StartupData files) {
    SimulatedDataServer master = start(2, SETTINGS);
    long written = world.data(2).data().writes();
    world.servers().forEach(SimulatedDataServer::kill);
    world.run(3_000);
    replicas().forEach(replica -> assertThat(startWithin(0, replica, StartupData.DATA)).isTrue());

    assertThat(startWithin(DELAY_MILLIS / 2, master, files)).isTrue();

    assertThat(master.isMaster()).isEqualTo(files == StartupData.DATA);
    assertAllHave(written);
  }

  /** Stops every process, and starts the supervisors again. */
  private void powerCycle() {
    // A simulated replica repeats an unanswered connection attempt only after this timeout.
    world.configureReplication(3_000, 300, 1_000);
    world.servers().forEach(SimulatedDataServer::kill);
    world.supervisors().forEach(SimulatedSupervisor::kill);
    world.run(3_000);
    world.supervisors().forEach(SimulatedSupervisor::restart);
    world.run(3_000);
  }

  private static NodeFiles snapshot(NodeFiles.Kind kind, SimulatedDataServer node) {
    return new NodeFiles(kind, node.data().stream(), node.data().offset());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMasterWithAnOldSnapshotLetsAReplicaWithALaterOneTakeOver(boolean hasSameId) {
    SimulatedDataServer master = start(2, SETTINGS);
    long written = world.data(2).data().writes();
    powerCycle();
    replicas().forEach(replica -> replica.restart(StartupData.DATA));
    // With another ID, the snapshot dates from before the node was promoted.
    NodeFiles old =
        new NodeFiles(NodeFiles.Kind.SNAPSHOT, hasSameId ? master.data().stream() : "earlier", 5);

    assertThat(startWithin(DELAY_MILLIS / 4, master, StartupData.OLD, old)).isTrue();

    assertThat(master.isMaster()).isFalse();
    assertAllHave(written);
  }

  @Test
  void aMasterThatCrashedAwaitsTheReplicaThatMayHaveSavedLast() {
    SimulatedDataServer master = start(2, SETTINGS);
    long written = world.data(3).data().writes();
    powerCycle();
    world.data(2).restart(StartupData.OLD);
    NodeFiles old = snapshot(NodeFiles.Kind.SNAPSHOT, world.data(2));
    assertThat(startWithin(5_000, master, StartupData.OLD, old)).isFalse();

    world.data(3).restart(StartupData.DATA);

    assertThat(startWithin(5_000, master, StartupData.OLD, old)).isTrue();
    assertThat(world.data(3).isMaster()).isTrue();
    assertAllHave(written);
  }

  /** It must resume before the supervisors promote the replica, which has less. */
  @ParameterizedTest
  @CsvSource({"FINAL_SNAPSHOT, 1500", "SNAPSHOT, 12000"})
  void aMasterWithTheMostDataResumesAlthoughAMachineStaysOff(NodeFiles.Kind kind, long millis) {
    SimulatedDataServer master = start(2, SETTINGS);
    long written = master.data().writes();
    powerCycle();
    world.data(2).restart(StartupData.OLD);

    assertThat(startWithin(millis, master, StartupData.DATA, snapshot(kind, master))).isTrue();

    assertThat(master.isMaster()).isTrue();
    world.data(3).restart(StartupData.OLD);
    assertAllHave(written);
  }

  @Test
  void statusWarnsThatReplicasWithAppendOnlyFilesCannotBeComparedWithoutARecord() {
    start(2, SETTINGS);
    powerCycle();
    List<Endpoint> known = replicas().stream().map(replica -> replica.address).toList();
    world.supervisors().forEach(SimulatedSupervisor::kill);
    world.supervisors().forEach(supervisor -> supervisor.restartOnNewDisk(known));
    for (SimulatedDataServer replica : replicas()) {
      replica.isAppendOnly = true;
      replica.restart(StartupData.DATA);
    }

    world.run(8_000);
    assertThat(status()).contains("nothing shows which has the last writes", "--keep");
  }

  @Test
  void aSnapshotFromBeforeACrashYieldsToAppendOnlyFiles() {
    SimulatedDataServer master = start(2, SETTINGS);
    long written = world.data(2).data().writes();
    powerCycle();
    for (SimulatedDataServer replica : replicas()) {
      replica.isAppendOnly = true;
      replica.restart(StartupData.DATA);
    }
    NodeFiles old = new NodeFiles(NodeFiles.Kind.SNAPSHOT, master.data().stream(), 5);

    assertThat(startWithin(2 * DELAY_MILLIS, master, StartupData.OLD, old)).isTrue();

    assertThat(master.isMaster()).isFalse();
    assertAllHave(written);
  }

  @ParameterizedTest
  @EnumSource(names = {"DATA", "EMPTY"})
  void aLateServerWithFilesDoesNotCopyAStaleReplicaThatTookOver(StartupData files) {
    SimulatedDataServer master = start(2, SETTINGS);
    SimulatedDataServer stale = world.data(3);
    world.servers().forEach(server -> server.isAppendOnly = true);
    stale.kill();
    world.run(30_000);
    long written = master.data().writes();
    powerCycle();
    stale.restart(StartupData.DATA);
    awaitMaster(stale, 2 * DELAY_MILLIS);
    world.run(3_000);

    assertThat(startWithin(3_000, master, files)).isTrue();
    world.run(30_000);

    if (files == StartupData.EMPTY) {
      assertThat(master.isLinked()).isTrue();
    } else {
      assertThat(master.follows()).contains(NodeSnapshot.NO_MASTER);
      assertThat(master.data().writes()).isEqualTo(written);
      assertThat(status()).contains("left-alone");
    }
  }

  /** The replica was off while the group went back to an older snapshot, and took new writes. */
  @Test
  void aFinalSnapshotWinsAgainstALongerHistoryThatTheGroupHasLeft() {
    SimulatedDataServer master = start(2, SETTINGS);
    powerCycle();
    replicas().forEach(replica -> replica.restart(StartupData.DATA));
    NodeFiles later = new NodeFiles(NodeFiles.Kind.FINAL_SNAPSHOT, "later", 5);

    assertThat(startWithin(3_000, master, StartupData.OLD, later)).isTrue();

    assertThat(master.isMaster()).isTrue();
  }

  @Test
  void anEmptyMasterWaitsForReplicasThatAreDownAndResumesOnceTheyAreEmptyToo() {
    SimulatedDataServer master = start(2, SETTINGS);
    world.servers().forEach(SimulatedDataServer::kill);
    assertThat(startWithin(120_000, master, StartupData.EMPTY)).isFalse();

    replicas().forEach(replica -> replica.restart(StartupData.EMPTY));

    assertThat(startWithin(3_000, master, StartupData.EMPTY)).isTrue();
    assertThat(master.isMaster()).isTrue();
  }

  private void pauseFor(long millis) {
    world.supervisor(1).ask(id -> new Event.PauseFailovers(id, MASTER, millis, 1, 0, ""), r -> {});
    world.run(3_000);
  }

  @ParameterizedTest
  @EnumSource(NodeFiles.Kind.class)
  void duringAPauseAMasterWithAllItsDataResumesAtOnce(NodeFiles.Kind kind) {
    SimulatedDataServer master = start(2, SETTINGS);
    pauseFor(600_000);
    master.kill();

    boolean hasFiles = kind != NodeFiles.Kind.NONE;
    assertThat(startWithin(hasFiles ? 0 : 60_000, master, StartupData.DATA, snapshot(kind, master)))
        .isEqualTo(hasFiles);
    assertThat(master.isMaster()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"same", "earlier", "none"})
  void duringAPauseAMasterWithAnOldSnapshotStartsWithoutARole(String id) {
    SimulatedDataServer master = start(2, SETTINGS);
    pauseFor(600_000);
    long written = world.data(2).data().writes();
    master.kill();
    NodeFiles old =
        switch (id) {
          case "same" -> new NodeFiles(NodeFiles.Kind.SNAPSHOT, master.data().stream(), 5);
          case "none" -> NodeFiles.SNAPSHOT_WITHOUT_ID;
          default -> new NodeFiles(NodeFiles.Kind.SNAPSHOT, id, 5);
        };

    assertThat(startWithin(0, master, StartupData.OLD, old)).isTrue();
    world.run(90_000);
    assertThat(master.follows()).contains(NodeSnapshot.NO_MASTER);
    assertThat(status()).contains("has no role", "sentinel resume", "--keep");

    pauseFor(0);
    assertAllHave(written);
    assertThat(master.isLinked()).isTrue();
  }

  @Test
  void aMasterWithFilesResumesIfNoFailoverComes() {
    SimulatedDataServer master = start(2, SETTINGS.withQuorum(3));
    world.supervisor(3).kill();
    master.kill();

    assertThat(startWithin(30_000, master, StartupData.DATA)).isTrue();
    assertThat(master.isMaster()).isTrue();
  }

  @Test
  void aSupervisorThatHasLostItsStateIsOutdated() {
    SimulatedDataServer first = start(2, SETTINGS);
    NodeLifecycle node = lifecycle(world.supervisor(1), first);
    NodeAddress second = new NodeAddress(world.data(2).address);

    assertThat(node.outdated(3, second).map(NodeAnswer::kind)).contains(Kind.OUTDATED);
    assertThat(node.outdated(0, second)).isEmpty();
    assertThat(node.outdated(3, new NodeAddress(first.address))).isEmpty();
  }
}
