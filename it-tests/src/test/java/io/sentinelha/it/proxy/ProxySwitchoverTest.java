package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.TIMEOUT_MILLIS;
import static io.sentinelha.it.proxy.RunningProxy.call;
import static io.sentinelha.resp.client.RespClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.ServerBinary;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Switchovers and a crash behind two proxies, on real processes. For a long run, set {@code
 * -Dproxy.switchovers=100} and {@code -Dproxy.servers} to BUNDLED or a name from {@link
 * ServerBinary}. {@code -Dproxy.safety} sets write-safety.
 */
@NeedsRedis
final class ProxySwitchoverTest {
  private static final int SWITCHOVERS = Soak.count("proxy.switchovers", 3, 20);
  private static final String SERVERS = System.getProperty("proxy.servers", "REDIS");
  private static final String SAFETY = System.getProperty("proxy.safety", "none");

  @Test
  void clientsNoticeNoSwitchoverAndSurviveACrash(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    int port = FreePorts.next();
    int metricsPort = FreePorts.next();
    try (ProcessGroup group = startGroup(directory);
        RunningProxy other = RunningProxy.start(group);
        ServerProcess proxy = launch(group, directory, port, metricsPort)) {
      RunningProxy.awaitRegistered(group, 2);
      switchUnderLoad(group, port, other.port());
      assertThat(group.supervisors().get(0).output()).contains("+proxy-prepare");
      crash(group, port);

      try (var page =
          URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL().openStream()) {
        assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
            .contains(
                "sentinel_proxy_master_up{master=\"mymaster\"}",
                "reason=\"outcome_unknown\"",
                "sentinel_proxy_abandoned_moves_total");
      }
      assertThat(proxy.terminate(60)).isZero();
    }
  }

  private static ProcessGroup startGroup(Path directory) throws IOException {
    List<List<String>> servers =
        SERVERS.equals("BUNDLED")
            ? DataServers.BUNDLED.commands()
            : ProcessGroup.alike(List.of(ServerBinary.valueOf(SERVERS).path(), "{conf}"));
    return Product.group(5_000)
        .servers(servers)
        .lines("sentinel write-safety mymaster " + SAFETY)
        .start(directory);
  }

  private static ServerProcess launch(ProcessGroup group, Path directory, int port, int metricsPort)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(Product.launcher(), "proxy"));
    command.addAll(RunningProxy.arguments(group, port));
    command.addAll(List.of("--metrics-port", Integer.toString(metricsPort)));
    return ServerProcess.start(command, directory, "proxy", port);
  }

  private static void switchUnderLoad(ProcessGroup group, int onePort, int otherPort)
      throws Exception {
    List<Long> stalls = new ArrayList<>();
    try (ProxyWorkload workload = new ProxyWorkload(onePort, otherPort)) {
      for (int i = 0; i < SWITCHOVERS; i++) {
        workload.awaitProgressMillis();
        Switchovers.perform(group.supervisors().get(i % ProcessGroup.NODES), 2);
        stalls.add(workload.awaitProgressMillis());
        group.heal();
      }
    }
    stalls.sort(null);
    System.out.printf(
        "%s: %d switchovers, stall median %d ms, longest %d ms%n",
        SERVERS, SWITCHOVERS, stalls.get(SWITCHOVERS / 2), stalls.get(SWITCHOVERS - 1));
  }

  /** A stopped process is as silent as a vanished machine. */
  private static void crash(ProcessGroup group, int port) throws Exception {
    try (RespClient writer = new RespClient(port, TIMEOUT_MILLIS);
        RespClient reader = new RespClient(port, TIMEOUT_MILLIS)) {
      call(writer, "PING");
      call(reader, "PING");
      ServerProcess silent = group.master();
      silent.pause();
      writer.send("INCR", "doubtful");
      reader.send("ECHO", "resent");

      assertThat(text(writer.receive(TIMEOUT_MILLIS))).startsWith("UNCONFIRMED");
      assertThat(text(reader.receive(TIMEOUT_MILLIS))).isEqualTo("resent");
      assertThat(call(writer, "INCR", "doubtful")).isEqualTo(new RespValue.Int(1));

      silent.kill();
      group.heal();
      group.killMaster();
      assertThat(text(call(reader, "ECHO", "held"))).isEqualTo("held");
      assertThat(text(call(writer, "SET", "after", "crash"))).isEqualTo("OK");
    }
  }
}
