package io.sentinelha.it.failover;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes die during a switchover on redis-server, under writes. These are samples; the
 * simulation's SwitchoverTest covers every fault at every step.
 */
final class SwitchoverFaultsTest {

  /** Also the length of the write pause; the target must catch up within half of it. */
  private static final int DOWN_AFTER_MILLIS = 4_000;

  private static final int STEADY_WRITES = 100;

  private ProcessGroup group;
  private SentinelWriter writer;
  private ServerProcess leader;
  private ServerProcess former;
  private ServerProcess target;
  private RespClient operator;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    group = Product.group(DOWN_AFTER_MILLIS).start(directory);
    writer = new SentinelWriter(group, "key", Duration.ofMillis(1), Duration.ofMillis(20));
    leader = group.supervisors().get(0);
    former = group.primary();
    target = group.servers().get(1);
    operator = group.connect(leader);
    awaitWrites();
  }

  @AfterEach
  void stop() throws IOException {
    writer.close();
    group.close();
    operator.close();
  }

  @Test
  void theTargetDiesWhileWritesWait() throws IOException, InterruptedException {
    holdInThePause();
    target.kill();

    assertThat(RespClient.text(operator.receive(WAIT_MILLIS))).startsWith("ABORTED");
    assertThat(survivingMaster()).isSameAs(former);
  }

  @Test
  void theMasterDiesWhileWritesWait() throws IOException, InterruptedException {
    holdInThePause();
    former.kill();
    target.resume();

    assertThat(survivingMaster()).isNotSameAs(former);
  }

  @Test
  void allSupervisorsDieWhileWritesWait() throws IOException, InterruptedException {
    holdInThePause();
    for (ServerProcess supervisor : group.supervisors()) {
      supervisor.kill();
    }
    target.resume();

    Query.ok(former.port, "SET", "unsupervised", "written");
    for (ServerProcess supervisor : group.supervisors()) {
      supervisor.restart();
    }
    assertThat(survivingMaster()).isSameAs(former);
  }

  @Test
  void theLeaderDiesAfterThePromotion() throws IOException, InterruptedException {
    operator.call("SENTINEL", "SIMULATE-FAILURE", "crash-after-promotion");
    requestSwitchover();
    leader.waitForEnd(WAIT_MILLIS / 1_000);

    assertThat(leader.output()).contains("+promoted-slave");
    assertThat(survivingMaster()).isIn(former, target);
  }

  /**
   * Pauses the target so that it cannot catch up, which holds the switchover in its write pause.
   */
  private void holdInThePause() throws IOException, InterruptedException {
    target.pause();
    requestSwitchover();
    try (RespClient client = group.connect(former)) {
      until(
          "the writer waits",
          () -> !"0".equals(RespClient.info(client.call("INFO")).get("blocked_clients")));
    }
  }

  private void requestSwitchover() throws IOException {
    operator.send(
        "SENTINEL", "SWITCHOVER", ProcessGroup.NAME, "TO", target.host(), "" + target.port);
  }

  /**
   * Checks that writes continue, restarts the killed processes, and returns the master, which must
   * have every acknowledged write.
   */
  private ServerProcess survivingMaster() throws IOException, InterruptedException {
    awaitWrites();
    group.heal();
    awaitWrites();
    writer.close();
    assertThat(writer.missingOn(group.primary())).isEmpty();
    return group.primary();
  }

  private void awaitWrites() {
    int enough = writer.count() + STEADY_WRITES;
    until("writes go on", () -> writer.count() >= enough);
  }
}
