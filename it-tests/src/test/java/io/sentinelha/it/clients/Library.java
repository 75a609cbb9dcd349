package io.sentinelha.it.clients;

import java.io.IOException;

/** The client libraries with Sentinel support. */
enum Library {
  JEDIS,
  LETTUCE,
  REDISSON,
  REDIS_PY,
  IOREDIS,
  NODE_REDIS;

  SentinelClient connect(ClientSetup setup) throws IOException {
    return switch (this) {
      case JEDIS -> JedisSentinel.connect(setup);
      case LETTUCE -> LettuceSentinel.connect(setup);
      case REDISSON -> RedissonSentinel.connect(setup);
      case REDIS_PY -> PythonProgram.start("client.py", setup);
      case IOREDIS -> NodeProgram.start("ioredis.js", setup);
      case NODE_REDIS -> NodeProgram.start("node-redis.js", setup);
    };
  }
}
