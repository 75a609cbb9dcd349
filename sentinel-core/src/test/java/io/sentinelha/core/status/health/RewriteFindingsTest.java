package io.sentinelha.core.status.health;

import static io.sentinelha.core.status.health.GroupOfThree.FIRST;
import static io.sentinelha.core.status.health.GroupOfThree.MASTER;
import static io.sentinelha.core.status.health.GroupOfThree.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.status.FindingCode;
import org.junit.jupiter.api.Test;

final class RewriteFindingsTest {

  @Test
  void aFailedRewriteIsReportedWhileTheFileIsOn() {
    String failed = "aof_last_bgrewrite_status:err ";
    MasterFacts facts =
        new GroupOfThree("none")
            .with(MASTER, failed + "aof_enabled:1 aof_base_size:0")
            .with(FIRST, failed + "aof_enabled:1 aof_base_size:88")
            .with(SECOND, failed + "aof_enabled:0")
            .facts();

    assertThat(HealthChecks.of(facts).findings())
        .filteredOn(finding -> FindingCode.AOF_REWRITE_FAILED.is(finding.code()))
        .satisfiesExactlyInAnyOrder(
            first -> assertThat(first.text()).contains(MASTER.toString(), "would restart empty"),
            later -> assertThat(later.text()).contains(FIRST.toString(), "keeps growing"));
  }
}
