package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.RespValue;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Client libraries follow a failover when supervisors and servers require different passwords. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SharesCores
final class PasswordsTest {

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    group = Product.patientGroup().withPasswords().start(directory);
  }

  @Test
  void supervisorRefusesUnauthenticatedClients() throws IOException {
    int port = group.supervisors().get(0).port;
    assertThat(Query.call(port, "SENTINEL", "get-master-addr-by-name", ProcessGroup.NAME))
        .isInstanceOf(RespValue.ErrorReply.class);
  }

  @ParameterizedTest
  @EnumSource
  void logsInEverywhere(Library library) throws IOException, InterruptedException {
    try (ClientScenarios client = new ClientScenarios(group, library, ReadFrom.PRIMARY)) {
      switch (library) {
        case LETTUCE, JEDIS, REDIS_PY -> client.masterIsKilled();
        case REDISSON, IOREDIS, NODE_REDIS -> client.operatorRequestsFailover();
      }
    }
  }
}
