package io.sentinelha.cli.query;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.cli.client.SupervisorConnection;
import io.sentinelha.core.status.report.RedisSentinelState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a Redis Sentinel's state with commands that change nothing. What it needs of the data nodes
 * is in the sentinel's cache, so it does not connect to them.
 */
final class RedisSentinelReader {

  private RedisSentinelReader() {}

  /** Empty if the target is anything but a Redis Sentinel. */
  static Optional<RedisSentinelState> read(
      SupervisorClient target, Optional<String> name, Duration timeout) {
    try (SupervisorConnection session = target.open(timeout)) {
      Map<String, String> info = session.info();
      if (!RedisSentinelState.isRedisSentinel(info)) {
        return Optional.empty();
      }
      List<Map<String, String>> masters =
          name.map(one -> List.of(session.request(List.of("MASTER", one)).map()))
              .orElseGet(() -> session.request(List.of("MASTERS")).maps());
      return Optional.of(
          new RedisSentinelState(
              id(session), info, masters.stream().map(master -> group(session, master)).toList()));
    }
  }

  private static RedisSentinelState.Group group(
      SupervisorConnection session, Map<String, String> master) {
    String name = master.getOrDefault("name", "");
    return new RedisSentinelState.Group(
        master,
        session.request(List.of("REPLICAS", name)).maps(),
        session.request(List.of("SENTINELS", name)).maps(),
        texts(session.request(List.of("INFO-CACHE", name)).items()).toList());
  }

  private static Stream<String> texts(Object reply) {
    return reply instanceof List<?> items
        ? items.stream().flatMap(RedisSentinelReader::texts)
        : Stream.of(reply.toString());
  }

  private static String id(SupervisorConnection session) {
    try {
      return session.request(List.of("MYID")).text();
    } catch (CommandFailedException e) {
      return ""; // Before Redis 6.2.
    }
  }
}
