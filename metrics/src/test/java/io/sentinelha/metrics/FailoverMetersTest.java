package io.sentinelha.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import org.junit.jupiter.api.Test;

final class FailoverMetersTest {

  private static final String SWITCHED =
      "sentinelha_failovers_total{outcome=\"switched\",trigger=\"automatic\"} ";

  @Test
  void anUpdatedFailoverCountsOnceWithItsLatestLoss() {
    try (SupervisorMetrics metrics = new SupervisorMetrics()) {
      metrics.watch(() -> ViewFixtures.of(ViewFixtures.master("orders", false)), () -> 0, "1");
      metrics.onAccount(ViewFixtures.failover(Account.Standing.LEADER, 30));
      metrics.onAccount(ViewFixtures.failover(Account.Standing.LEADER, 100));

      assertThat(ViewFixtures.scrape(metrics))
          .contains(
              SWITCHED + "1.0",
              "last_switch_outage_seconds{master_name=\"orders\"} 1.5",
              "sentinelha_failover_lost_bytes_total 100.0",
              "outage_seconds_sum{trigger=\"automatic\"} 1.5",
              "sum{outcome=\"switched\",phase=\"detection\"} 1.0");
    }
  }

  @Test
  void aVoterShowsTheSwitchButDoesNotCountIt() {
    try (SupervisorMetrics metrics = new SupervisorMetrics()) {
      metrics.watch(() -> ViewFixtures.of(ViewFixtures.master("orders", false)), () -> 0, "1");
      metrics.onAccount(ViewFixtures.failover(Account.Standing.VOTER, 30));

      assertThat(ViewFixtures.scrape(metrics))
          .contains(
              SWITCHED + "0.0",
              "sentinelha_failover_lost_bytes_total 0.0",
              "sentinelha_last_switch_timestamp_seconds{master_name=\"orders\"");
    }
  }
}
