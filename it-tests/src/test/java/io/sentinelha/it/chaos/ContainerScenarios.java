package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ContainerGroup;
import io.sentinelha.group.ContainerNode;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a test scenario against a new group of containers. */
final class ContainerScenarios {

  /** Directives that make the supervisors a cluster with static discovery by host name. */
  static final String[] MEMBERS = {
    ContainerGroup.BY_NAME,
    "node.name sup@supervisor{n}.group",
    "cluster.secret nobody-guesses-that",
    "cluster.discovery static",
    "cluster.static.seeds sup@supervisor0.group,sup@supervisor1.group,sup@supervisor2.group",
    "cluster.retry 500ms"
  };

  private static final int FAILOVER_TIMEOUT_MILLIS = 20_000;

  /** The faults and assertions of one test. */
  @FunctionalInterface
  interface ContainerScenario {
    void run(ContainerGroup group) throws Exception;
  }

  private ContainerScenarios() {}

  /**
   * Runs a scenario with redis-server nodes, and prints the supervisors' logs if it fails.
   *
   * @param more lines for every supervisor's configuration
   */
  static void with(int downAfterMillis, ContainerScenario scenario, String... more)
      throws Exception {
    Images images = Images.make();
    GroupSettings settings =
        new GroupSettings(
            downAfterMillis, FAILOVER_TIMEOUT_MILLIS, List.of(more), List.of(), Optional.empty());
    try (ContainerGroup group =
        ContainerGroup.start(
            new ContainerGroup.Images(images.supervisor(), images.redis(), images.network()),
            settings)) {
      shortenTilt(group);
      try {
        scenario.run(group);
      } catch (Exception | AssertionError e) {
        group
            .supervisors()
            .forEach(node -> System.err.println("---- " + node.name + "\n" + node.output()));
        throw e;
      }
    }
  }

  /** A loaded machine can trigger TILT mode, which by default would delay the test by 30 s. */
  static void shortenTilt(ContainerGroup group) throws IOException {
    for (ContainerNode supervisor : group.supervisors()) {
      sendExpectingOk(supervisor, "SENTINEL", "DEBUG", "tilt-period", "2000");
    }
  }

  static void sendExpectingOk(ContainerNode supervisor, String... words) throws IOException {
    try (RespClient client = supervisor.connect()) {
      client.send(words);
      assertThat(RespClient.text(client.receive(FAILOVER_TIMEOUT_MILLIS)))
          .as(String.join(" ", words))
          .isEqualTo("OK");
    }
  }

  /** The reply of one supervisor to SENTINEL MASTER. */
  static Map<String, String> masterView(ContainerNode supervisor) throws IOException {
    try (RespClient client = supervisor.connect()) {
      return RespClient.toMap(client.call("SENTINEL", "MASTER", ContainerGroup.NAME));
    }
  }
}
