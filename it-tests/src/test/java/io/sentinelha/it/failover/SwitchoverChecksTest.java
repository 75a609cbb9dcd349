package io.sentinelha.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.resp.client.RespClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line warns of a switchover after which the old master could not replicate. */
final class SwitchoverChecksTest {

  @TempDir private Path directory;

  @Test
  void aMasterWithoutMasterauthIsReportedBeforeASwitchoverAndAfterAForcedOne() throws Exception {
    try (ProcessGroup group = Product.group(5_000).withPasswords().start(directory)) {
      ServerProcess first = group.primary();
      try (RespClient master = group.connect(first)) {
        master.call("CONFIG", "SET", "masterauth", "");
      }

      expect(
          group,
          "doctor",
          6,
          "-p " + first.port + " CONFIG SET masterauth \"${REPLICATION_PASSWORD:?}\"");
      expect(group, "what-if --json", 0, "it has no masterauth");
      expect(group, "switchover mymaster", 1, "it has no masterauth");
      assertThat(group.master()).isEqualTo(first);

      expect(
          group,
          "switchover mymaster --force --timeout 3000",
          8,
          "has not started on 127.0.0.1:" + first.port + ".");
      assertThat(group.master()).isNotEqualTo(first);
    }
  }

  private void expect(ProcessGroup group, String line, int status, String text) throws Exception {
    Cli.Outcome outcome = Cli.at(group.supervisors().get(0).port, line + " --pass for-supervisors");
    assertThat(outcome.toString()).contains(text).doesNotContain(GroupBuilder.SECRETS.server());
    assertThat(outcome.status()).as(outcome.toString()).isEqualTo(status);
  }
}
