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

/** node-redis follows failovers and reads from replicas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeRedisTest {

  private static final String PROGRAM = "node-redis.js";

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    group = ProcessGroup.start(Product.group(1_000), folder);
  }

  @Test
  void rereadsTheTopologyAfterASwitch() throws IOException, InterruptedException {
    try (Scripted client = NodeProgram.start(PROGRAM, ClientSetup.of(group, ReadFrom.PRIMARY))) {
      Story story = new Story(group, client);
      story.masterIsKilled();
      story.unusedClientIsToldOfASwitch(client::believesIn);
      story.operatorOrdersASwitch();
    }
  }

  @Test
  void replicaPoolFollowsTheRoles() throws IOException, InterruptedException {
    try (Scripted client = NodeProgram.start(PROGRAM, ClientSetup.of(group, ReadFrom.REPLICAS))) {
      Story story = new Story(group, client);
      story.readsComeFromReplicas();
      story.masterIsKilled();
      story.readsComeFromReplicas();
    }
  }
}
