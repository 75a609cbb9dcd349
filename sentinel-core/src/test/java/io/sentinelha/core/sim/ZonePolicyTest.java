package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which replica {@code zone-policy} promotes. Server 2 is in the master's zone, and server 3
 * has a better priority.
 */
final class ZonePolicyTest {

  private static ZonedGroup group(String policy, boolean isLossless) {
    ZonedGroup group = new ZonedGroup("aab", "abc", isLossless).set("zone-policy", policy);
    group.setPriority(3, 10);
    return group;
  }

  private static Forecast whatIf(ZonedGroup group) {
    SimulatedSupervisor asked = group.world.supervisor(1);
    asked.feed(new Event.Refresh(MASTER, 0));
    group.world.run(100);
    return WhatIf.of(asked.view(), MASTER, group.world.scheduler.now()).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"none, false, 3", "prefer, false, 2", "require, false, 2", "prefer, true, 2"})
  void zoneOutranksPriorityAsForecast(String policy, boolean isLossless, int promoted) {
    ZonedGroup group = group(policy, isLossless);
    assertThat(whatIf(group).promoted()).contains(group.server(promoted).address);

    group.server(1).kill();

    group.awaitMaster(promoted, 5_000);
  }

  @Test
  void requireKeepsTheGroupDownUntilThePolicyIsRelaxed() {
    ZonedGroup group = group("require", false);
    Forecast forecast = group.forecast(group.world.supervisor(2), "a");
    assertThat(forecast.outcome()).isEqualTo(Forecast.Outcome.NO_GOOD_REPLICA);
    assertThat(forecast.replicas())
        .extracting(Forecast.ReplicaForecast::reason)
        .contains("zone-policy is require: it is in zone b, the master in zone a");

    group.lose("a");
    group.world.run(15_000);
    assertThat(group.count("+promoted-slave")).isZero();

    group.set("zone-policy", "prefer");
    group.awaitMaster(3, 15_000);
  }

  @ParameterizedTest
  @CsvSource({"prefer, 7000, true", "require, 27000, false"})
  void aLaggingReplicaIsNotPromotedBeforeOneWithMoreData(
      String policy, long lagMillis, boolean leavesZone) {
    ZonedGroup group = group(policy, false);
    group.world.configureReplication(1_500, 300, 1_000);
    group.world.addClient(MASTER, true, 50);
    group.world.network.cut(group.server(1), group.server(2));
    group.world.run(lagMillis);

    group.server(1).kill();
    long written = group.server(3).data().writes();
    group.world.run(10_000);

    assertThat(group.server(3).promotions).isEqualTo(leavesZone ? 1 : 0);
    assertThat(group.server(2).isMaster()).as("after a switchover").isEqualTo(leavesZone);
    assertThat(group.server(3).data().writes()).isGreaterThanOrEqualTo(written);
  }

  @ParameterizedTest
  @ValueSource(strings = {"prefer", "require"})
  void aBundledServerInTheZoneCopiesTheLastWritesFirst(String policy) {
    ZonedGroup group = group(policy, true);
    LosslessGroup lossless = new LosslessGroup(group.world);
    lossless.writeWithout(group.server(1), group.server(2));

    group.server(1).kill();

    group.awaitMaster(2, 5_000);
    assertThat(group.count("+slave-catch-up")).isEqualTo(1);
    lossless.assertRecovers();
  }

  @Test
  void aBundledServerThatCannotCatchUpDoesNotBlockTheFailover() {
    ZonedGroup group = group("prefer", true);
    LosslessGroup lossless = new LosslessGroup(group.world);
    lossless.writeWithout(group.server(1), group.server(2));
    group.world.network.cut(group.server(2), group.server(3));

    group.server(1).kill();

    group.world.runUntil("server 3 is promoted", group.server(3)::isMaster, 3_000);
    lossless.assertRecovers();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSwitchoverFollowsThePolicyUnlessItNamesAReplica(boolean isLossless) {
    ZonedGroup group = group("require", isLossless);
    SimulatedSupervisor asked = group.world.supervisor(1);

    assertThat(group.ask(asked, id -> new Event.Switchover(id, MASTER, Optional.empty(), 5_000)))
        .isEqualTo(EngineReply.OK);
    group.awaitMaster(2, 5_000);
    group.world.run(5_000);

    assertThat(
            group.ask(
                asked,
                id ->
                    new Event.Switchover(id, MASTER, Optional.of(group.server(3).address), 5_000)))
        .isEqualTo(EngineReply.OK);
    group.awaitMaster(3, 5_000);
  }
}
