package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.ReplicationTestNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.RawClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member's data change only through the replication stream. */
final class MemberDataTest extends ManagedGroupFixture {

  @Test
  void aMemberRefusesToReloadItsDataOrToMoveItsDirectory() throws Exception {
    for (ReplicationTestNode member : List.of(a, b)) {
      for (String line :
          List.of(
              "DEBUG RELOAD",
              "DEBUG RELOAD NOSAVE",
              "DEBUG LOADAOF",
              "CONFIG SET maxmemory 0 dir .")) {
        assertThat(member.line(line)).as(line).contains("lossless group's member");
      }
    }
  }

  @Test
  void aReplicaEvictsNothing() throws Exception {
    b.line("CONFIG SET replica-ignore-maxmemory no maxmemory-policy allkeys-random maxmemory 1");
    a.line("SET other v");
    b.caughtUpWith(a);

    assertThat(b.line("DBSIZE")).isEqualTo(":2\r\n");
  }

  @Test
  void aTransactionCannotChangeTheRoleAndWrite() throws Exception {
    try (RawClient client = new RawClient(a.port())) {
      client.call("MULTI");
      client.call("SADD", "s", "x");
      client.call("REPLICAOF", "127.0.0.1", Integer.toString(b.port()));

      assertThat(client.call("EXEC")).startsWith("-EXECABORT").contains("change the role");
      assertThat(client.call("EXISTS", "s")).isEqualTo(":0\r\n");
    }
  }

  @Test
  void sortStoresTheSameListEverywhereAlthoughAFieldHasExpired() throws Exception {
    a.line("DEBUG SET-ACTIVE-EXPIRE 0");
    a.line("RPUSH ids 1");
    a.line("HSET h:1 f old other kept");
    a.line("HPEXPIRE h:1 200 FIELDS 1 f");
    until(() -> a.line("HEXISTS h:1 f").equals(":0\r\n"));

    a.line("SORT ids GET h:*->f GET h:*->other STORE out");
    b.caughtUpWith(a);

    assertThat(b.line("LRANGE out 0 -1")).isEqualTo("*2\r\n$0\r\n\r\n$4\r\nkept\r\n");
  }
}
