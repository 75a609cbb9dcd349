package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.testkit.SharesCores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a lossless group, the page of every supervisor says what {@code sentinel status} says. */
@SharesCores
final class PagesAgreeTest {

  private static final List<String> HEALTHY =
      List.of(
          "it would be failed over, and no acknowledged write would be lost",
          "lossless: in effect",
          "replica set: 3 of 3 members in sync");

  private static final List<String> ONE_DEAD =
      List.of(
          "it would be failed over, but clients could not write afterwards",
          "lossless: in effect",
          "replica set: 2 of 2 members in sync");

  @TempDir private Path directory;

  @Test
  void throughAFailoverARestartAndAChangedLevel() throws Exception {
    try (Browser browser = new Browser(directory);
        HttpGroup http = HttpGroup.start(directory, "sentinel write-safety mymaster lossless")) {
      ProcessGroup group = http.group();
      assertAgreement(
          browser, http, "no-proxy", 0, List.of("no replica has confirmed could be lost"));
      group.startProxy();
      assertAgreement(browser, http, "healthy", 0, HEALTHY);

      ServerProcess former = group.killMaster();
      group.awaitFailover(former);
      for (int port : http.ports()) {
        browser.open(port);
        browser.awaitText(
            ".failover", "From 127.0.0.1:" + former.port, "passed the lossless check");
      }
      assertAgreement(browser, http, "dead-server", 5, ONE_DEAD);

      group.supervisors().get(0).kill();
      group.supervisors().get(0).restart();
      await()
          .atMost(Duration.ofMillis(HttpGroup.WAIT_MILLIS))
          .ignoreExceptions()
          .until(() -> Scrape.get(http.ports().get(0), "/healthz").statusCode() == 200);
      assertAgreement(browser, http, "restarted", 5, ONE_DEAD);

      Cli.at(group.supervisors().get(2).port, "set mymaster write-safety guarded");
      assertAgreement(browser, http, "levels-differ", 5, List.of("differ", "write-safety"));
    }
  }

  private static void assertAgreement(
      Browser browser, HttpGroup http, String state, int exitStatus, List<String> statements)
      throws Exception {
    await()
        .atMost(Duration.ofMillis(HttpGroup.WAIT_MILLIS))
        .untilAsserted(() -> {
          Cli.Outcome status = Cli.at(http.group().supervisors().get(1).port, "status");
          assertThat(plain(String.join(" ", status.out()))).contains(statements);
          assertThat(status.status()).as("%s", status).isEqualTo(exitStatus);
        });
    for (int port : http.ports()) {
      browser.open(port);
      await()
          .atMost(Duration.ofMillis(HttpGroup.WAIT_MILLIS))
          .untilAsserted(() -> {
            assertThat(plain(browser.evaluate("document.body.innerText"))).contains(statements);
            assertThat(browser.evaluate("document.getElementById('headline').className"))
                .contains(exitStatus == 0 ? "ok" : "critical");
          });
    }
    browser.emulate(390, 844, "light");
    browser.screenshot("lossless-" + state + "-phone");
    browser.emulate(1280, 900, "light");
    browser.screenshot("lossless-" + state);
  }

  private static String plain(String text) {
    return text.replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
  }
}
