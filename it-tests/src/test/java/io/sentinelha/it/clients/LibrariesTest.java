package io.sentinelha.it.clients;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Product;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Client libraries follow failovers and read from replicas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class LibrariesTest {

  private static final Set<Library> SHOW_CACHED_MASTER =
      Set.of(Library.JEDIS, Library.IOREDIS, Library.NODE_REDIS);

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = Product.patientGroup().start(directory);
  }

  @ParameterizedTest
  @EnumSource
  void followsTheMaster(Library library) throws IOException, InterruptedException {
    try (ClientScenarios client = new ClientScenarios(group, library, ReadFrom.PRIMARY)) {
      client.masterIsKilled();
      if (SHOW_CACHED_MASTER.contains(library)) {
        client.idleClientLearnsOfFailover();
      }
      client.operatorRequestsFailover();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "JEDIS")
  void readsFromReplicas(Library library) throws IOException, InterruptedException {
    try (ClientScenarios client = new ClientScenarios(group, library, ReadFrom.REPLICAS)) {
      client.readsComeFromReplicasAcrossACrash();
      if (library == Library.LETTUCE) { // It tracks the roles through the supervisors' events.
        client.operatorRequestsFailover();
        client.readsComeFromReplicas();
      }
    }
  }
}
