package io.sentinelha.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the metrics reference lists exactly the metrics that exist. */
final class MetricsPageTest {

  /** Tests run in their module's directory. */
  private static final Path PAGE = Path.of("..", "docs", "metrics.md");

  private static final String TYPE = "# TYPE ";

  @Test
  void pageNamesEveryMetric() throws IOException {
    String page = Files.readString(PAGE);

    assertThat(names()).isNotEmpty().allMatch(name -> page.contains("`" + name + "`"));
  }

  @Test
  void everyMetricOfOurOwnThatThePageNamesExists() throws IOException {
    List<String> names = names();

    assertThat(Files.readString(PAGE).lines().filter(line -> line.startsWith("| `")))
        .map(line -> line.substring(3, line.indexOf('`', 3)))
        .filteredOn(name -> name.matches("(redis|sentinelha)_[a-z_]+"))
        .isNotEmpty()
        .allMatch(names::contains);
  }

  private static List<String> names() {
    try (SupervisorMetrics metrics = new SupervisorMetrics()) {
      metrics.watch(() -> ViewFixtures.of(ViewFixtures.master("orders", false)), () -> 10_000, "1");
      metrics.watchHealth(ViewFixtures::health);
      metrics.onCommand("ping", 1, false);
      metrics.onAccount(ViewFixtures.failover(Account.Standing.LEADER, 1));
      metrics.onRejected("maxclients");
      Stream<String> types =
          ViewFixtures.scrape(metrics).lines().filter(line -> line.startsWith(TYPE));
      return types.map(line -> line.substring(TYPE.length()).split(" ")[0]).toList();
    }
  }
}
