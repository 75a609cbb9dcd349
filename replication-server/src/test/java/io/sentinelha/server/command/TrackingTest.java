package io.sentinelha.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares CLIENT TRACKING invalidations with those of redis-server. */
final class TrackingTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ON                | GET a                      | SET a 1; SET a 2; SET b 1
          ON                | LLEN a                     | RPUSH a x
          ON                | SET a 1; GET a             | RENAME a b
          ON                | SET a 1; GET a             | EXPIRE a 100
          ON                | EVAL redis.call('get','a') 1 a | INCR a
          ON                | EVAL redis.call('get','a') 2 a b | INCR b
          ON                | EVAL redis.call('ping') 1 a; GET b | INCR a; INCR b
          ON                | GET a                      | FLUSHALL
          ON OPTIN          | CLIENT CACHING YES; GET a; GET b | MSET a 1 b 2
          ON OPTOUT         | CLIENT CACHING NO; GET a; GET b  | MSET a 1 b 2
          ON NOLOOP         | GET a; SET a 1; GET b      | SET b 1
          ON BCAST PREFIX a | PING                       | SET b 1; HSET ab f 1
          """)
  @NeedsRedis
  void invalidationsAreThoseOfRedis(String mode, String reads, String writes) throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"))) {
      assertThat(heard(ours, mode, reads, writes))
          .isNotEmpty()
          .isEqualTo(heard(real, mode, reads, writes));
    }
  }

  @Test
  @NeedsRedis
  void aFullSyncInvalidatesEverything() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder.resolve("ours"));
        ReplicationTestNode real = ReplicationTestNode.real(folder.resolve("real"));
        RawClient cache = caching(ours, "ON", "GET a")) {
      ours.follow(real).linked();

      assertThat(cache.receive()).endsWith("invalidate\r\n_\r\n");
    }
  }

  private static RawClient caching(ReplicationTestNode server, String mode, String reads)
      throws IOException {
    RawClient cache = new RawClient(server.port());
    for (String request : ("HELLO 3; CLIENT TRACKING " + mode + "; " + reads).split("; ")) {
      assertThat(cache.call(request.split(" "))).doesNotStartWith("-").doesNotStartWith(">");
    }
    return cache;
  }

  private static List<String> heard(
      ReplicationTestNode server, String mode, String reads, String writes) throws IOException {
    try (RawClient cache = caching(server, mode, reads)) {
      for (String write : writes.split("; ")) {
        server.line(write);
      }
      List<String> messages = new ArrayList<>();
      for (String next = cache.call("PING"); next.startsWith(">"); next = cache.receive()) {
        messages.add(next);
      }
      return messages;
    }
  }

  @Test
  void expiryIsNotAttributedToTheClientThatFindsIt() throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder);
        RawClient cache =
            caching(ours, "ON BCAST NOLOOP", "DEBUG SET-ACTIVE-EXPIRE 0; SET a 1 PX 1")) {
      ReplicationTestNode.until(() -> cache.call("EXISTS", "a").equals(":0\r\n"));

      assertThat(cache.receive()).contains("invalidate");
    }
  }
}
