package io.sentinelha.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that function libraries can be called, and survive replication and the AOF. */
@NeedsRedis
final class CompiledLibrariesTest {

  @TempDir private Path folder;
  private ReplicationTestNode master;

  @BeforeEach
  void start() throws Exception {
    master = ReplicationTestNode.real(folder.resolve("master"));
    load(master, "fixed", "old");
    load(master, "gone", "1");
  }

  @AfterEach
  void stop() throws Exception {
    master.close();
  }

  private static void load(ReplicationTestNode server, String name, String result)
      throws Exception {
    String source =
        "#!lua name=%s\nredis.register_function('%s', function() return '%s' end)"
            .formatted(name, name, result);
    assertThat(server.call("FUNCTION", "LOAD", "REPLACE", source)).contains(name);
  }

  private void change() throws Exception {
    load(master, "fixed", "new");
    load(master, "added", "1");
    assertThat(master.line("FUNCTION DELETE gone")).isEqualTo("+OK\r\n");
  }

  /** Asserts that a Redis replica of this server has the master's libraries and can call them. */
  private void assertInherited(ReplicationTestNode ours) throws Exception {
    assertThat(ours.line("FCALL fixed 0")).isEqualTo("$3\r\nnew\r\n");
    try (ReplicationTestNode heir = ReplicationTestNode.real(folder.resolve("heir"))) {
      heir.follow(ours).linked();
      assertThat(heir.line("FUNCTION LIST")).doesNotContain("gone").contains("added", "fixed");
      heir.line("REPLICAOF NO ONE");
      assertThat(heir.line("FCALL fixed 0")).isEqualTo("$3\r\nnew\r\n");
    }
  }

  @Test
  void libraryChangesAfterTheFullSyncAreReplicated() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"))) {
      ours.follow(master).caughtUpWith(master);
      change();
      ours.caughtUpWith(master);
      ours.line("REPLICAOF NO ONE");
      assertThat(ours.info("number_of_libraries")).isEqualTo("2");
      assertInherited(ours);
    }
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION DELETE gone,REPLACE", "PING,FLUSH", "FUNCTION FLUSH SYNC,APPEND"})
  void restoredLibrariesAreReplicated(String before, String policy) throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode other = ReplicationTestNode.real(folder.resolve("other"))) {
      ours.follow(master).caughtUpWith(master);
      load(other, "fixed", "new");
      load(other, "added", "1");
      String dump = other.line("FUNCTION DUMP");
      String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
      master.line(before);
      assertThat(master.call("FUNCTION", "RESTORE", payload, policy)).isEqualTo("+OK\r\n");
      ours.caughtUpWith(master);
      ours.line("REPLICAOF NO ONE");
      assertInherited(ours);
    }
  }

  @ParameterizedTest
  @CsvSource({"yes,false", "yes,true", "no,false", "no,true"})
  void librariesSurviveInTheAof(String preamble, boolean rewritten) throws Exception {
    Path files = folder.resolve("ours");
    String[] directives = {"--appendonly", "yes", "--aof-use-rdb-preamble", preamble};
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(files, directives)) {
      ours.follow(master).caughtUpWith(master);
      ReplicationTestNode.until(() -> isWritten(ours));
      change();
      ours.caughtUpWith(master);
      if (rewritten) {
        ours.line("BGREWRITEAOF");
        ReplicationTestNode.until(() -> isWritten(ours));
      }
    }
    try (ReplicationTestNode again = ReplicationTestNode.bundled(files, directives)) {
      ReplicationTestNode.until(() -> again.info("loading").equals("0"));
      assertInherited(again);
    }
    try (ReplicationTestNode real = ReplicationTestNode.real(files, directives)) {
      assertThat(real.line("FCALL fixed 0")).isEqualTo("$3\r\nnew\r\n");
    }
  }

  private static boolean isWritten(ReplicationTestNode server) throws Exception {
    return server.info("aof_rewrite_in_progress").equals("0")
        && server.info("aof_rewrite_scheduled").equals("0");
  }

  @Test
  void librariesLoadedHereRunOnRedis() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"))) {
      load(ours, "fixed", "new");
      String dump = ours.line("FUNCTION DUMP");
      master.call(
          "FUNCTION",
          "RESTORE",
          dump.substring(dump.indexOf('\n') + 1, dump.length() - 2),
          "FLUSH");

      for (String question :
          List.of(
              "FCALL FIXED 0", "FCALL_RO fixed 0", "FUNCTION LIST WITHCODE", "FUNCTION STATS")) {
        assertThat(ours.line(question)).isEqualTo(master.line(question));
      }
      for (String body :
          List.of(
              "",
              "return math.pi",
              "redis.call('ping')",
              "while true do end",
              "redis.register_function('fixed', function() end)")) {
        String[] order = {"FUNCTION", "LOAD", "#!lua name=other\n" + body};
        assertThat(ours.call(order)).startsWith("-ERR").isEqualTo(master.call(order));
      }
    }
  }
}
