package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status page in a real browser, through a real failover. */
final class StatusPageTest {

  private static final String MARKUP = "<img/src=x>&amp;#?";
  private static final String TOKEN = "0123456789abcdef";

  @TempDir private Path directory;

  @Test
  void anOperatorWatchesAFailover() throws Exception {
    Path token = Files.writeString(directory.resolve("token"), TOKEN);
    try (Browser browser = new Browser(directory);
        HttpGroup http = HttpGroup.start(directory, "metrics-token-file " + token);
        RespClient supervisor = http.group().connect(http.group().supervisors().get(0))) {
      ProcessGroup group = http.group();
      browser.open(http.ports().get(0));
      browser.awaitText(
          "main", "mymaster is healthy", "lag ", "would be failed over", "None on record");

      ServerProcess former = group.killMaster();
      ServerProcess next = group.awaitFailover(former);
      browser.awaitText(".master", "master 127.0.0.1:" + next.port);
      browser.awaitText("#summary", former.port + " is down");
      browser.awaitText(".failover", "to 127.0.0.1:" + next.port, "switched");
      browser.awaitText("#events", "+switch-master");

      fitsDesktopAndPhone(browser);
      worksByKeyboard(browser);
      showsNamesAsText(browser, supervisor, former.port);
      assertThat(browser.consoleErrors()).isEmpty();
      asksForTheTokenOnceThereIsAPassword(browser, supervisor);

      group.supervisors().get(0).kill();
      browser.awaitText("#summary", "does not answer");
    }
  }

  private static void fitsDesktopAndPhone(Browser browser) throws Exception {
    browser.screenshot(1280, 1100, "light");
    browser.screenshot(375, 1600, "dark");
    assertThat(browser.evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .isEqualTo("true");
  }

  private static void worksByKeyboard(Browser browser) throws Exception {
    browser.type(Browser.TAB + Browser.ENTER);
    assertThat(browser.evaluate("document.activeElement.ariaPressed")).isEqualTo("true");
    browser.type(Browser.ENTER + Browser.TAB + Browser.ENTER);
    assertThat(browser.evaluate("document.querySelector('details').open")).isEqualTo("false");
    browser.type(Browser.TAB);
    assertThat(browser.evaluate("document.activeElement.id")).isEqualTo("events");
  }

  private static void showsNamesAsText(Browser browser, RespClient supervisor, int port)
      throws Exception {
    supervisor.send("SENTINEL", "MONITOR", MARKUP, "127.0.0.1", "" + port, "1");
    assertThat(RespClient.text(supervisor.receive(HttpGroup.WAIT_MILLIS))).isEqualTo("OK");
    browser.awaitText("details", MARKUP, "None on record");
    browser.awaitText("#events", MARKUP);
    assertThat(browser.evaluate("document.images.length")).isEqualTo("0");
  }

  private static void asksForTheTokenOnceThereIsAPassword(Browser browser, RespClient supervisor)
      throws Exception {
    supervisor.send("ACL", "SETUSER", "default", ">password");
    browser.awaitText("#summary", "Enter the token");
    browser.type(TOKEN + Browser.ENTER);
    browser.awaitText("#summary", MARKUP);
  }
}
