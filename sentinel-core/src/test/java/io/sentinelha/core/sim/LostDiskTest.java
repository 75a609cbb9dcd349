package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.SimulatedDataServer.StartupData;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests lossless groups in which a server loses its disk in addition to another fault. */
final class LostDiskTest {

  private static final int LAST_WRITE = 4711;

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(5_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  private final SimulationRun world = SimulationRun.of(7, 3, 2, SETTINGS);
  private final SimulatedDataServer first = world.data(1);
  private final SimulatedDataServer second = world.data(2);
  private final SimulatedDataServer third = world.data(3);

  @BeforeEach
  void settle() {
    world.servers().forEach(server -> server.setGuard(SETTINGS.enforcedGuard()));
    second.setPriority(1);
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    first.append(1);
    world.run(11_000);
  }

  private boolean leads(SimulatedDataServer server) {
    return server.isMaster()
        && world.supervisors().stream()
            .allMatch(s -> s.addressOf(MASTER).equals(Optional.of(server.address)));
  }

  /** The first master has many unacknowledged writes, and the two replication IDs are unrelated. */
  @Test
  void laterFormerMasterWinsRegardlessOfOffsets() {
    world.servers().forEach(server -> world.network.cut(first, server));
    IntStream.range(100, 200).forEach(first::append);
    first.kill();
    world.servers().forEach(server -> world.network.restore(first, server));
    world.runUntil("the second leads", () -> leads(second) && third.isLinked(), 10_000);
    second.append(LAST_WRITE);
    world.run(1_000);
    second.kill();
    first.restart();
    world.runUntil("the third leads", () -> leads(third), 40_000);
    world.servers().forEach(server -> world.network.cut(third, server));
    world.run(1_000);
    third.kill();
    world.servers().forEach(server -> world.network.restore(third, server));
    third.restart(StartupData.EMPTY);
    second.restart();

    world.runUntil("the second leads again", () -> leads(second) && first.isLinked(), 60_000);
    assertThat(second.data().contains(LAST_WRITE)).isTrue();
  }

  @Test
  void replicaThatLostItsDataDoesNotCountTowardTheQuorum() {
    world.network.cut(first, third);
    first.append(LAST_WRITE);
    world.run(100);
    first.kill();
    second.kill();
    second.restart(StartupData.EMPTY);
    world.run(30_000);
    assertThat(third.isMaster()).isFalse();

    world.network.restore(first, third);
    first.restart();

    world.runUntil("all have it", () -> third.data().contains(LAST_WRITE), 30_000);
  }

  /** The supervisors cannot know that it acknowledged nothing before it lost its disk. */
  @Test
  void aReplicaThatIsStillCopyingDoesNotCountTowardTheQuorum() {
    world.network.cut(first, second);
    second.kill();
    second.restart(StartupData.EMPTY);
    world.run(3_000);
    first.kill();
    world.run(20_000);
    assertThat(third.promotions).isZero();

    first.restart(StartupData.EMPTY);

    world.runUntil("the third leads", () -> leads(third), 5_000);
  }
}
