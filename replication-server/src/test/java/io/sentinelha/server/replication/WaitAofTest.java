package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.ServerBinary;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** WAITAOF counts a copy only after its fsync. */
final class WaitAofTest {

  private static final String[] NEVER_SYNCS = {"--appendonly", "yes", "--appendfsync", "no"};

  @TempDir Path folder;

  private static String counts(int local, int replicas) {
    return "*2\r\n:" + local + "\r\n:" + replicas + "\r\n";
  }

  @Test
  void eachCopyCountsAfterItsFsync() throws Exception {
    try (ReplicationTestNode master =
            ReplicationTestNode.bundled(folder.resolve("m"), NEVER_SYNCS);
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(folder.resolve("r"), NEVER_SYNCS);
        RawClient client = new RawClient(master.port())) {
      replica.follow(master);
      ReplicationTestNode.until(() -> master.line("WAITAOF 0 1 100").equals(counts(1, 1)));
      client.call("SET", "k", "v");
      replica.caughtUpWith(master);
      assertThat(client.call("WAITAOF", "1", "1", "300")).isEqualTo(counts(0, 0));

      client.send("WAITAOF", "1", "0", "0");
      master.line("CONFIG SET appendfsync everysec");
      assertThat(client.receive()).isEqualTo(counts(1, 0));

      client.send("WAITAOF", "1", "1", "0");
      replica.line("CONFIG SET appendfsync everysec");
      assertThat(client.receive()).isEqualTo(counts(1, 1));

      replica.line("CONFIG SET appendonly no");
      ReplicationTestNode.until(() -> client.call("WAITAOF", "0", "0", "0").equals(counts(1, 0)));
      assertThat(replica.line("WAITAOF 0 0 0"))
          .startsWith("-ERR WAITAOF cannot be used with replica");
    }
  }

  @NeedsRedis
  @ParameterizedTest
  @CsvSource({"REDIS_8,true", "VALKEY_9,false"})
  void worksWithNewerServers(ServerBinary binary, boolean isMaster) throws Exception {
    try (RealServer real =
            RealServer.start(
                binary, folder, "--appendonly", "yes", "--repl-diskless-sync-delay", "0");
        ReplicationTestNode bundled =
            ReplicationTestNode.bundled(folder.resolve("bundled"), "--appendonly", "yes");
        RawClient master = new RawClient(isMaster ? real.port() : bundled.port());
        RawClient replica = new RawClient(isMaster ? bundled.port() : real.port())) {
      replica.call(
          "REPLICAOF", "127.0.0.1", Integer.toString(isMaster ? real.port() : bundled.port()));
      ReplicationTestNode.until(() -> replica.call("ROLE").contains("connected"));
      master.call("SET", "k", "v");
      ReplicationTestNode.until(() -> master.call("WAITAOF", "1", "1", "500").equals(counts(1, 1)));
    }
  }
}
