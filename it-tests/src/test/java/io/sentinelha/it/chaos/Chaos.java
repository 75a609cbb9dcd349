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

/** A fresh group in containers for every story. */
final class Chaos {

  /** With these the supervisors know each other by name, too, and keep a list of members. */
  static final String[] MEMBERS = {
    ContainerGroup.BY_NAME,
    "node.name sup@supervisor{n}.group",
    "cluster.secret nobody-guesses-that",
    "cluster.discovery static",
    "cluster.static.seeds sup@supervisor0.group,sup@supervisor1.group,sup@supervisor2.group",
    "cluster.retry 500ms"
  };

  private static final int FAILOVER_TIMEOUT_MILLIS = 20_000;

  /** What happens to a group, and what must be true afterwards. */
  @FunctionalInterface
  interface Story {
    void tell(ContainerGroup group) throws Exception;
  }

  private Chaos() {}

  /**
   * Tells a story on redis-server. When it does not end well, prints what the supervisors logged.
   *
   * @param more lines for every supervisor's configuration
   */
  static void with(int downAfterMillis, Story story, String... more) throws Exception {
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
        story.tell(group);
      } catch (Exception | AssertionError e) {
        group
            .supervisors()
            .forEach(node -> System.err.println("---- " + node.name + "\n" + node.output()));
        throw e;
      }
    }
  }

  /** A machine that builds and tests stalls at times; nobody wants to wait half a minute for it. */
  static void shortenTilt(ContainerGroup group) throws IOException {
    for (ContainerNode supervisor : group.supervisors()) {
      order(supervisor, "SENTINEL", "DEBUG", "tilt-period", "2000");
    }
  }

  static void order(ContainerNode supervisor, String... words) throws IOException {
    try (RespClient client = supervisor.connect()) {
      client.send(words);
      assertThat(RespClient.text(client.receive(FAILOVER_TIMEOUT_MILLIS)))
          .as(String.join(" ", words))
          .isEqualTo("OK");
    }
  }

  /** The fields of the master as a supervisor shows them. */
  static Map<String, String> primaryView(ContainerNode supervisor) throws IOException {
    try (RespClient client = supervisor.connect()) {
      return RespClient.toMap(client.call("SENTINEL", "MASTER", ContainerGroup.NAME));
    }
  }
}
