package io.sentinelha.core.status.health;

import static io.sentinelha.core.status.health.GroupOfThree.FIRST;
import static io.sentinelha.core.status.health.GroupOfThree.MASTER;
import static io.sentinelha.core.status.health.GroupOfThree.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.forecast.Forecast;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.StopVerdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Status, what-if and the stop verdict agree on which replicas confirm writes. */
final class StopVerdictTest {

  private static StopVerdict verdict(MasterFacts facts, Endpoint address) {
    return verdict(facts, facts.confirmations(), address);
  }

  private static StopVerdict verdict(MasterFacts facts, Confirmations group, Endpoint address) {
    NodeView node =
        facts.master().nodes().filter(n -> n.address().equals(address)).findFirst().orElseThrow();
    return StopVerdict.of(facts.view(), group, node);
  }

  private static Forecast forecast(MasterFacts facts) {
    return WhatIf.of(facts.view(), EngineFixture.NAME, facts.observed().evidence(), facts.now())
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"none, AFTER_SWITCHOVER", "guarded, AFTER_SWITCHOVER", "lossless, YES"})
  void anyServerOfAHealthyGroupCanStop(String level, StopVerdict.Answer ofMaster) {
    MasterFacts facts = new GroupOfThree(level).facts();

    assertThat(verdict(facts, MASTER).answer()).isEqualTo(ofMaster);
    assertThat(verdict(facts, FIRST).answer()).isEqualTo(StopVerdict.Answer.YES);
    assertThat(StopVerdict.ofAnyServer(facts.view(), facts.confirmations()).isNo()).isFalse();
    assertThat(facts.confirmations().switchoverTarget()).isEmpty();
    assertThat(HealthChecks.of(facts).cause()).isEmpty();
    assertThat(HealthChecks.of(facts).outlook().isWritable()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          guarded  | master_link_status:down   | online,offset=1000,lag=0    | does not replicate
          guarded  | loading:1                 | online,offset=0,lag=0       | is loading
          guarded  | slave_priority:100        | wait_bgsave,offset=0,lag=0  | is in a full sync
          guarded  | slave_repl_offset:100     | online,offset=100,lag=0     | has not confirmed
          guarded  | slave_priority:100        | online,offset=1000,lag=4    | has not confirmed
          lossless | aof_last_write_status:err | online,offset=1000,lag=0    | cannot write
          lossless | aof_rewrite_in_progress:1 | online,offset=0,lag=0       | confirms no write until
          lossless | slave_priority:100        | online,offset=100,lag=0     | has not confirmed
          """)
  void aReplicaThatConfirmsNothingKeepsTheOtherServersRunning(
      String level, String fields, String line, String why) {
    MasterFacts facts = new GroupOfThree(level).with(FIRST, fields).listing(FIRST, line).facts();

    assertThat(verdict(facts, SECOND).reason()).contains(FIRST + " " + why);
    assertThat(verdict(facts, MASTER).reason()).contains(FIRST + " " + why);
    assertThat(verdict(facts, SECOND).isNo()).isTrue();
    assertThat(verdict(facts, MASTER).isNo()).isTrue();
    assertThat(facts.confirmations().successor().map(NodeView::address)).contains(SECOND);
    assertThat(HealthChecks.of(facts).isWritable()).isTrue();
    assertThat(HealthChecks.of(facts).cause().orElseThrow().code()).isEqualTo("writes-would-fail");
  }

  @Test
  void withoutAGuardWritesDoNotDependOnReplicasButARollingRestartWaits() {
    MasterFacts facts = new GroupOfThree("none").with(FIRST, "master_link_status:down").facts();

    assertThat(verdict(facts, SECOND).isNo()).isFalse();
    assertThat(forecast(facts).outcome()).isEqualTo(Forecast.Outcome.PROMOTION);
    assertThat(StopVerdict.ofAnyServer(facts.view(), facts.confirmations()).reason())
        .contains(FIRST.toString());
  }

  @Test
  void theForecastSaysThatAGuardedSuccessorWouldRefuseWrites() {
    Forecast forecast = forecast(new GroupOfThree("guarded").with(FIRST, "loading:1").facts());

    assertThat(forecast.outcome()).isEqualTo(Forecast.Outcome.WRITES_REFUSED);
    assertThat(forecast.promoted()).contains(SECOND);
    assertThat(forecast.headline()).contains("REFUSE", FIRST + " is loading");
  }

  @Test
  void aServersOwnGuardCountsToo() {
    MasterFacts facts =
        new GroupOfThree("none")
            .with(FIRST, "loading:1")
            .with(SECOND, "min_slaves_good_slaves:0")
            .facts();

    assertThat(forecast(facts).outcome()).isEqualTo(Forecast.Outcome.WRITES_REFUSED);
  }

  @Test
  void aGuardThatNeedsEveryReplicaIsAdviceAndNoFault() {
    MasterFacts facts = new GroupOfThree("guarded").set("min-replicas-to-write", "2").facts();

    assertThat(HealthChecks.of(facts).cause()).isEmpty();
    assertThat(HealthChecks.of(facts).outlook().isWritable()).isFalse();
    assertThat(verdict(facts, FIRST).isNo()).isTrue();
  }

  @Test
  void connectedReplicasWithFullDisksAreACriticalFinding() {
    String full = "aof_last_write_status:err";
    HealthVerdict health =
        HealthChecks.of(new GroupOfThree("lossless").with(FIRST, full).with(SECOND, full).facts());

    assertThat(health.isWritable()).isFalse();
    assertThat(health.cause().orElseThrow())
        .returns("writes-unconfirmed", Finding::code)
        .returns(Finding.Severity.CRITICAL, Finding::severity)
        .extracting(Finding::text)
        .asString()
        .contains(FIRST + " cannot write its append-only file");
  }

  @Test
  void aSwitchoverAvoidsThePreferredReplicaIfItCannotSave() {
    MasterFacts facts =
        new GroupOfThree("none").with(FIRST, "slave_priority:1 aof_last_write_status:err").facts();

    assertThat(facts.confirmations().switchoverTarget()).contains(SECOND);
    assertThat(forecast(facts).outcome()).isEqualTo(Forecast.Outcome.WRITES_REFUSED);
  }

  @Test
  void aYesNeedsTheLatestWritesConfirmed() {
    MasterFacts facts =
        new GroupOfThree("lossless").listing(FIRST, "online,offset=900,lag=0").facts();
    Confirmations proven = facts.confirmations().provenSince(facts.now());

    assertThat(verdict(facts, SECOND).isNo()).isFalse();
    assertThat(verdict(facts, proven, SECOND).reason())
        .contains(FIRST + " has not confirmed the latest writes");
    assertThat(verdict(facts, proven, FIRST).isNo()).isFalse();
  }

  @Test
  void aReplicaFinishesItsRewriteBeforeItStops() {
    MasterFacts facts = new GroupOfThree("none").with(FIRST, "aof_rewrite_in_progress:1").facts();

    assertThat(verdict(facts, FIRST).reason()).contains("rewriting");
    assertThat(verdict(facts, SECOND).isNo()).isFalse();
  }
}
