package io.sentinelha.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.replication.ReplicationTestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LatencyPercentilesTest {

  @Test
  void infoShowsThePercentilesThatAreSet(@TempDir Path folder) throws Exception {
    try (ReplicationTestNode ours = ReplicationTestNode.bundled(folder)) {
      assertThat(ours.call("CONFIG", "SET", "latency-tracking-info-percentiles", "101"))
          .startsWith("-ERR");
      ours.call("CONFIG", "SET", "latency-tracking-info-percentiles", "0.0 12.50 100");
      ours.line("PING");

      assertThat(ours.info("latency_percentiles_usec_ping"))
          .matches("p0=[\\d.]+,p12.5=[\\d.]+,p100=[\\d.]+");
    }
  }
}
