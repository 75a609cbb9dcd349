package io.sentinelha.proxy;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells from INFO modules whether an ordinary write could make a module publish a message. */
final class ServerModules {
  private static final Pattern MODULE = Pattern.compile("(?m)^module:name=([^,\\s]+)");

  /** These come with Redis or Valkey, and send only keyspace notifications. */
  private static final Set<String> STANDARD =
      Set.of("vectorset", "lua", "ReJSON", "json", "search", "timeseries", "bf");

  private ServerModules() {}

  static boolean mayPublish(RespValue reply) {
    return reply instanceof RespValue.ErrorReply
        || MODULE
            .matcher(RespClient.text(reply))
            .results()
            .anyMatch(module -> !STANDARD.contains(module.group(1)));
  }
}
