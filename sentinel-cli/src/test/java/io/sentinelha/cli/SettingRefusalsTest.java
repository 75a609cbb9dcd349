package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.testkit.Slow;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that leave open connections working, but would stop or endanger confirmed writes. */
@Slow
final class SettingRefusalsTest {

  @TempDir private Path directory;

  @Test
  void aProxyKeepsTheRightsThatItUses() throws Exception {
    try (SupervisedGroup group =
        SupervisedGroup.start(
            directory,
            Optional.empty(),
            "user proxy on >p +get " + StandardUser.PROXY.rulesOnDataNodes(true))) {
      for (String rule : List.of("resetchannels", "-wait", "-info", "off")) {
        // A registration expires, so it may have to be repeated.
        until(() -> change(group, rule).err().contains("the proxy 127.0.0.1:6380 could no longer"));
      }
      until(() ->
          change(group, "resetpass >q").err().contains("password of the proxy 127.0.0.1:6380"));
      assertThat(change(group, ">q").status()).isZero();
      assertThat(change(group, "-get").status()).isZero();
    }
  }

  private static CliResult change(SupervisedGroup group, String rule) throws IOException {
    group
        .supervisors
        .get(0)
        .run(
            "SENTINEL PROXY REPORT m p 127.0.0.1:6380 east 0 0 0",
            "SENTINEL PROXY HEALTH m p wait-replicas 1 user proxy");
    return group.cli("set-user", ("--dry-run proxy " + rule).split(" "));
  }

  @Test
  void onlyALosslessGroupAsksBeforeItSyncsLessOften() throws Exception {
    try (SupervisedGroup group =
        SupervisedGroup.start(
            directory, Optional.empty(), "appendonly yes", "appendfsync always")) {
      assertThat(group.cli("set-server", "appendfsync", "no", "--dry-run").err())
          .contains("dry run")
          .doesNotContain("power cut");
      group.supervisors.get(0).run("SENTINEL SET m write-safety lossless");

      for (String change : List.of("appendfsync EVERYSEC", "no-appendfsync-on-rewrite yes")) {
        assertThat(group.cli("set-server", change.split(" ")).err()).contains("power cut", "--yes");
      }
      assertThat(group.onAll("CONFIG GET appendfsync")).containsOnly("appendfsync always");
    }
  }

  @Test
  void aSecondRunDoesNotSpreadATlsSettingWithWhichAReplicaHasNoLink() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(directory, Optional.empty())) {
      // The master has no TLS port, so this ends the link as a bad certificate would.
      TestAuthority own = TestAuthority.loopback(directory, "node");
      group
          .servers
          .get(1)
          .run(
              "CONFIG SET tls-cert-file %s tls-ca-cert-file %1$s tls-key-file %s"
                  .formatted(own.certificateFile(), own.keyFile()),
              "CONFIG SET tls-replication yes",
              "CLIENT KILL TYPE master");

      assertThat(group.cli("set-server", "tls-cert-file", "" + own.certificateFile()).err())
          .contains(
              "nothing was changed",
              "has this value already",
              "sentinel set-server m tls-cert-file ''");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lossless", "linearizable"})
  void aLosslessGroupKeepsRequiringATerm(String level) throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(directory, Optional.empty())) {
      group.supervisors.get(0).run("SENTINEL SET m write-safety " + level);
      until(() -> !group.onAll("CONFIG GET sync-requires-term").contains("sync-requires-term no"));

      assertThat(group.cli("set-server", "sync-requires-term", "no", "--yes").err())
          .contains("nothing was changed", "lower write-safety");
    }
  }
}
