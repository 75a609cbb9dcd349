package io.sentinelha.it.clients;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Client libraries read from replicas that run the bundled server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class BundledGroupTest {

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = Product.patientGroup().servers(DataServers.BUNDLED.commands()).start(directory);
  }

  /** Lettuce also asks the servers for their roles. LibrariesTest has all libraries on Redis. */
  static List<Library> libraries() {
    return Soak.choose(
        List.of(Library.LETTUCE), List.of(Library.LETTUCE, Library.REDIS_PY, Library.IOREDIS));
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void readsComeFromReplicasBeforeAndAfterAFailover(Library library) throws Exception {
    try (ClientScenarios client = new ClientScenarios(group, library, ReadFrom.REPLICAS)) {
      client.readsComeFromReplicasAcrossACrash();
    }
  }
}
