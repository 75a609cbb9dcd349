package io.sentinelha.it.proxy;

import static io.sentinelha.group.LocalGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

/** Waits until a group is ready for a switchover, and then requests it once. */
public final class Switchovers {
  private Switchovers() {}

  /** Performs a switchover once so many proxies are registered, and waits for their release. */
  public static void perform(ServerProcess leader, int proxies, String... options)
      throws IOException {
    int logged = leader.output().length();
    try (RespClient client = new RespClient(leader.port, RunningProxy.TIMEOUT_MILLIS)) {
      switchOver(client, proxies, options);
    }
    RunningProxy.until(() -> leader.output().indexOf("-proxy-hold ", logged) >= 0);
  }

  /** Performs a switchover in a group without proxies. */
  public static void perform(RespClient leader) throws IOException {
    switchOver(leader, 0);
  }

  private static void switchOver(RespClient leader, int proxies, String... options)
      throws IOException {
    RunningProxy.until(() -> isReady(leader, proxies));
    String[] command =
        Stream.concat(Stream.of("SENTINEL", "SWITCHOVER", NAME), Stream.of(options))
            .toArray(String[]::new);
    assertThat(RespClient.text(leader.call(command))).isEqualTo("OK");
  }

  private static boolean isReady(RespClient leader, int proxies) throws IOException {
    Map<String, String> master = RespClient.toMap(leader.call("SENTINEL", "MASTER", NAME));
    Map<String, String> linked =
        Map.of(
            "flags",
            "slave",
            "master-link-status",
            "ok",
            "master-port",
            master.getOrDefault("port", ""));
    return "master".equals(master.get("flags"))
        && RespClient.elements(leader.call("SENTINEL", "REPLICAS", NAME)).stream()
            .anyMatch(
                replica -> RespClient.toMap(replica).entrySet().containsAll(linked.entrySet()))
        && RespClient.elements(leader.call("SENTINEL", "PROXY", "LIST", NAME)).size() == proxies
        && "0".equals(RespClient.info(leader.call("INFO", "sentinel")).get("sentinel_tilt"));
  }
}
