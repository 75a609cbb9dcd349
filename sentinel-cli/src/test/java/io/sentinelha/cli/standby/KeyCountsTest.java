package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeInfo;
import org.junit.jupiter.api.Test;

final class KeyCountsTest {

  private static NodeFacts.Keyspace keys(int database, int all, int expiring) {
    return NodeInfo.parse(
            "db%d:keys=%d,expires=%d,avg_ttl=0\r\n".formatted(database, all, expiring))
        .keyspace();
  }

  @Test
  void keysMayExpireBetweenTheReadings() {
    assertThat(new KeyCounts(keys(0, 20, 10), keys(0, 17, 7), keys(0, 15, 5)).differences(true))
        .isEmpty();
  }

  @Test
  void expiryDoesNotExplainAMissingPermanentKey() {
    assertThat(new KeyCounts(keys(0, 20, 10), keys(0, 17, 8), keys(0, 15, 5)).differences(false))
        .hasSize(1);
  }

  @Test
  void expiringKeysCountUnlessTheOperatorWaivesThem() {
    KeyCounts counts = new KeyCounts(keys(0, 10, 10), keys(0, 4, 4), keys(0, 9, 9));

    assertThat(counts.differences(true)).hasSize(1);
    assertThat(counts.differences(false)).isEmpty();
  }

  @Test
  void eachDatabaseIsCompared() {
    assertThat(new KeyCounts(keys(20, 5, 0), keys(0, 5, 0), keys(20, 5, 0)).differences(true))
        .containsExactly(
            "database 0 has 0 keys at the source, and 5 keys here",
            "database 20 has 5 keys at the source, and 0 keys here");
  }
}
