package io.sentinelha.cli.control;

import io.sentinelha.cli.base.ConnectionOptions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the peers and replicas of a master that a supervisor is connected to. */
final class RunningInstances {

  private RunningInstances() {}

  static List<ConnectionOptions> peers(ConnectionOptions supervisor, String master) {
    return running(supervisor, "SENTINELS", master)
        .map(
            peer ->
                supervisor.at(
                    peer.getOrDefault("ip", ""), Integer.parseInt(peer.getOrDefault("port", "0"))))
        .toList();
  }

  /** Counts only replicas whose link is up, because only those appear in the master's INFO. */
  static long replicas(ConnectionOptions supervisor, String master) {
    return running(supervisor, "REPLICAS", master)
        .filter(replica -> "ok".equals(replica.get("master-link-status")))
        .count();
  }

  private static Stream<Map<String, String>> running(
      ConnectionOptions supervisor, String list, String master) {
    return supervisor.request(list, master).maps().stream()
        .filter(
            instance -> !instance.getOrDefault("flags", "").matches(".*(s_down|disconnected).*"));
  }
}
