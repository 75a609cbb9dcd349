package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.bench.supervisor.FakeMasters;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Standalone;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The status page with 500 masters. It prints how soon the page is usable; on an idle machine, set
 * a limit with {@code -Dpage.maxMillis=2000}.
 */
@SharesCores
final class FleetPageTest {

  private static final int MASTERS = 500;
  private static final String STATUS_REQUESTS =
      "performance.getEntriesByName(new URL('status', location).href).length";

  @TempDir private Path directory;

  @Test
  void aDeadMasterIsOnTheFirstScreenAndRefreshesKeepTheOperatorsPlace() throws Exception {
    int httpPort = Ports.free(1).get(0);
    try (FakeMasters healthy = FakeMasters.start(MASTERS - 2, 1);
        FakeMasters withoutReplica = FakeMasters.start(1, 0);
        ServerProcess supervisor = supervisor(httpPort, healthy, withoutReplica);
        Browser browser = new Browser(directory)) {
      await()
          .atMost(Duration.ofMillis(HttpGroup.WAIT_MILLIS))
          .pollInterval(Duration.ofSeconds(1))
          .ignoreExceptions()
          .until(() -> Scrape.get(httpPort, "/status").body().contains("is DOWN"));

      showsTheDeadMasterFirst(browser, httpPort, 390, 844, "dark");
      showsTheDeadMasterFirst(browser, httpPort, 1280, 800, "light");
      keepsFocusFilterAndOpenRows(browser);
      assertThat(browser.consoleErrors()).isEmpty();

      supervisor.kill();
      browser.awaitText("#outdated", "does not answer");
    }
  }

  /** The dead master is the last by name and in the file; the first one has a lesser problem. */
  private ServerProcess supervisor(int httpPort, FakeMasters healthy, FakeMasters withoutReplica)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of("metrics-port " + httpPort));
    lines.add(monitor("accounts", withoutReplica.ports().get(0)));
    List<Integer> ports = healthy.ports();
    for (int i = 0; i < ports.size(); i++) {
      lines.add(monitor("shard-%03d".formatted(i), ports.get(i)));
    }
    lines.add(monitor("users", Ports.free(1).get(0)));
    lines.add("sentinel down-after-milliseconds users 1000");
    return Standalone.start(directory, Product.SUPERVISOR, lines.toArray(String[]::new));
  }

  private static String monitor(String name, int port) {
    return "sentinel monitor " + name + " 127.0.0.1 " + port + " 1";
  }

  private static void showsTheDeadMasterFirst(
      Browser browser, int port, int width, int height, String scheme) throws Exception {
    browser.emulate(width, height, scheme);
    browser.open(port);
    browser.awaitTrue("performance.getEntriesByName('usable').length === 1");
    String millis =
        browser.evaluate("Math.ceil(performance.getEntriesByName('usable')[0].startTime)");
    System.out.println("usable at " + width + " px after " + millis + " ms");

    browser.awaitText("#counts", MASTERS + "\nMasters", "1\nDown", (MASTERS - 2) + "\nHealthy");
    browser.awaitText("#summary", "users: ", "is DOWN");
    browser.awaitText("#problems", "accounts");
    browser.awaitText(".row", "users", "Down");
    browser.screenshot("status-fleet-" + width);
    assertThat(browser.evaluate("document.querySelectorAll('.row').length"))
        .isEqualTo("" + MASTERS);
    browser.awaitTrue(
        "document.querySelector('.row').getBoundingClientRect().bottom < innerHeight");
    assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .isEqualTo("true");
    assertThat(browser.evaluate("performance.getEntriesByType('resource').map(r => r.name).join()"))
        .as("closed rows cost no requests")
        .doesNotContain("/masters/");
  }

  private static void keepsFocusFilterAndOpenRows(Browser browser) throws Exception {
    browser.activate("Versions and zones");
    browser.awaitText("#view", "Redis 7.0.15\t499\t498", "zone-c\t166\t166");
    browser.activate("1 Down");
    browser.awaitText(".caption", "1 of 500");
    browser.activate("Show all");
    browser.type("/shard-04");
    browser.activate("shard-042");
    browser.awaitText(".details", "None on record");

    browser.emulate(390, 1400, "dark");
    browser.screenshot("status-details-390");

    int requests = Integer.parseInt(browser.evaluate(STATUS_REQUESTS));
    browser.awaitTrue(STATUS_REQUESTS + " >= " + (requests + 2));
    assertThat(browser.focusedText()).isEqualTo("shard-042");
    browser.awaitText("#view", "10 of 500", "None on record");
    browser.awaitTrue("document.documentElement.scrollWidth <= innerWidth");
  }
}
