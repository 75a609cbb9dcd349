package io.sentinelha.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a SENTINEL SET that has both a shared and a local option. */
@SuppressWarnings("NullAway.Init") // Each test starts the supervisor with its own discovery.
final class ClusterWideCommandsTest {

  private static final String SCRIPT = "client-reconfig-script";

  @TempDir private Path directory;
  private final String node = "a@127.0.0.1:" + FreePorts.next();
  private Supervisor supervisor;
  private RespClient client;

  private void start(String discovery) throws Exception {
    Path script = Files.writeString(directory.resolve("script.sh"), "#!/bin/sh\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    int port = FreePorts.next();
    String lines =
        """
        port %d
        bind 127.0.0.1
        dir "%s"
        node.name %s
        cluster.secret 0123456789abcdef
        %s
        sentinel deny-scripts-reconfig no
        sentinel monitor m 127.0.0.1 %d 1
        """
            .formatted(port, directory, node, discovery, FreePorts.next());
    Path config = Files.writeString(directory.resolve("sentinel.conf"), lines);
    ConfigFile file = ConfigFile.open(ConfigSource.of(config.toString()), Supervisor::newId);
    supervisor = Supervisor.start(file, SupervisorObserver.NONE, new SupervisorTlsTest.Embedded());
    client = new RespClient(port, 60_000);
  }

  @AfterEach
  void stop() {
    client.close();
    supervisor.close();
  }

  private RespValue set() throws IOException {
    return client.call("SENTINEL", "SET", "m", SCRIPT, "script.sh", "parallel-syncs", "7");
  }

  private Map<String, String> master() throws IOException {
    return RespClient.toMap(client.call("SENTINEL", "MASTER", "m"));
  }

  @Test
  void aRefusedCommandChangesNothing() throws Exception {
    start("cluster.discovery static\ncluster.bootstrap-expect 2\ncluster.static.seeds " + node);

    assertThat(RespClient.text(set())).startsWith("NOQUORUM");

    client.call("SENTINEL", "FLUSHCONFIG"); // Answered after everything that the engine has queued.
    assertThat(master()).containsEntry("parallel-syncs", "1").doesNotContainKey(SCRIPT);
  }

  @Test
  void bothOptionsApplyBeforeTheReply() throws Exception {
    start("cluster.discovery manual");

    assertThat(RespClient.text(set())).isEqualTo("OK");

    assertThat(master()).containsEntry("parallel-syncs", "7").containsEntry(SCRIPT, "script.sh");
    assertThat(directory.resolve("sentinel.conf")).content().contains(SCRIPT);
  }
}
