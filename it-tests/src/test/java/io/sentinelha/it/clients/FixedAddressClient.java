package io.sentinelha.it.clients;

import io.lettuce.core.RedisException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import redis.clients.jedis.exceptions.JedisException;

/** A Java library with its default settings and one address on loopback. */
record FixedAddressClient(BinaryOperator<String> set, UnaryOperator<String> get, Runnable shutdown)
    implements SentinelClient {

  static FixedAddressClient jedis(int port) {
    var client = redis.clients.jedis.RedisClient.create("127.0.0.1", port);
    return new FixedAddressClient(client::set, client::get, client::close);
  }

  static FixedAddressClient lettuce(int port) {
    var client = io.lettuce.core.RedisClient.create("redis://127.0.0.1:" + port);
    var commands = client.connect().sync();
    return new FixedAddressClient(commands::set, commands::get, client::close);
  }

  @Override
  public void write(String key, String value) throws IOException {
    call(() -> set.apply(key, value));
  }

  @Override
  public Optional<String> read(String key) throws IOException {
    return Optional.ofNullable(call(() -> get.apply(key)));
  }

  private static String call(Supplier<String> command) throws IOException {
    try {
      return command.get();
    } catch (JedisException | RedisException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    shutdown.run();
  }
}
