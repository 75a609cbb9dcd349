package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.SimulationRun.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.status.health.HealthChecks;
import io.sentinelha.core.status.report.StatusJson;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the status, what-if forecast and failover history of a lossless group. */
final class LosslessReportsTest {

  private final LosslessGroup group = LosslessGroup.of(3);
  private final SimulationRun world = group.world;

  @BeforeEach
  void start() {
    group.start();
  }

  private Forecast.Outcome forecast() {
    return WhatIf.of(world.supervisor(1).view(), MASTER, world.scheduler.now())
        .orElseThrow()
        .outcome();
  }

  private String status() {
    SimulatedSupervisor one = world.supervisor(1);
    return StatusJson.of(HealthChecks.report(one.view(), world.scheduler.now()), "", 0);
  }

  private Account leadersLastRecord() {
    return world.supervisors().stream()
        .flatMap(supervisor -> supervisor.failoverRecords.stream())
        .filter(account -> account.standing() == Account.Standing.LEADER)
        .reduce((one, other) -> other.epoch() >= one.epoch() ? other : one)
        .orElseThrow();
  }

  @Test
  void withOneOfTwoReplicasDownNoFailoverIsPossible() {
    assertThat(forecast()).isEqualTo(Forecast.Outcome.PROMOTION);
    assertThat(status()).doesNotContain("too-few-servers");

    group.server(3).kill();
    world.run(3_000);

    assertThat(forecast()).isEqualTo(Forecast.Outcome.UNSAFE);
    assertThat(status()).contains("too-few-servers");
  }

  @Test
  void aMasterThatCameBackEmptyCountsAsDownButIsNotReportedAsSilent() {
    group.server(1).kill();
    group.server(3).kill();
    world.run(5_000);
    assertThat(status()).contains("\"master\",\"state\":\"down\",\"running\":false");

    group.server(1).restart(SimulatedDataServer.StartupData.EMPTY);
    world.run(5_000);

    assertThat(status())
        .contains(
            "\"master\",\"state\":\"down\",\"running\":true", "is running, but counts as DOWN");
  }

  @Test
  void theFirstViewIsNeitherAnAbortedFailoverNorAnOperatorsCommand() {
    assertThat(leadersLastRecord())
        .returns(Account.Outcome.KEPT, Account::outcome)
        .returns(Account.Cause.NO_TERM, Account::cause);
  }

  @Test
  void theFirstViewIsNotRecordedAsProofThatNothingWasLost() {
    assertThat(leadersLastRecord().reason()).contains("no replica set that could prove it");
  }

  @Test
  void noReplicaIsRecordedAsChosenIfTheMasterIsKept() {
    assertThat(leadersLastRecord().verdicts())
        .extracting(Account.Verdict::judgement)
        .containsOnly(Account.Verdict.Judgement.PASSED_OVER);
  }

  @Test
  void aMasterThatLostItsDiskIsNotRecordedAsALossOfTheGroup() {
    world.servers().forEach(SimulatedHost::kill);
    world.run(3_000);
    group.server(1).restart(SimulatedDataServer.StartupData.EMPTY);
    world.run(10_000);
    group.assertRecovers();

    assertThat(world.supervisor(1).failoverRecords)
        .extracting(Account::cause)
        .doesNotContain(Account.Cause.WENT_BACK);
  }

  @Test
  void aFailoverWithAQuorumIsRecordedAsWithoutLoss() {
    group.server(2).setPriority(1);
    group.server(1).kill();
    group.awaitMaster(group.server(2), 10_000);
    world.run(5_000);

    assertThat(leadersLastRecord().reason()).startsWith("no acknowledged write is lost");
  }

  @Test
  void aForcedFailoverWithoutAQuorumIsRecordedAsUnsafe() {
    group.server(1).kill();
    group.server(3).kill();
    world.run(5_000);

    group.forceFailover();
    group.awaitMaster(group.server(2), 10_000);
    world.run(5_000);

    assertThat(leadersLastRecord().reason()).contains("may be lost", "+failover-unsafe");
  }
}
