package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.rdb.RdbBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica does not pass for complete with a library it cannot run, or after a gap in its AOF. */
final class IncompleteReplicaTest {

  private static final String ID = "a".repeat(40);

  @TempDir Path folder;

  private static void sync(FakeMaster master, ReplicationTestNode replica, String result)
      throws Exception {
    String library =
        "#!lua name=l\nserver.register_function{function_name='f', flags={'no-writes'},"
            + " callback=function() return "
            + result
            + " end}";
    replica.follow(master.port());
    master.accept().greet();
    master.full(
        ID,
        1000,
        RdbBuilder.version(10).u8(0xf5).string(library).u8(0xfe, 0).key(0, "k").string("v").end());
    replica.linked();
  }

  @Test
  void aLibraryOfValkeyIsCallable() throws Exception {
    try (FakeMaster master = new FakeMaster();
        ReplicationTestNode replica = ReplicationTestNode.bundled(folder)) {
      sync(master, replica, "server.call('get', ({os='k'}).os)");
      assertThat(replica.line("FCALL_RO f 0")).isEqualTo("$1\r\nv\r\n");
      assertThat(replica.info("replica_incomplete")).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"7 // 2", "os.clock()", "coroutine.running()"})
  void anUnsupportedLibraryIsReportedUntilItIsDeleted(String result) throws Exception {
    try (FakeMaster master = new FakeMaster();
        ReplicationTestNode replica = ReplicationTestNode.bundled(folder)) {
      sync(master, replica, result);
      assertThat(replica.line("INFO replication"))
          .contains("replica_incomplete:1", "replica_unsupported_libraries:1");
      master.send(FakeMaster.encoded("FUNCTION DELETE l"));
      ReplicationTestNode.until(() -> replica.info("replica_incomplete").isEmpty());
    }
  }

  @ParameterizedTest
  @CsvSource({"SET k v,true", "SET k v NEWER,false"})
  void aGapInTheAofRulesOutAPartialResync(String command, boolean resumes) throws Exception {
    Path files = Files.createDirectory(folder.resolve("appendonlydir"));
    Files.writeString(
        files.resolve("appendonly.aof.manifest"), "file appendonly.aof.1.incr.aof seq 1 type i\n");
    Files.writeString(
        files.resolve("appendonly.aof.1.incr.aof"),
        FakeMaster.encoded(command) + "#REPL:1000:0:" + ID + "\r\n");
    try (FakeMaster master = new FakeMaster();
        ReplicationTestNode replica =
            ReplicationTestNode.bundled(
                folder,
                "--appendonly",
                "yes",
                "--aof-load-incomplete",
                "yes",
                "--replicaof",
                "127.0.0.1 " + master.port())) {
      assertThat(master.accept().greet().contains(ID)).isEqualTo(resumes);
      assertThat(replica.info("master_replid").equals(ID)).isEqualTo(resumes);
    }
  }
}
