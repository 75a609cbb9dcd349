package io.sentinelha.it.clients;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Lettuce follows failovers and reads from replicas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LettuceTest {

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = ProcessGroup.start(Product.group(1_000), directory);
  }

  @Test
  void reconnectsToTheNewMaster() throws IOException, InterruptedException {
    try (SentinelClient client = new LettuceSentinel(ClientSetup.of(group, ReadFrom.PRIMARY))) {
      ClientScenarios story = new ClientScenarios(group, client);
      story.masterIsKilled();
      story.operatorRequestsFailover();
    }
  }

  @Test
  void masterReplicaConnectionFollowsTheRoles() throws IOException, InterruptedException {
    try (SentinelClient client = new LettuceSentinel(ClientSetup.of(group, ReadFrom.REPLICAS))) {
      ClientScenarios story = new ClientScenarios(group, client);
      story.readsComeFromReplicas();
      story.masterIsKilled();
      story.readsComeFromReplicas();
      story.operatorRequestsFailover();
      story.readsComeFromReplicas();
    }
  }
}
