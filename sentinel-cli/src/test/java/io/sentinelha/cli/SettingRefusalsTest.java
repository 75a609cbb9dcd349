package io.sentinelha.cli;

import static io.sentinelha.cli.SupervisedGroup.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.acl.StandardUser;
import io.sentinelha.testkit.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that harm no replica or supervisor, but would stop or endanger confirmed writes. */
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
        eventually(
            () -> change(group, rule).err().contains("the proxy 127.0.0.1:6380 could no longer"));
      }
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
    return group.cli("set-user", "--dry-run", "proxy", rule);
  }

  @Test
  void aLosslessGroupKeepsRequiringATerm() throws Exception {
    try (SupervisedGroup group = SupervisedGroup.start(directory, Optional.empty())) {
      group.supervisors.get(0).run("SENTINEL SET m write-safety lossless");
      eventually(
          () -> !group.onAll("CONFIG GET sync-requires-term").contains("sync-requires-term no"));

      assertThat(group.cli("set-server", "sync-requires-term", "no", "--yes").err())
          .contains("nothing was changed", "lower write-safety");
    }
  }
}
