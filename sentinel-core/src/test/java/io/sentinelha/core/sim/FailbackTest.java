package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.testkit.Slow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The master role returns to the preferred node or zone, without a lost write or flapping. */
final class FailbackTest {

  private static ZonedGroup group(String servers, boolean isLossless, String option, String value) {
    return new ZonedGroup(servers, "abc", isLossless).set("failback-after", "10000", option, value);
  }

  /** Crashes server 1, and returns when it replicates from its successor. */
  private static void crashAndRejoin(ZonedGroup group) {
    SimulatedDataServer first = group.server(1);
    first.kill();
    group.world.runUntil(
        "a failover",
        () -> group.world.allAgreeOn(group.server(2)) || group.world.allAgreeOn(group.server(3)),
        15_000);
    first.restart();
    group.world.runUntil("it replicates", () -> !first.isMaster() && first.isLinked(), 30_000);
  }

  @ParameterizedTest
  @CsvSource({
    "false, failback-zone, a",
    "false, failback-node, 10.0.0.1:6379",
    "true, failback-zone, a"
  })
  @Slow
  void theRoleReturnsAfterTheWaitWithEveryWrite(boolean isLossless, String option, String value) {
    ZonedGroup group = group("abc", isLossless, option, value);
    crashAndRejoin(group);
    List<Integer> acknowledged = new ArrayList<>();
    group.world.addClient(MASTER, true, 10);
    group.world.observe(
        new SimulationObserver() {
          @Override
          public void acknowledged(int write) {
            acknowledged.add(write);
          }
        });

    group.world.run(9_500);
    assertThat(group.count("+switchover")).isZero();
    group.awaitMaster(1, 4_000);
    group.world.run(25_000);

    assertThat(group.count("+switchover")).isEqualTo(1);
    BitSet kept = new BitSet();
    group.server(1).data().mark(kept);
    assertThat(acknowledged).isNotEmpty().allMatch(kept::get);
  }

  @Test
  void aReplicaThatKeepsFailingIsNotPromoted() {
    ZonedGroup group = group("abc", false, "failback-zone", "b");
    for (int i = 0; i < 5; i++) {
      group.world.run(7_000);
      group.server(2).pause();
      group.world.run(2_500);
      group.server(2).resume();
    }
    assertThat(group.count("+switchover")).isZero();
    group.awaitMaster(2, 12_000);
  }

  @Test
  void aNodeThatCrashesAsMasterWaitsTwiceAsLongEachTime() {
    ZonedGroup group = group("abc", false, "failback-zone", "a");
    for (long wait : List.of(10_000L, 20_000L, 40_000L)) {
      crashAndRejoin(group);
      group.world.run(wait - 500);
      assertThat(group.server(1).isMaster()).isFalse();
      group.awaitMaster(1, 4_000);
      group.world.run(3_000);
    }
  }

  @Test
  void attemptsThatFailBecomeRarer() {
    ZonedGroup group = group("abc", false, "failback-zone", "b");
    group.world.supervisor(2).kill();
    group.world.supervisor(3).kill();

    group.world.run(100_000);

    assertThat(group.count("-switchover-abort")).as("after 10, 30 and 70 s").isEqualTo(3);
    assertThat(group.server(1).isMaster()).isTrue();
  }

  @Test
  void theZoneIsUsedUntilTheNodeIsBack() {
    ZonedGroup group = group("abb", false, "failback-zone", "b");
    group.server(3).kill();
    group.set("failback-node", "10.0.0.3:6379");
    group.awaitMaster(2, 12_000);

    group.server(3).restart();
    group.awaitMaster(3, 45_000);
    group.world.run(60_000);

    assertThat(group.count("+switchover")).isEqualTo(2);
  }

  @Test
  void theWaitBeginsWhenAPauseEnds() {
    ZonedGroup group = group("abc", false, "failback-zone", "b");
    long now = group.world.scheduler.now();
    group.ask(
        group.world.supervisor(1), id -> new Event.PauseFailovers(id, MASTER, 30_000, now, 0, ""));

    group.world.run(39_500);
    assertThat(group.count("+switchover")).isZero();
    group.awaitMaster(2, 4_000);
  }
}
