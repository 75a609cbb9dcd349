package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.testkit.Slow;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests recovery after all servers have failed in turn, the last of them with the newest writes.
 */
final class TotalOutageTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(40_000);

  private static final int LAST_WRITE = 1_000_003;

  private final SimulationRun world = SimulationRun.of(7, 3, 2, SETTINGS);
  private SimulatedDataServer newest;
  private SimulatedDataServer middle;
  private SimulatedDataServer oldest;

  @BeforeEach
  void everyNodeDiesWithNewerDataThanTheOneBefore() {
    world.runUntil("all supervisors know the group", world::isDiscoveryComplete, 15_000);
    world.run(3_000);
    oldest = world.data(1);
    oldest.write(LAST_WRITE - 2);
    world.run(1_000);
    oldest.kill();
    world.runUntil(
        "a new master",
        () -> world.allAgreeOn(world.data(2)) || world.allAgreeOn(world.data(3)),
        9_000);
    newest = world.allAgreeOn(world.data(2)) ? world.data(2) : world.data(3);
    middle = newest == world.data(2) ? world.data(3) : world.data(2);
    world.runUntil("the other follows", middle::isLinked, 9_000);
    newest.write(LAST_WRITE - 1);
    world.run(1_000);
    middle.kill();
    newest.write(LAST_WRITE);
    world.run(1_000);
    newest.kill();
    world.run(5_000);
  }

  /** Restarts the servers in the given order: n for newest, m for middle, o for oldest. */
  private void start(String order, long apart) {
    for (int i = 0; i < order.length(); i++) {
      switch (order.charAt(i)) {
        case 'n' -> newest.restart();
        case 'm' -> middle.restart();
        default -> oldest.restart();
      }
      world.run(apart);
    }
  }

  private boolean allHave(int write) {
    return world.servers().stream().allMatch(s -> s.isRunning() && s.data().contains(write));
  }

  private boolean published(String event) {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(Notice::event)
        .anyMatch(event::equals);
  }

  @ParameterizedTest
  @CsvSource({
    "nmo, 4000", "nom, 4000", "mno, 4000", "mon, 4000", "omn, 4000", "onm, 4000",
    "nmo, 300", "nom, 300", "mno, 300", "mon, 300", "omn, 300", "onm, 300",
    "mon, 15000", "omn, 15000"
  })
  @Slow
  void newestDataWinsInAnyRestartOrder(String order, long apart) {
    start(order, apart);

    world.runUntil("all have everything", () -> allHave(LAST_WRITE), 30_000);
    assertThat(newest.isMaster()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nmo", "nom", "mno", "mon", "omn", "onm"})
  @Slow
  void newestDataWinsWhenTheSupervisorsRestartToo(String order) {
    List<SimulatedSupervisor> supervisors = world.supervisors();
    supervisors.forEach(SimulatedHost::kill);
    world.run(5_000);
    supervisors.forEach(SimulatedHost::restart);
    world.run(500);
    start(order, 4_000);

    world.runUntil("all have everything", () -> allHave(LAST_WRITE), 30_000);
    assertThat(newest.isMaster()).isTrue();
  }

  @Test
  void waitForTheNewestServerIsBounded() {
    oldest.restart();
    world.run(4_000);
    middle.restart();
    world.run(30_000);
    assertThat(middle.isMaster()).isFalse();
    assertThat(published("+failover-held-back")).isTrue();

    world.runUntil("the better one took over", () -> world.allAgreeOn(middle), 20_000);
    newest.restart();
    world.runUntil("it follows", () -> newest.isLinked(), 30_000);
    assertThat(published("+loss")).isTrue();
  }

  @Test
  void forcedFailoverSkipsTheWait() {
    middle.restart();
    world.run(5_000);
    assertThat(middle.isMaster()).isFalse();

    world.supervisor(1).ask(id -> new Event.ForceFailover(id, MASTER), reply -> {});

    world.runUntil("it took over", () -> world.allAgreeOn(middle), 5_000);
  }
}
