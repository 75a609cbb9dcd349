package io.sentinelha.cli;

import static io.sentinelha.group.LocalGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.group.Node;
import io.sentinelha.resp.client.RespClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stop verdict of a running lossless group, and the handover that follows it. */
final class WaitAndHandoverTest {

  /** Only a switchover changes the master within this test. */
  private static final GroupSettings SETTINGS =
      GroupSettings.DEFAULT
          .withDownAfterMillis(600_000)
          .withSupervisorLines("sentinel write-safety " + NAME + " lossless")
          .withServerLines("sync-replicas 1", "sync-requires-term yes", "shutdown-timeout 120");

  @Test
  void aStoppingMasterWaitsForItsReplicasAndHandsOver() throws Exception {
    try (JvmGroup group = JvmGroup.start(SETTINGS)) {
      CliResult ready = await(group, "--timeout", "2m");
      assertThat(ready.status()).as(ready.err()).isZero();
      Node master = group.master();
      List<Node> replicas = group.servers().stream().filter(node -> !node.equals(master)).toList();

      replicas.get(0).kill();
      CliResult needed =
          await(group, "--node", "127.0.0.1:" + replicas.get(1).port(), "--timeout", "0");
      assertThat(needed.status()).isEqualTo(5);
      assertThat(needed.err()).contains(replicas.get(0).port() + " does not");

      try (RespClient client = group.connect(master)) {
        client.send("SHUTDOWN", "NOSAVE");
        replicas.get(0).restart();
        assertThat(group.awaitFailover(master)).isIn(replicas);
      }
    }
  }

  private static CliResult await(JvmGroup group, String... options) {
    List<String> words = new ArrayList<>(List.of("wait", NAME));
    words.addAll(List.of("-p", Integer.toString(group.supervisors().get(0).port())));
    words.addAll(List.of(options));
    return CliResult.of(words.toArray(String[]::new));
  }
}
