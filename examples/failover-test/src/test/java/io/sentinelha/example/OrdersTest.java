package io.sentinelha.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lettuce.core.RedisClient;
import io.sentinelha.group.JvmGroup;
import io.sentinelha.group.LocalGroupExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LocalGroupExtension.class)
class OrdersTest {

  @Test
  void anOrderOutlivesItsMaster(JvmGroup group) throws Exception {
    try (RedisClient client = RedisClient.create(group.sentinelUri())) {
      var redis = client.connect().sync();
      redis.set("order:1", "paid");
      redis.waitForReplication(2, 10_000);

      group.awaitFailover(group.killMaster());

      assertEquals("paid", redis.get("order:1"));
    }
  }
}
