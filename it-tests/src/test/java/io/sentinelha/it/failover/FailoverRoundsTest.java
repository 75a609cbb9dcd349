package io.sentinelha.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One group goes through several failovers in a row and recovers fully after each. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class FailoverRoundsTest {

  private static final int DOWN_AFTER_MILLIS = 1_000;
  private static final int WAIT_MILLIS = 60_000;
  private static final int STEADY_WRITES = 100;

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = ProcessGroup.start(Product.group(DOWN_AFTER_MILLIS), directory);
  }

  /** A way to make the master fail and to bring it back. */
  private interface Fault {
    void strike(ServerProcess master) throws IOException, InterruptedException;

    void heal(ServerProcess former) throws IOException, InterruptedException;
  }

  private static final class Kill implements Fault {
    @Override
    public void strike(ServerProcess master) throws InterruptedException {
      master.kill();
    }

    @Override
    public void heal(ServerProcess former) throws IOException, InterruptedException {
      former.restart();
    }
  }

  private static final class Pause implements Fault {
    @Override
    public void strike(ServerProcess master) throws IOException, InterruptedException {
      master.pause();
    }

    @Override
    public void heal(ServerProcess former) throws IOException, InterruptedException {
      former.resume();
    }
  }

  @RepeatedTest(3)
  void killedMasterIsReplacedAndReturnsAsReplica() throws IOException, InterruptedException {
    survive(new Kill());
  }

  @Test
  void hangingMasterIsReplacedAndReturnsAsReplica() throws IOException, InterruptedException {
    survive(new Pause());
  }

  private void survive(Fault fault) throws IOException, InterruptedException {
    group.awaitHealthy(WAIT_MILLIS);
    ServerProcess failing = group.primary();
    List<Integer> supervisors = group.supervisors().stream().map(s -> s.port).toList();
    try (SentinelWriter writer = new SentinelWriter(supervisors, "to" + failing.port)) {
      Await.until("writes go on", WAIT_MILLIS, () -> writer.acknowledged().size() >= STEADY_WRITES);

      long struck = System.nanoTime();
      fault.strike(failing);

      int master = group.awaitSwitch(WAIT_MILLIS);
      Await.until(
          "writes go on at the new master",
          WAIT_MILLIS,
          () -> writer.firstElsewhere(failing.port, struck).isPresent());
      fault.heal(failing);
      Await.until(
          "the former master follows the new one",
          WAIT_MILLIS,
          () -> group.follows(failing.port, master));
      group.awaitHealthy(WAIT_MILLIS);
      List<SentinelWriter.Acknowledged> all = writer.acknowledged();
      assertThat(all.get(all.size() - 1).port()).isEqualTo(master);
    }
  }
}
