package io.sentinelha.cli.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import io.sentinelha.core.status.nodeconfig.UserDrift.Difference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TakeOverChecksTest {

  private final TakeOverChecks checks = new TakeOverChecks();

  private static String client(String name, String flags, String command, String user) {
    return "id=1 addr=a:1 name=%s age=1 flags=%s db=0 events=r cmd=%s user=%s redir=-1 lib-name=\n"
        .formatted(name, flags, command, user);
  }

  private void lacks(String user, String... clients) {
    checks.compareUsers(
        List.of(new Difference(user, "is missing", true)), String.join("", clients));
  }

  private void compare(Map<String, String> source, Map<String, String> head) {
    checks.compareSettings(
        new NodeSettings(source, NodeInfo.NONE), new NodeSettings(head, NodeInfo.NONE));
  }

  @Test
  void missingUserIsAnObjectionOnlyIfClientsUseIt() {
    lacks("shop", client("", "N", "ping", "shop"));
    lacks("reports", client("", "N", "get", "shop"));

    assertThat(checks.objections())
        .singleElement()
        .asString()
        .contains("'shop'", "a:1 (last command: ping)", "set-user");
    assertThat(checks.warnings()).singleElement().asString().contains("'reports'");
  }

  @Test
  void eachSiteMayHaveItsOwnInternalLogins() {
    lacks("link", client("", "S", "replconf", "link"), client("", "N", "config|get", "link"));
    lacks("link", client("", "N", "info", "link")); // It replicates from a replica.
    lacks("watcher", client("sentinel-1234-cmd", "N", "publish", "watcher"));
    lacks("root", client("", "N", "client|list", "root"));
    lacks("admin", client("", "N", "ping", "admin"));

    assertThat(checks.objections()).isEmpty();
    assertThat(checks.warnings()).isEmpty();
  }

  @Test
  void applicationsMayShareTheLoginOfTheReplicas() {
    lacks("shared", client("", "S", "replconf", "shared"), client("", "b", "blpop", "shared"));
    lacks("default", client("", "S", "replconf", "default"), client("", "N", "ping", "default"));

    assertThat(checks.objections()).hasSize(2);
  }

  @Test
  void anApplicationMayHaveTheNameOfAStandardUser() {
    lacks("admin", client("", "N", "get", "admin"));

    assertThat(checks.objections()).hasSize(1);
  }

  @Test
  void aLoneServerMustHaveNoSentinels() {
    checks.findSentinels(client("shop", "N", "get", "default"));
    assertThat(checks.objections()).isEmpty();

    checks.findSentinels(client("sentinel-12ab34cd-cmd", "N", "ping", "default"));
    assertThat(checks.objections()).singleElement().asString().contains("source-sentinels");
  }

  @Test
  void scriptsThatCannotBeStoppedAreAnObjection() {
    String info = "redis_version:%s\r\nnumber_of_cached_scripts:2\r\n";
    checks.checkScripts(NodeInfo.parse(info.formatted("6.0.16")), NodeInfo.NONE);
    assertThat(checks.objections()).isEmpty();
    assertThat(checks.warnings()).singleElement().asString().contains("NOSCRIPT");

    checks.checkScripts(NodeInfo.parse(info.formatted("5.0.14")), NodeInfo.NONE);
    assertThat(checks.objections()).hasSize(1);
  }

  @Test
  void settingIsAnObjectionOnlyIfItLosesData() {
    compare(
        Map.of("timeout", "0", "protected-mode", "no"),
        Map.of("timeout", "5", "protected-mode", "yes"));
    assertThat(checks.objections()).isEmpty();
    assertThat(checks.warnings()).singleElement().asString().contains("timeout");

    compare(Map.of("appendonly", "yes", "save", ""), Map.of("appendonly", "no", "save", ""));
    assertThat(checks.objections()).singleElement().asString().contains("nothing to disk");
  }
}
