package io.sentinelha.server.warmup;

import io.sentinelha.server.codec.OutgoingCommand;
import java.io.ByteArrayOutputStream;
import java.util.SplittableRandom;

/** Generates a deterministic mix of typical requests, and buffers them as RESP. */
final class WarmUpRequests {
  private static final int KEYS = 10_000;
  private static final String TEXT = "v".repeat(100);

  private static final String SCRIPT =
      """
      local count = redis.call('incr', KEYS[1])
      if count == 1 or count + 1 > tonumber(ARGV[1]) then redis.call('pexpire', KEYS[1], 100) end
      local result = {}
      for i, key in ipairs(KEYS) do result[#result + 1] = key .. i end
      return result
      """;

  private final SplittableRandom random = new SplittableRandom(1);
  private final ByteArrayOutputStream collected = new ByteArrayOutputStream();

  /** Adds a request, given as for {@link OutgoingCommand#of}. */
  void add(Object... command) {
    collected.writeBytes(OutgoingCommand.of(command).toBytes());
  }

  /** Adds a random request, usually a write. */
  void addAny() {
    int number = random.nextInt(KEYS);
    int small = random.nextInt(100);
    switch (random.nextInt(16)) {
      case 0 -> add("GET", "key:" + number);
      case 1 -> add("LRANGE", "list:" + small, "0", "20");
      case 2 -> add("HGET", "hash:" + small, "field:" + number);
      case 3 -> add("EVAL", SCRIPT, "1", "limit:" + small, number);
      default -> addWrite();
    }
  }

  void addWrite() {
    int number = random.nextInt(KEYS);
    int small = random.nextInt(100);
    switch (random.nextInt(13)) {
      case 0 -> add("INCR", "counter:" + small);
      case 1 -> add("LPUSH", "list:" + small, TEXT);
      case 2 -> add("RPOP", "list:" + small);
      case 3 -> add("SADD", "set:" + small, "member:" + number);
      case 4 -> add("HSET", "hash:" + small, "field:" + number, TEXT);
      case 5 -> add("ZADD", "zset:" + small, number, "member:" + number);
      case 6 -> add("MSET", "key:" + number, TEXT, "key:" + small, TEXT);
      case 7 -> add("SET", "volatile:" + number, TEXT, "PX", "1" + small);
      case 8 -> add("DEL", "key:" + number);
      default -> add("SET", "key:" + number, TEXT);
    }
  }

  /** Returns the buffered requests and clears the buffer. */
  byte[] take() {
    byte[] all = collected.toByteArray();
    collected.reset();
    return all;
  }
}
