package io.sentinelha.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.settings.PersistenceState.Aof;
import io.sentinelha.core.engine.NodeInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PersistenceStateTest {

  private static final String FAILED_ONCE =
      "aof_last_bgrewrite_status:err aof_rewrites_consecutive_failures:1 ";

  private static PersistenceState state(String fields) {
    return new PersistenceState(NodeInfo.parse(("aof_enabled:1 " + fields).replace(" ", "\r\n")));
  }

  @ParameterizedTest
  @CsvSource({
    "aof_last_bgrewrite_status:ok, COMPLETE",
    "aof_rewrite_in_progress:1, PENDING",
    "aof_rewrite_scheduled:1, PENDING",
    "aof_enabled:0 master_link_status:down master_sync_in_progress:1, PENDING",
    "aof_enabled:0, FAILED",
    FAILED_ONCE + "aof_rewrite_in_progress:1, PENDING",
    FAILED_ONCE + "aof_rewrite_scheduled:1 rdb_bgsave_in_progress:1, PENDING",
    FAILED_ONCE + "aof_rewrite_scheduled:1, FAILED",
    FAILED_ONCE + "aof_rewrite_in_progress:1 aof_rewrites_consecutive_failures:2, FAILED"
  })
  void onlyAFailureDuringTheWaitCounts(String fields, Aof expected) {
    assertThat(state(fields).aof(state(FAILED_ONCE))).isEqualTo(expected);
  }

  @Test
  void onlyTheFirstRewriteHoldsUpOtherChanges() {
    assertThat(state("aof_base_size:0 aof_rewrite_in_progress:1").lacksFirstAof()).isTrue();
    assertThat(state("aof_base_size:88 aof_rewrite_in_progress:1").lacksFirstAof()).isFalse();
    assertThat(state("aof_base_size:0").lacksFirstAof()).isFalse();
  }
}
