package io.sentinelha.it.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Resources;
import io.sentinelha.it.Standalone;
import io.sentinelha.it.Waits;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One standby of a lone Redis, whose source is not as plain as it looks. */
final class TrueCopyTest {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @RegisterExtension final Resources resources = new Resources();

  private Site site;
  private SiteGroup source;
  private SiteGroup group;
  private ServerProcess master;
  private Operator operator;

  @BeforeEach
  void startBothSides() throws IOException {
    site = resources.add(Site.supervised(directory.resolve("new")));
    source = resources.add(new SiteGroup(Site.unsupervised(directory.resolve("old")), "orders"));
    source.start(
        Product.REDIS_SERVER,
        1,
        "rename-command DEL ops-del",
        "shutdown-timeout 3600",
        "repl-ping-replica-period 3600",
        "repl-timeout 7200",
        "user link on >secret-of-link +@all");
    master = source.master();
    group = resources.add(new SiteGroup(site, "orders")).start(Product.REDIS_SERVER, 2);
    group.startProxy(
        List.of(
            "source-server 127.0.0.1:" + master.port,
            "source-user link",
            "source-pass secret-of-link"));
    source.fill(1);
    group.awaitHealthy();
    operator = new Operator(group, source);
  }

  /** The steps share their processes, whose start takes most of the time. */
  @Test
  void standbyStaysATrueCopyOrSaysSo() throws Exception {
    site.ok(group.master(), "CONFIG SET replica-read-only no");
    assertThat(operator.refused("follow")).contains("replica-read-only yes");
    site.ok(group.master(), "CONFIG SET replica-read-only yes");
    ServerProcess reports = group.nodes.get(1);
    site.ok(reports, "CONFIG SET replica-read-only no replica-priority 0");
    operator.run("follow --dry-run");
    site.ok(reports, "CONFIG SET replica-read-only yes replica-priority 100");
    operator.run("follow");
    assertThat(site.info(master, "sync_full")).isEqualTo("1");

    writableHeadIsReported();
    skippedCommandNeedsAFullSync();
    proxyWithAnotherSourceForwardsNothing();
    changedPasswordIsReportedWhileTheLinkIsUp();
    sourceShutsDownWithoutWaitingForTheLink();
    writeToAMissingDatabaseStopsTheLink();
  }

  private void writableHeadIsReported() throws IOException {
    site.ok(group.master(), "CONFIG SET replica-read-only no");
    awaitStatus("standby-writable");
    site.ok(group.master(), "CONFIG SET replica-read-only yes");
    Waits.until("the finding ends", () -> !status().contains("standby-writable"));
  }

  private void skippedCommandNeedsAFullSync() throws IOException {
    site.call(master, "ops-del key:0:0");
    awaitStatus("standby-incomplete");
    site.ok(group.master(), "CONFIG RESETSTAT");
    assertThat(operator.refused("switchover --dry-run"))
        .contains("--discard")
        .doesNotContain("promote");

    // A snapshot at the present offset would leave the head's replica with its data.
    assertThat(operator.attempt("follow --discard --yes --timeout 1s").status()).isEqualTo(8);
    Waits.until(
        "the link waits for a write", () -> !site.info(master, "sync_partial_ok").equals("0"));
    site.ok(master, "CONFIG SET repl-ping-replica-period 1");
    operator.run("follow");

    group.assertKeysOnEveryNode(source.keyCount());
    assertThat(site.info(master, "sync_full")).isEqualTo("2");
    Waits.until("the finding ends", () -> !status().contains("standby-incomplete"));
  }

  private void proxyWithAnotherSourceForwardsNothing() throws Exception {
    SiteGroup other =
        resources.add(new SiteGroup(source.site, "other")).start(Product.REDIS_SERVER, 1);
    List<Integer> ports = Ports.free(2);
    String options =
        "--master orders --port %d --standby-port %d --sentinels %s --source-server 127.0.0.1:%d"
                .formatted(
                    ports.get(0),
                    ports.get(1),
                    SiteGroup.addresses(site.supervisorPorts()),
                    other.master().port)
            + " --source-forward yes --io-threads 1 --sentinel-pass %1$s --masterauth %1$s --source-pass %1$s"
                .formatted(Site.PASSWORD);
    try (ProxyServer proxy = ProxyServer.start(ProxyConfig.of(List.of(options.split(" "))))) {
      awaitStatus("forwards no clients");
      assertThat(proxy.status().get(0).available()).isFalse();
    }
    site.ok(group.proxy().orElseThrow(), "SET forwarded 1");
  }

  private void changedPasswordIsReportedWhileTheLinkIsUp() throws IOException {
    site.ok(master, "ACL SETUSER link resetpass >another");
    awaitStatus("WRONGPASS");

    assertThat(status()).contains("standby-login", "source-pass").doesNotContain("secret-of");
    assertThat(group.status("head-link")).isEqualTo("up");
    site.ok(master, "ACL SETUSER link >secret-of-link");
  }

  private void sourceShutsDownWithoutWaitingForTheLink() throws IOException {
    try (RespClient client = site.connect(master.port)) {
      client.send("SHUTDOWN");
      Waits.until("the source has saved and ended", () -> !master.isAlive());
    }
  }

  private void writeToAMissingDatabaseStopsTheLink() throws Exception {
    Files.writeString(
        Standalone.conf(source.home(0)), "\ndatabases 32\n", StandardOpenOption.APPEND);
    source.startNodes();
    group.awaitCopyOf(source);
    try (RespClient client = site.connect(master.port)) {
      client.call("SELECT", "20");
      client.call("SET", "forwarded", "2");
    }
    awaitStatus("database 20");

    assertThat(site.text(group.master(), "GET forwarded")).isEqualTo("1");
  }

  private String status() throws IOException {
    return site.text(site.supervisors.get(0), "SENTINEL STATUS");
  }

  private void awaitStatus(String text) {
    Waits.until("the status has " + text, () -> status().contains(text));
  }
}
