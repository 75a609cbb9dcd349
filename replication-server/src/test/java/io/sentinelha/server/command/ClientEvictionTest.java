package io.sentinelha.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientEvictionTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"1mb", "1%"})
  void largestClientIsEvictedUnlessExempt(String limit) throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder, "--maxmemory", "100mb");
        RawClient spared = new RawClient(ours.port());
        RawClient greedy = new RawClient(ours.port())) {
      spared.call("CLIENT", "NO-EVICT", "on");
      for (RawClient client : List.of(spared, greedy)) {
        client.call("MULTI");
        client.call("SET", "a", "x".repeat(2 << 20));
      }
      ours.line("CONFIG SET maxmemory-clients " + limit);
      ReplicationTestNode.until(() -> ours.number("connected_clients") == 2);
      assertThat(ours.number("evicted_clients")).isEqualTo(1);
      assertThat(spared.call("EXEC")).isEqualTo("*1\r\n+OK\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SUBSCRIBE", "PSUBSCRIBE", "WATCH", "CLIENT TRACKING ON BCAST PREFIX"})
  @Slow
  void retainedNamesCountTowardsClientMemory(String command) throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder, "--maxmemory-clients", "200kb");
        RawClient greedy = new RawClient(ours.port())) {
      assertThatIOException()
          .isThrownBy(() -> {
            for (int i = 0; i < 300; i++) {
              greedy.call((command + " " + i + "x".repeat(1_000)).split(" "));
            }
          });
      assertThat(ours.number("evicted_clients")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE, UNSUBSCRIBE",
    "WATCH, UNWATCH",
    "CLIENT TRACKING ON BCAST PREFIX, CLIENT TRACKING OFF"
  })
  void releasedNamesNoLongerCount(String command, String undo) throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder, "--maxmemory-clients", "200kb");
        RawClient modest = new RawClient(ours.port())) {
      for (int i = 0; i < 300; i++) {
        modest.call((command + " " + i + "x".repeat(1_000)).split(" "));
        modest.call(undo.split(" "));
      }
      assertThat(ours.number("evicted_clients")).isZero();
    }
  }

  @Test
  void aRequestThatIsTooLargeIsNotRun() throws Exception {
    try (ReplicationTestNode ours =
            ReplicationTestNode.bundled(folder, "--maxmemory-clients", "1mb");
        RawClient greedy = new RawClient(ours.port())) {
      assertThatIOException().isThrownBy(() -> greedy.call("SET", "a", "x".repeat(2 << 20)));
      assertThat(ours.line("EXISTS a")).isEqualTo(":0\r\n");
    }
  }
}
