package io.sentinelha.cli;

import static io.sentinelha.cli.Training.TIMEOUT_MILLIS;
import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.Await;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.group.Node;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Takes a supervisor through each kind of failover while its class data archive is recorded. Code
 * that is missing from the archive is loaded during the first real failover, while clients wait.
 *
 * @param trainee the port of that supervisor
 */
record TrainingFailovers(JvmGroup group, int trainee) {

  private static final String DETECT_CRASH =
      "sentinel connection-refused-down-after-milliseconds " + NAME + " 200";

  /** Only a crash counts as a failure, so that a busy machine causes no extra failover. */
  static final GroupSettings SETTINGS =
      GroupSettings.DEFAULT.withDownAfterMillis(30_000).withSupervisorLines(DETECT_CRASH);

  /** The sentinel.conf of the supervisor in training. */
  static List<String> configuration(JvmGroup group, int port) {
    return List.of(
        "bind 127.0.0.1",
        "port " + port,
        "sentinel monitor " + NAME + " 127.0.0.1 " + group.master().port() + " 2",
        "sentinel failover-timeout " + NAME + " " + SETTINGS.failoverTimeoutMillis(),
        DETECT_CRASH);
  }

  void run() throws IOException, InterruptedException {
    for (String query :
        List.of(
            "PING",
            "INFO",
            "SENTINEL MASTERS",
            "SENTINEL SENTINELS " + NAME,
            "SENTINEL GET-MASTER-ADDR-BY-NAME " + NAME,
            "SUBSCRIBE +switch-master")) {
      call(trainee, query);
    }
    call(awaitHealthyMaster().port(), "SET key value");
    call(trainee, "SENTINEL STATUS");
    switchOver(group.supervisors().get(0).port());
    switchOver(trainee);

    setOnPeers("quorum 9"); // The peers still vote, but only the trainee becomes a candidate.
    Node crashed = awaitHealthyMaster();
    crashed.kill();
    group.awaitFailover(crashed);
    crashed.restart();
    awaitHealthyMaster();

    setOnPeers("write-safety lossless");
    call(trainee, "SENTINEL SET " + NAME + " write-safety lossless");
    switchOver(trainee);
  }

  private void switchOver(int leader) {
    Await.until(
        "the supervisor on port " + leader + " completes a switchover",
        TIMEOUT_MILLIS,
        () -> RespClient.text(call(leader, "SENTINEL SWITCHOVER " + NAME)).equals("OK"));
    awaitHealthyMaster();
  }

  private void setOnPeers(String setting) throws IOException {
    for (Node peer : group.supervisors()) {
      call(peer.port(), "SENTINEL SET " + NAME + " " + setting);
    }
  }

  private Node awaitHealthyMaster() {
    Await.until("the supervisor sees a healthy group", TIMEOUT_MILLIS, this::isHealthy);
    return group.master();
  }

  private boolean isHealthy() throws IOException {
    String port = Integer.toString(group.master().port());
    String peers = Integer.toString(group.supervisors().size());
    List<RespValue> replicas = RespClient.elements(call(trainee, "SENTINEL REPLICAS " + NAME));
    Map<String, String> linked =
        Map.of("flags", "slave", "master-port", port, "master-link-status", "ok");
    return has(
            call(trainee, "SENTINEL MASTER " + NAME),
            Map.of("flags", "master", "port", port, "num-other-sentinels", peers))
        && replicas.size() == group.servers().size() - 1
        && replicas.stream().allMatch(replica -> has(replica, linked));
  }

  private static boolean has(RespValue reply, Map<String, String> fields) {
    return RespClient.toMap(reply).entrySet().containsAll(fields.entrySet());
  }

  private static RespValue call(int port, String command) throws IOException {
    try (RespClient client = new RespClient(port, TIMEOUT_MILLIS)) {
      client.send(command.split(" "));
      RespValue reply = client.receive(TIMEOUT_MILLIS);
      if (reply instanceof RespValue.ErrorReply error) {
        throw new IOException(command + " on port " + port + " failed: " + error.message());
      }
      return reply;
    }
  }
}
