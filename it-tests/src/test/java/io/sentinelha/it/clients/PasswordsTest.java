package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.Product;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Client libraries follow a failover when supervisors and servers require different passwords. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PasswordsTest {

  private static final GroupSettings.Secrets SECRETS =
      new GroupSettings.Secrets("for-supervisors", "for-servers");

  @AutoClose private ProcessGroup group;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    List<String> login =
        List.of("sentinel auth-pass " + ProcessGroup.NAME + " " + SECRETS.server());
    group = ProcessGroup.start(Product.group(1_000, login, Optional.of(SECRETS)), directory);
  }

  private ClientSetup setup() {
    return ClientSetup.of(group, ReadFrom.PRIMARY);
  }

  @Test
  void supervisorRefusesUnauthenticatedClients() throws IOException {
    int port = group.supervisors().get(0).port;
    try (RespClient unauthenticated = new RespClient(port, 1_000)) {
      RespValue reply =
          unauthenticated.call("SENTINEL", "get-master-addr-by-name", ProcessGroup.NAME);
      assertThat(reply).isInstanceOf(RespValue.ErrorReply.class);
    }
  }

  @Test
  void lettuceLogsInEverywhere() throws IOException, InterruptedException {
    try (SentinelClient client = new LettuceSentinel(setup())) {
      new ClientScenarios(group, client).masterIsKilled();
    }
  }

  @Test
  void jedisLogsInEverywhere() throws IOException, InterruptedException {
    try (SentinelClient client = new JedisSentinel(setup())) {
      new ClientScenarios(group, client).masterIsKilled();
    }
  }

  @Test
  void redissonLogsInEverywhere() throws IOException {
    try (SentinelClient client = new RedissonSentinel(setup())) {
      new ClientScenarios(group, client).operatorRequestsFailover();
    }
  }

  @Test
  void redisPyLogsInEverywhere() throws IOException, InterruptedException {
    try (SentinelClient client = PythonProgram.start(setup())) {
      new ClientScenarios(group, client).masterIsKilled();
    }
  }

  @Test
  void ioredisLogsInEverywhere() throws IOException, InterruptedException {
    try (SentinelClient client = NodeProgram.start("ioredis.js", setup())) {
      new ClientScenarios(group, client).operatorRequestsFailover();
    }
  }

  @Test
  void nodeRedisLogsInEverywhere() throws IOException, InterruptedException {
    try (SentinelClient client = NodeProgram.start("node-redis.js", setup())) {
      new ClientScenarios(group, client).operatorRequestsFailover();
    }
  }
}
