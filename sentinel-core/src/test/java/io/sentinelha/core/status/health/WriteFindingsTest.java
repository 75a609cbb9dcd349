package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.whatif.Confirmations;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a master accepts writes, judged from its INFO. */
final class WriteFindingsTest {

  private static final String FULL = "maxmemory:9000000 used_memory:9000000 ";

  @ParameterizedTest
  @CsvSource({
    "loading:1, loading",
    "java_dataset_max:9000000 used_memory:9000000 maxmemory_policy:allkeys-lru, out-of-memory",
    "aof_last_write_status:err, save-failed",
    "min_slaves_good_slaves:0, writes-refused",
    "maxclients:10 connected_clients:8 connected_slaves:2, max-clients",
    FULL + "maxmemory_policy:noeviction, out-of-memory"
  })
  void refusedWritesComeBeforeAnImpossibleFailover(String fields, String code) {
    HealthVerdict verdict = verdict(fields);

    assertThat(verdict.isWritable()).isFalse();
    assertThat(verdict.isFailoverPossible()).isFalse();
    assertThat(verdict.cause().map(Finding::code)).contains(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FULL + "maxmemory_policy:allkeys-lru db0:keys=5,expires=0",
        FULL + "maxmemory_policy:volatile-lru db0:keys=5,expires=0 db1:keys=5,expires=5",
        FULL + "mem_not_counted_for_evict:1000000",
        "maxmemory:many used_memory:9000000",
        "java_dataset_max:9000000 used_memory:8000000",
        "rdb_last_bgsave_status:err",
        "min_slaves_good_slaves:1"
      })
  void aMasterThatCanStillWriteRaisesNoAlarm(String fields) {
    assertThat(verdict(fields).isWritable()).isTrue();
  }

  @Test
  void thePartitionGuardIsReportedWithTheCommandThatLiftsIt() {
    GroupOfThree group =
        new GroupOfThree("").with(GroupOfThree.MASTER, "min_slaves_good_slaves:0").polled();
    Observations observed =
        Observations.NONE.with(
            new Confirmations.Evidence(Map.of(), Map.of(GroupOfThree.MASTER, 500_000)));
    EngineFixture engine = group.engine;

    HealthVerdict verdict =
        HealthChecks.report(engine.view(), List.of(engine.master()), engine.now(), observed)
            .masters()
            .getFirst();

    assertThat(verdict.cause().orElseThrow().text()).contains("may have promoted another master");
    assertThat(verdict.cause().orElseThrow().remedy())
        .endsWith("CONFIG SET min-replicas-to-write 0");
  }

  @Test
  void keysThatWereEvictedAreReported() {
    HealthVerdict verdict = verdict(FULL + "maxmemory_policy:volatile-lru evicted_keys:2001");

    assertThat(verdict.cause().orElseThrow().text()).endsWith("already evicted 2001 keys");
  }

  private static HealthVerdict verdict(String fields) {
    EngineFixture engine = EngineFixture.fresh();
    engine.connect(EngineFixture.MASTER);
    engine.answerInfo(EngineFixture.MASTER, ("role:master " + fields).replace(" ", "\r\n"));
    return HealthChecks.report(engine.view(), engine.now()).masters().get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "used_memory:8000000 maxmemory_policy:noeviction, false",
    "used_memory:8600000 maxmemory_policy:noeviction, true",
    "used_memory:8600000 maxmemory_policy:allkeys-lru db0:keys=5, false"
  })
  void aWarningComesBeforeTheLimitUnlessTheMasterEvicts(String fields, boolean warns) {
    HealthVerdict verdict = verdict("maxmemory:9000000 " + fields);

    assertThat(verdict.isWritable()).isTrue();
    assertThat(verdict.findings().stream().anyMatch(FindingCode.MEMORY_HIGH::is)).isEqualTo(warns);
  }
}
