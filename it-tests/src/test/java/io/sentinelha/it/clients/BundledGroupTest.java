package io.sentinelha.it.clients;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Client libraries read from replicas that run the bundled server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BundledGroupTest {

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = ProcessGroup.start(Product.group(1_000, DataServers.BUNDLED.commands()), directory);
  }

  @Test
  void lettuceMasterReplicaReadsFromReplicasBeforeAndAfterAFailover()
      throws IOException, InterruptedException {
    try (SentinelClient client = new LettuceSentinel(setup())) {
      readsComeFromReplicasBeforeAndAfterAFailover(client);
    }
  }

  @Test
  void redisPySlaveForReadsFromReplicasBeforeAndAfterAFailover()
      throws IOException, InterruptedException {
    try (SentinelClient client = PythonProgram.start(setup())) {
      readsComeFromReplicasBeforeAndAfterAFailover(client);
    }
  }

  @Test
  void ioredisRoleSlaveReadsFromReplicasBeforeAndAfterAFailover()
      throws IOException, InterruptedException {
    try (SentinelClient client = NodeProgram.start("ioredis.js", setup())) {
      readsComeFromReplicasBeforeAndAfterAFailover(client);
    }
  }

  private ClientSetup setup() {
    return ClientSetup.of(group, ReadFrom.REPLICAS);
  }

  private void readsComeFromReplicasBeforeAndAfterAFailover(SentinelClient client)
      throws IOException, InterruptedException {
    ClientScenarios story = new ClientScenarios(group, client);
    story.readsComeFromReplicas();
    story.masterIsKilled();
    story.readsComeFromReplicas();
  }
}
