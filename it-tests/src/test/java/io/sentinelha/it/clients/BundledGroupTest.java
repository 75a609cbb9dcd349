package io.sentinelha.it.clients;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Client libraries read from replicas that run the bundled server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class BundledGroupTest {

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = Product.patientGroup().servers(DataServers.BUNDLED.commands()).start(directory);
  }

  @ParameterizedTest
  @EnumSource(names = {"LETTUCE", "REDIS_PY", "IOREDIS"})
  void readsComeFromReplicasBeforeAndAfterAFailover(Library library) throws Exception {
    try (ClientScenarios client = new ClientScenarios(group, library, ReadFrom.REPLICAS)) {
      client.readsComeFromReplicasAcrossACrash();
    }
  }
}
