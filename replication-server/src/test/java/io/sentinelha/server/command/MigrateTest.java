package io.sentinelha.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsLinux;
import io.sentinelha.testkit.NeedsRedis;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests MIGRATE to redis-server: only keys that the target accepted are deleted. */
final class MigrateTest {
  @TempDir private Path folder;

  @Test
  @NeedsRedis
  void keysRejectedByTheTargetStayOnSourceAndReplica() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode replica = ReplicationTestNode.real(folder.resolve("replica"));
        ReplicationTestNode target = ReplicationTestNode.real(folder.resolve("target"))) {
      replica.follow(ours).linked();
      ours.call("SET", "a", "x".repeat(3 << 20), "EX", "1000");
      ours.line("HSET b f 1");
      target.line("SET b taken");
      assertThat(
              ours.call(
                  "MIGRATE",
                  "127.0.0.1",
                  "" + target.port(),
                  "",
                  "0",
                  "30000",
                  "KEYS",
                  "b",
                  "none",
                  "a"))
          .contains("BUSYKEY");
      assertThat(ours.line("KEYS *")).isEqualTo("*1\r\n$1\r\nb\r\n");
      assertThat(target.line("STRLEN a")).isEqualTo(":3145728\r\n");
      assertThat(target.line("PERSIST a")).isEqualTo(":1\r\n");
      String migrate = "MIGRATE 127.0.0.1 " + target.port();
      assertThat(ours.line(migrate + " b 99 30000 REPLACE")).contains("out of range");
      assertThat(ours.line(migrate + " b 0 30000 REPLACE COPY")).isEqualTo("+OK\r\n");
      assertThat(ours.line(migrate + " a 0 30000")).isEqualTo("+NOKEY\r\n");
      assertThat(target.line("HGETALL b")).isEqualTo(ours.line("HGETALL b")).contains("f");
      replica.caughtUpWith(ours);
      assertThat(replica.digest()).isEqualTo(ours.digest());
    }
  }

  @Test
  @NeedsLinux
  void theTargetSeesTheSourceAddress() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder, "--bind-source-addr", "127.0.0.2");
        ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ours.line("SET a 1");
      ours.line("MIGRATE 127.0.0.1 " + target.getLocalPort() + " a 0 50");

      try (Socket seen = target.accept()) {
        assertThat(seen.getInetAddress().getHostAddress()).isEqualTo("127.0.0.2");
      }
    }
  }

  @Test
  void aSilentTargetLeavesTheKeyAndNoPasswordInTheSlowLog() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder);
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ours.line("SET a 1");
      assertThat(
              ours.line("MIGRATE 127.0.0.1 " + silent.getLocalPort() + " a 0 50 AUTH2 me secret"))
          .startsWith("-IOERR");
      assertThat(ours.line("EXISTS a")).isEqualTo(":1\r\n");
      assertThat(ours.line("SLOWLOG GET")).contains("MIGRATE").doesNotContain("secret");
    }
  }

  @Test
  void aPasswordOrKeyThatLooksLikeAnOptionHidesNoKey() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder)) {
      assertThat(ours.line("COMMAND GETKEYS MIGRATE h 1 a 0 0 AUTH KEYS COPY"))
          .isEqualTo("*1\r\n$1\r\na\r\n");
      assertThat(
              ours.call(
                  "COMMAND", "GETKEYS", "MIGRATE", "h", "1", "", "0", "0", "KEYS", "a", "KEYS",
                  "b"))
          .startsWith("*3\r\n$1\r\na");
    }
  }
}
