package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares statistics and logs with those of redis-server. */
@NeedsRedis
final class CountersTest {

  @TempDir private Path folder;

  private ReplicationTestNode start(boolean isOurs) throws Exception {
    return isOurs ? ReplicationTestNode.bundled(folder) : ReplicationTestNode.real(folder);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCommandThatWaitedCountsOnce(boolean isOurs) throws Exception {
    try (ReplicationTestNode server = start(isOurs);
        RawClient waiting = new RawClient(server.port())) {
      String id = waiting.call("CLIENT", "ID").substring(1).trim();
      for (String end : List.of("RPUSH list 1", "CLIENT UNBLOCK " + id + " ERROR")) {
        waiting.send("BLPOP", "list", "0");
        ReplicationTestNode.until(() -> server.info("blocked_clients").equals("1"));
        server.line(end);
        waiting.receive();
      }
      assertThat(server.line("INFO commandstats"))
          .containsPattern("blpop:calls=2,.*failed_calls=1");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedLoginIsLoggedAsItWasTyped(boolean isOurs) throws Exception {
    try (ReplicationTestNode server = start(isOurs)) {
      server.line("Auth nobody wrong");
      assertThat(server.line("ACL LOG")).contains("object\r\n$4\r\nAuth\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theCommandsOfAScriptAreInTheSlowLog(boolean isOurs) throws Exception {
    try (ReplicationTestNode server = start(isOurs)) {
      server.line("CONFIG SET slowlog-log-slower-than 0");
      server.call("EVAL", "return redis.call('strlen', 'k')", "0");
      assertThat(server.line("SLOWLOG GET")).contains("\nstrlen\r");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void flushallSavesAndLeavesNoChanges(boolean isOurs) throws Exception {
    try (ReplicationTestNode server = start(isOurs)) {
      server.call("CONFIG", "SET", "save", "900 1");
      server.line("SET k 1");
      server.line("FLUSHALL");
      assertThat(server.info("rdb_changes_since_last_save")).isEqualTo("0");
    }
  }
}
