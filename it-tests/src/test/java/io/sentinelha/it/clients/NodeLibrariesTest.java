package io.sentinelha.it.clients;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** ioredis and node-redis follow failovers and read from replicas, each in its own group. */
@ParameterizedClass
@ValueSource(strings = {"ioredis.js", "node-redis.js"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // JUnit sets the fields for each library.
final class NodeLibrariesTest {

  @Parameter private String program;

  private ProcessGroup group;

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void start(@TempDir Path directory) throws IOException {
    group = ProcessGroup.start(Product.group(1_000), directory);
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void stop() {
    group.close();
  }

  @Test
  void reconnectsToTheNewMaster() throws IOException, InterruptedException {
    try (SubprocessClient client =
        NodeProgram.start(program, ClientSetup.of(group, ReadFrom.PRIMARY))) {
      ClientScenarios story = new ClientScenarios(group, client);
      story.masterIsKilled();
      story.idleClientLearnsOfFailover(client::hasCachedMaster);
      story.operatorRequestsFailover();
    }
  }

  @Test
  void readsFromReplicasAcrossAFailover() throws IOException, InterruptedException {
    try (SubprocessClient client =
        NodeProgram.start(program, ClientSetup.of(group, ReadFrom.REPLICAS))) {
      ClientScenarios story = new ClientScenarios(group, client);
      story.readsComeFromReplicas();
      story.masterIsKilled();
      story.readsComeFromReplicas();
    }
  }
}
