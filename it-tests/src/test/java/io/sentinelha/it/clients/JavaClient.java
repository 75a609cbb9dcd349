package io.sentinelha.it.clients;

import io.lettuce.core.RedisException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import redis.clients.jedis.exceptions.JedisException;

/** Adapts a library that runs in this JVM. */
record JavaClient(
    BiConsumer<String, String> set,
    UnaryOperator<String> get,
    Runnable shutdown,
    IntPredicate isCachedMaster)
    implements SentinelClient {

  JavaClient(BiConsumer<String, String> set, UnaryOperator<String> get, Runnable shutdown) {
    this(set, get, shutdown, port -> false);
  }

  /** With default settings and one address on loopback. */
  static JavaClient jedis(int port) {
    var client = redis.clients.jedis.RedisClient.create("127.0.0.1", port);
    return new JavaClient(client::set, client::get, client::close);
  }

  /** With default settings and one address on loopback. */
  static JavaClient lettuce(int port) {
    var client = io.lettuce.core.RedisClient.create("redis://127.0.0.1:" + port);
    var commands = client.connect().sync();
    return new JavaClient(commands::set, commands::get, client::close);
  }

  @Override
  public void write(String key, String value) throws IOException {
    call(() -> {
      set.accept(key, value);
      return value;
    });
  }

  @Override
  public Optional<String> read(String key) throws IOException {
    return Optional.ofNullable(call(() -> get.apply(key)));
  }

  private static String call(Supplier<String> command) throws IOException {
    try {
      return command.get();
    } catch (JedisException
        | RedisException
        | org.redisson.client.RedisException
        | CancellationException e) {
      throw new IOException(e);
    }
  }

  @Override
  public boolean hasCachedMaster(int port) {
    return isCachedMaster.test(port);
  }

  @Override
  public void close() {
    shutdown.run();
  }
}
