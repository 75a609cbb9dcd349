package io.sentinelha.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.resp.Slice;
import io.sentinelha.server.engine.TestClient;
import io.sentinelha.server.engine.TestEngine;
import io.sentinelha.server.store.HeapEntry;
import io.sentinelha.server.store.collection.HashValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens when hash fields expire, under a manual clock. */
final class FieldExpiryTest {

  private final TestEngine server = new TestEngine(CommandFamilies.all());
  private final TestClient client = server.client();

  @BeforeEach
  void fill() {
    run("HSET h keep 1");
    run("HSETEX h PX 100 FIELDS 1 gone 5");
    server.stream.clear();
  }

  private String run(String command) {
    return client.line(command).replaceAll("\\$\\d+\r\n", "").replace("\r\n", " ").trim();
  }

  private void expireActively() {
    server.pass(100);
    server.engine.cron();
  }

  @ParameterizedTest
  @CsvSource({
    "HGET h gone, $-1",
    "HMGET h gone keep, *2 $-1 1",
    "HEXISTS h gone, :0",
    "HSTRLEN h gone, :0",
    "HGETALL h, *2 keep 1",
    "HSCAN h 0, *2 0 *2 keep 1",
    "HRANDFIELD h 5, *1 keep",
    "HRANDFIELD h -4, *4 keep keep keep keep",
    "HPTTL h FIELDS 2 gone keep, *2 :-2 :-1",
    "SORT l BY nosort GET *->gone, *1 $-1"
  })
  void aReplicaHidesAnExpiredFieldUntilItIsPromoted(String read, String reply) {
    run("RPUSH l h");
    server.engine.replica(true);
    expireActively();
    assertThat(run(read)).isEqualTo(reply);
    assertThat(run("HLEN h")).isEqualTo(":2");

    server.engine.replica(false);
    expireActively();
    assertThat(server.stream).containsExactly("RPUSH l h", "HDEL h gone");
  }

  @ParameterizedTest
  @CsvSource({
    "HSET h gone 1, :1",
    "HSETNX h gone 1, :1",
    "HINCRBY h gone 1, :1",
    "HINCRBYFLOAT h gone 1, 1",
    "HDEL h gone, :0",
    "HPERSIST h FIELDS 1 gone, *1 :-2",
    "HEXPIRE h 9 FIELDS 1 gone, *1 :-2",
    "HGETEX h PERSIST FIELDS 1 gone, *1 $-1",
    "HGETDEL h FIELDS 1 gone, *1 $-1",
    "HSETEX h FNX KEEPTTL FIELDS 1 gone 1, :1"
  })
  void aWriteFirstPropagatesTheRemovalOfAnExpiredField(String write, String reply) {
    server.pass(100);
    assertThat(run(write)).isEqualTo(reply);
    server.stream.remove("MULTI");
    assertThat(server.stream).startsWith("HDEL h gone");
    assertThat(run("INFO keyspace")).doesNotContain("subexpiry");
  }

  @Test
  void theMastersCommandsStillSeeAnExpiredField() {
    server.engine.replica(true);
    server.engine.keys().applyingMasterStream(true);
    server.pass(100);
    assertThat(run("HINCRBY h gone 1")).isEqualTo(":6");
    assertThat(run("HPEXPIREAT h 5 FIELDS 1 keep")).isEqualTo("*1 :1");
  }

  @ParameterizedTest
  @CsvSource({
    "RENAME h g, 1",
    "COPY h g, 2",
    "MOVE h 1, 1",
    "SWAPDB 0 1, 1",
    "EXPIRE h 99, 1",
    "HINCRBYFLOAT h gone 1, 1",
    "HSET h gone 1, 0",
    "HPEXPIRE h 101 FIELDS 1 gone, 0",
    "SET h v, 0",
    "DEL h, 0",
    "PEXPIRE h 1, 0",
    "FLUSHALL, 0",
    "CLIENT PAUSE 9999 WRITE, 0"
  })
  void activeExpiryFollowsWhatHappensToTheKey(String command, long expired) {
    assertThat(run(command)).doesNotStartWith("-");
    expireActively();
    assertThat(server.engine.stats().expiredFields).isEqualTo(expired);
  }

  @Test
  void expiryReachesWatchersTrackersAndSubscribers() {
    run("HDEL h keep");
    run("CONFIG SET notify-keyspace-events KA");
    TestClient listener = server.client();
    Stream.of("HELLO 3", "CLIENT TRACKING on", "HGET h gone", "PSUBSCRIBE *")
        .forEach(listener::line);
    run("WATCH h");
    expireActively();
    run("MULTI");
    assertThat(run("EXEC")).isEqualTo("*-1");
    assertThat(run("EXISTS h")).isEqualTo(":0");
    assertThat(listener.received()).contains("invalidate").containsSubsequence("hexpired", "del");
  }

  @Test
  void manyFieldsExpireInBatchesAndReturnTheirMemory() {
    for (int i = 0; i < 1000; i++) {
      run("HSETEX h PX " + (1 + i % 99) + " FIELDS 1 f" + i + " v");
    }
    server.stream.clear();
    server.pass(100);
    assertThat(run("HRANDFIELD h")).isEqualTo("keep");
    expireActively();
    assertThat(server.stream).hasSize(8);
    assertThat(run("HGETDEL h FIELDS 1 keep")).isEqualTo("*1 1");
    assertThat(server.engine.databases().get(0).bytes()).isZero();
  }

  @Test
  void aRunningSnapshotKeepsTheFieldsAndTimesOfItsStart() {
    long at = server.engine.now() + 100;
    run("COPY h g");
    List<Object> items = new ArrayList<>();
    server.engine.databases().get(0).keys().beginSnapshot(items::add);
    run("HPERSIST g FIELDS 1 gone");
    expireActively();
    assertThat(items)
        .hasSize(2)
        .allSatisfy(item -> {
          HashValue hash = (HashValue) ((HeapEntry) item).value();
          assertThat(hash.size()).isEqualTo(2);
          assertThat(hash.expiryOf(Slice.of("gone".getBytes(ISO_8859_1)))).isEqualTo(at);
        });
  }
}
