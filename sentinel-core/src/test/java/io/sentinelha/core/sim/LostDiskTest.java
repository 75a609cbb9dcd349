package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.sim.DataServer.Start;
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

  private final World world = World.of(7, 3, 2, SETTINGS);
  private final DataServer first = world.data(1);
  private final DataServer second = world.data(2);
  private final DataServer third = world.data(3);

  @BeforeEach
  void settle() {
    world.servers().forEach(server -> server.setGuard(SETTINGS.enforcedGuard()));
    second.setPriority(1);
    world.until("all supervisors know the group", world::isAcquainted, 15_000);
    first.append(1);
    world.run(11_000);
  }

  private boolean leads(DataServer server) {
    return server.isPrimary()
        && world.supervisors().stream()
            .allMatch(s -> s.addressOf(PRIMARY).equals(Optional.of(server.address)));
  }

  /** The first master has many unacknowledged writes, and the two replication IDs are unrelated. */
  @Test
  void laterFormerMasterWinsRegardlessOfOffsets() {
    world.servers().forEach(server -> world.network.cut(first, server));
    IntStream.range(100, 200).forEach(first::append);
    first.kill();
    world.servers().forEach(server -> world.network.mend(first, server));
    world.until("the second leads", () -> leads(second) && third.isLinked(), 10_000);
    second.append(LAST_WRITE);
    world.run(1_000);
    second.kill();
    first.restart();
    world.until("the third leads", () -> leads(third), 40_000);
    world.servers().forEach(server -> world.network.cut(third, server));
    world.run(1_000);
    third.kill();
    world.servers().forEach(server -> world.network.mend(third, server));
    third.restart(Start.EMPTY);
    second.restart();

    world.until("the second leads again", () -> leads(second) && first.isLinked(), 60_000);
    assertThat(second.data().contains(LAST_WRITE)).isTrue();
  }

  @Test
  void replicaThatLostItsDataDoesNotCountTowardTheQuorum() {
    world.network.cut(first, third);
    first.append(LAST_WRITE);
    world.run(100);
    first.kill();
    second.kill();
    second.restart(Start.EMPTY);
    world.run(30_000);
    assertThat(third.isPrimary()).isFalse();

    world.network.mend(first, third);
    first.restart();

    world.until("all have it", () -> third.data().contains(LAST_WRITE), 30_000);
  }

  /** The supervisors cannot know that it acknowledged nothing before it lost its disk. */
  @Test
  void aReplicaThatIsStillCopyingDoesNotCountTowardTheQuorum() {
    world.network.cut(first, second);
    second.kill();
    second.restart(Start.EMPTY);
    world.run(3_000);
    first.kill();
    world.run(20_000);
    assertThat(third.promotions).isZero();

    first.restart(Start.EMPTY);

    world.until("the third leads", () -> leads(third), 5_000);
  }
}
