package io.sentinelha.cli.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.NodeConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.resp.Bytes;
import io.sentinelha.resp.Glob;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.server.rdb.RdbScanner;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RealServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore of few keys from a file in which every other key takes a second to skip. */
@NeedsRedis
final class RestoreSessionTest implements RestoreSession.Listener {

  private static final int SKIPPED = 20;

  @TempDir private Path directory;
  private long nanos;

  @Test
  void theConnectionIsNeverIdleForASecond() throws IOException {
    String others = "\0\5other\1v".repeat(SKIPPED / 2);
    Path path =
        Files.writeString(
            directory.resolve("backup"),
            "REDIS0009" + others + "\0\2k1\1v" + others + "\0\2k2\1v\377" + "\0".repeat(8),
            ISO_8859_1);
    RestoreScope scope =
        new RestoreScope(
            Optional.of(Glob.of(Bytes.utf8("k?"))),
            Optional.empty(),
            false,
            0,
            RequestSizes.of(List.of(), false));
    try (RealServer server = RealServer.start(directory);
        NodeConnection master = connect(server.port());
        BackupFile file = new BackupFile("backup", FileChannel.open(path))) {
      BackupContents contents =
          BackupContents.verify(file, scope, new PrintWriter(new StringWriter()));
      RestoreSession session =
          new RestoreSession(
              new RestorePlan(file, contents, scope, false), master, this, () -> nanos);

      assertThat(session.send(session.prepare()).restored()).isEqualTo(2);
      assertThat(master.texts("KEYS", "*")).containsExactlyInAnyOrder("k1", "k2");
      assertThat(RespClient.info(master.call("INFO")).get("total_commands_processed"))
          .asInt()
          .isGreaterThan(SKIPPED);
    }
  }

  private NodeConnection connect(int port) throws IOException {
    return SupervisorClient.ofProfile(
            Files.writeString(directory.resolve("profile"), "supervisors 127.0.0.1:" + port))
        .openDataNode(new Endpoint("127.0.0.1", port));
  }

  @Override
  public void onSkip() {
    nanos += 1_000_000_000;
  }

  @Override
  public void onCheckpoint(RestoreLog.Checkpoint checkpoint) {}

  @Override
  public void onRejected(RdbScanner.Key key) {}

  @Override
  public void onPart(long offset) {}
}
