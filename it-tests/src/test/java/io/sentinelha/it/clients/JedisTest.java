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

/** The Jedis Sentinel pool follows failovers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class JedisTest {

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = ProcessGroup.start(Product.group(1_000), directory);
  }

  @Test
  void poolFollowsTheMaster() throws IOException, InterruptedException {
    try (JedisSentinel client = new JedisSentinel(ClientSetup.of(group, ReadFrom.PRIMARY))) {
      ClientScenarios story = new ClientScenarios(group, client);
      story.masterIsKilled();
      story.operatorRequestsFailover();
    }
  }

  @Test
  void subscribedPoolIsToldOfASwitch() throws IOException {
    try (JedisSentinel client = new JedisSentinel(ClientSetup.of(group, ReadFrom.PRIMARY))) {
      new ClientScenarios(group, client)
          .idleClientLearnsOfFailover(master -> client.cachedMasterPort() == master);
    }
  }
}
