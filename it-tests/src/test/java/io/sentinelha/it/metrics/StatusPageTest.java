package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Node;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status page in a real browser, through a real failover. */
@SharesCores
final class StatusPageTest {

  private static final String MARKUP = "<img/src=x>&amp;#?";
  private static final String TOKEN = "0123456789abcdef";

  @TempDir private Path directory;

  @Test
  void anOperatorControlsAGroupAndWatchesAFailover() throws Exception {
    Path token = Files.writeString(directory.resolve("token"), TOKEN);
    try (Browser browser = new Browser(directory);
        HttpGroup http = HttpGroup.start(directory, "metrics-token-file " + token);
        RespClient supervisor = http.group().connect(http.group().supervisors().get(0))) {
      ProcessGroup group = http.group();
      browser.emulate(1280, 900, "light");
      browser.open(http.ports().get(0));
      browser.awaitText(
          "main",
          "mymaster is healthy",
          "Redis ",
          "lag ",
          "would be failed over",
          "None on record");

      listsAProxyWhileItRuns(browser, group);
      pausesAndResumesByKeyboard(browser);
      switchesOverByKeyboard(browser, group);
      explainsAFailover(browser, group);
      showsNamesAsText(browser, supervisor);
      assertThat(browser.consoleErrors()).singleElement().asString().contains("pause", "401");
      asksForTheTokenOnceThereIsAPassword(browser, supervisor);
      reportsAHungSupervisor(browser, group.supervisors().get(0));
    }
  }

  private static void listsAProxyWhileItRuns(Browser browser, ProcessGroup group) throws Exception {
    try (Node proxy = group.startProxy("--zone", "east")) {
      browser.awaitText(".proxies", "127.0.0.1:" + proxy.port(), "east", "0 clients");
      browser.screenshot("status-proxy");
    }
    browser.awaitTrue("document.querySelector('.proxies') === null");
  }

  private static void pausesAndResumesByKeyboard(Browser browser) throws Exception {
    browser.activate("Pause failover…");
    browser.awaitText("dialog[open]", "Pause automatic failover of mymaster?");
    browser.type(Browser.ESCAPE);
    browser.awaitFocus("Pause failover…");

    browser.type(Browser.ENTER + Browser.DOWN + Browser.TAB + "wrong" + Browser.ENTER);
    browser.awaitText("#confirm-error", "Wrong token");
    assertThat(browser.evaluate("document.querySelector('main').innerText"))
        .doesNotContain("paused");
    browser.screenshot("status-dialog");
    browser.type(TOKEN + Browser.ENTER);
    browser.awaitTrue("/paused for another 1[0-5] min/.test(document.body.innerText)");

    browser.awaitFocus("Resume failover…");
    browser.type(Browser.ENTER);
    browser.activate("Resume");
    browser.awaitFocus("Pause failover…");
    browser.awaitText("#summary", "mymaster is healthy");
  }

  private static void switchesOverByKeyboard(Browser browser, ProcessGroup group) throws Exception {
    ServerProcess former = group.primary();
    browser.activate("Switch over…");
    browser.type(Browser.DOWN);
    String chosen = browser.evaluate("document.getElementById('choice').value");
    browser.activate("Switch over");

    browser.awaitFocus("Switch over…");
    ServerProcess next = group.awaitFailover(former);
    assertThat(chosen).isEqualTo("127.0.0.1:" + next.port);
    group.primaryIs(next.port);
    browser.awaitText(
        ".failover",
        "to " + chosen,
        "requested by an operator",
        "by: the HTTP token at 127.0.0.1:",
        "voted for");
    group.awaitHealthy(HttpGroup.WAIT_MILLIS);
  }

  private static void explainsAFailover(Browser browser, ProcessGroup group) throws Exception {
    browser.awaitText(".row", "127.0.0.1:" + group.primary().port);
    browser.activate("Switch over…");
    ServerProcess former = group.killMaster();
    ServerProcess next = group.awaitFailover(former);
    browser.awaitText(".row", "127.0.0.1:" + next.port);
    browser.activate("Switch over");
    browser.awaitText("#confirm-error", "Nothing was done: the master is now");
    browser.type(Browser.ESCAPE);

    browser.awaitText("main", former.port + " is down");
    browser.awaitText(".failover", "to 127.0.0.1:" + next.port, "switched");
    browser.screenshot("status-group");
    browser.activate("Failovers");
    browser.awaitText(".failovers", "requested by an operator", "127.0.0.1:" + next.port);
    browser.activate(browser.evaluate("document.querySelector('.row button').textContent"));
    browser.awaitText(".explanation", "From 127.0.0.1:" + former.port);
    browser.screenshot("status-failovers");
    browser.activate("Events");
    browser.awaitText("#view", "+switch-master");
  }

  private static void showsNamesAsText(Browser browser, RespClient supervisor) throws Exception {
    supervisor.send("SENTINEL", "MONITOR", MARKUP, "127.0.0.1", "" + Ports.free(1).get(0), "1");
    assertThat(RespClient.text(supervisor.receive(HttpGroup.WAIT_MILLIS))).isEqualTo("OK");
    browser.awaitText("#view", MARKUP);
    browser.activate("Masters");
    browser.type("/img");
    browser.awaitText(".row", MARKUP);
    browser.activate(MARKUP);
    browser.awaitText("tbody", MARKUP, "None on record");
    assertThat(browser.evaluate("document.images.length")).isEqualTo("0");
  }

  private static void asksForTheTokenOnceThereIsAPassword(Browser browser, RespClient supervisor)
      throws Exception {
    browser.activate("Forget token");
    supervisor.send("ACL", "SETUSER", "default", ">password");
    browser.awaitText("#summary", "Enter the token");
    assertThat(browser.evaluate("document.querySelector('main').innerText"))
        .doesNotContain("mymaster");
    browser.type(TOKEN + Browser.ENTER);
    browser.awaitText("#summary", MARKUP);
  }

  private static void reportsAHungSupervisor(Browser browser, ServerProcess supervisor)
      throws Exception {
    supervisor.pause();
    browser.awaitText("#outdated", "does not answer. This is the state of");
    browser.screenshot("status-outdated");
    supervisor.resume();
    browser.awaitTrue("document.getElementById('outdated').textContent === ''");
  }
}
