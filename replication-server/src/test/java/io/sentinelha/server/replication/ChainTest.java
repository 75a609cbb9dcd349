package io.sentinelha.server.replication;

import static io.sentinelha.server.replication.RealMasterTest.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.NeedsRedis;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sub-replica receives the master's replication stream unchanged. */
@NeedsRedis
final class ChainTest {

  @TempDir private Path folder;

  private ReplicationTestNode node(boolean ours, String name) throws Exception {
    return ours
        ? ReplicationTestNode.bundled(folder.resolve(name), "--repl-backlog-size", "100mb")
        : ReplicationTestNode.real(folder.resolve(name), "--repl-backlog-size", "100mb");
  }

  @ParameterizedTest
  @CsvSource({"true,false,true", "false,true,false", "true,true,true", "false,true,true"})
  void allServersHaveTheSameData(boolean first, boolean second, boolean third) throws Exception {
    try (ReplicationTestNode top = node(first, "top");
        ReplicationTestNode middle = node(second, "middle");
        ReplicationTestNode end = node(third, "end")) {
      try (MixedWrites load = new MixedWrites(top.port())) {
        load.more(1000);
        middle.follow(top).linked();
        end.follow(middle).linked();
        load.more(2000);
        middle.line("CLIENT KILL TYPE master");
        load.more(500);
        end.line("CLIENT KILL TYPE master");
        load.more(500);
      }
      assertSame(top, middle);
      assertSame(top, end);
      assertThat(middle.info("sync_full")).isEqualTo("1");
      assertThat(top.info("sync_full")).isEqualTo("1");
    }
  }
}
