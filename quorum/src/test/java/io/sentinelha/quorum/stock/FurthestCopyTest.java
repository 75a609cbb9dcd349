package io.sentinelha.quorum.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.history.ForkLog;
import io.sentinelha.quorum.history.ReplicationPosition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FurthestCopyTest {

  /** A copy between equal servers would change nothing, so each forced failover would repeat it. */
  @ParameterizedTest
  @CsvSource({"99, eligible", "100, eligible", "101, ruled-out"})
  void aServerThatCannotBeTheMasterCountsOnlyIfItIsAhead(long offset, String kept) {
    Facts facts =
        new Facts(
            Optional.of(new ServerSet(List.of("master", "eligible", "ruled-out"), 1)),
            "master",
            true,
            OptionalLong.of(0),
            List.of(
                server("eligible", Server.Progress.RESTARTED, 100),
                server("ruled-out", Server.Progress.CAUGHT_UP, offset)),
            List.of("master"),
            List.of("eligible"),
            ForkLog.NONE,
            Optional.empty());

    assertThat(new FurthestCopy(facts).find().map(Server::address)).contains(kept);
  }

  private static Server server(String address, Server.Progress progress, long offset) {
    return new Server(
        address,
        progress,
        Optional.of(ReplicationPosition.at("history", offset)),
        false,
        Server.Content.DATA,
        1,
        Server.File.PARTIAL,
        false,
        Optional.empty());
  }
}
