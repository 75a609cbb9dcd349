package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.FakeMaster.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.rdb.RdbBuilder;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicated and logged commands are applied even where a client's would be rejected. */
final class ReplicatedCommandChecksTest {

  @TempDir private Path folder;
  private FakeMaster master;
  private ReplicationTestNode replica;

  @BeforeEach
  void start() throws Exception {
    master = new FakeMaster();
    replica = ReplicationTestNode.bundled(folder);
    replica.follow(master.port());
    master.accept().greet();
    byte[] dump = RdbBuilder.version(10).u8(0xfe, 0).key(0, "k").string("old").end();
    master.full("a".repeat(40), 1000, dump);
  }

  @AfterEach
  void stop() throws Exception {
    replica.close();
    master.close();
  }

  /** Enables the AOF and waits for its initial rewrite. */
  private void append() throws Exception {
    assertThat(replica.line("CONFIG SET appendonly yes")).isEqualTo("+OK\r\n");
    ReplicationTestNode.until(() ->
        replica.info("aof_rewrite_in_progress").equals("0")
            && replica.info("aof_rewrite_scheduled").equals("0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"IFEQ", "IFNE", "IFDEQ", "IFDNE"})
  @Slow
  void aConditionThatWasMetIsMetHere(String condition) throws Exception {
    append();
    String stream = encoded("SET k new " + condition + " get") + encoded("SET m 1 IFEQ x KEEPTTL");
    master.send(stream);
    assertThat(master.acknowledged(1001)).isEqualTo(1000 + stream.length());
    assertThat(replica.line("MGET k m")).isEqualTo("*2\r\n$3\r\nnew\r\n$1\r\n1\r\n");
    replica.line("REPLICAOF NO ONE");
    assertThat(replica.line("SET k v IFEQ other")).as("from a client").isEqualTo("$-1\r\n");
    replica.line("DEBUG LOADAOF");
    assertThat(replica.line("MGET k m")).isEqualTo("*2\r\n$3\r\nnew\r\n$1\r\n1\r\n");
  }

  @Test
  void clientRestrictionsDoNotApplyToTheMaster() throws Exception {
    replica.line("CONFIG SET proto-max-bulk-len 1mb");
    try (RawClient still = new RawClient(replica.port())) {
      still.call("ACL", "SETUSER", "boss", "on", "nopass", "+@all", "~*", "&*");
      still.call("AUTH", "boss", "x");
      still.call("ACL", "SETUSER", "default", "-@all");
      String stream =
          encoded("MULTI")
              + encoded("INCR n")
              + encoded("INCR n")
              + encoded("EXEC")
              + encoded("SETRANGE long 2000000 x");
      master.send(stream);
      assertThat(master.acknowledged(1001)).isEqualTo(1000 + stream.length());
      assertThat(still.call("GET", "n")).isEqualTo("$1\r\n2\r\n");
      assertThat(still.call("STRLEN", "long")).isEqualTo(":2000001\r\n");
      still.call("ACL", "SETUSER", "default", "+@all");
    }
  }

  @Test
  void clientRestrictionsDoNotApplyToTheAof() throws Exception {
    replica.line("REPLICAOF NO ONE");
    append();
    replica.line("MULTI");
    replica.line("INCR n");
    replica.line("INCR n");
    assertThat(replica.line("EXEC")).isEqualTo("*2\r\n:1\r\n:2\r\n");
    replica.line("ACL SETUSER default -incr");
    assertThat(replica.line("DEBUG LOADAOF")).isEqualTo("+OK\r\n");
    assertThat(replica.line("GET n")).isEqualTo("$1\r\n2\r\n");
  }
}
