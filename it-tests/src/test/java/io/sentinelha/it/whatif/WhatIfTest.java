package io.sentinelha.it.whatif;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Cli;
import io.sentinelha.it.Product;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the forecast of SENTINEL WHATIF with what happens when the master is killed. */
final class WhatIfTest {

  private static final int DOWN_AFTER_MILLIS = 1_500;
  private static final int WOULD_NOT = 5;

  /** If no failover starts this long after the master is marked as down, none will. */
  private static final int STILL_MILLIS = 4_000;

  @TempDir private Path directory;

  @ParameterizedTest
  @EnumSource
  void theForecastMatchesTheRealFailover(GroupCondition topology)
      throws IOException, InterruptedException {
    try (ProcessGroup group = Product.group(DOWN_AFTER_MILLIS).start(directory.resolve("group"))) {
      for (ServerProcess supervisor : group.supervisors()) {
        ask(supervisor, "SENTINEL", "DEBUG", "INFO-PERIOD", "500");
        // Keeps the supervisors from repairing the topology before the forecast.
        ask(supervisor, "SENTINEL", "SET", ProcessGroup.NAME, "failover-timeout", "60000");
      }
      topology.make(group);
      List<ServerProcess> alive =
          group.supervisors().stream().filter(ServerProcess::isAlive).toList();
      Map<String, String> predicted = new HashMap<>();
      until(
          "the change is seen",
          () -> {
            predicted.clear();
            predicted.putAll(scalars(whatIf(alive.get(0))));
            return isSettled(alive, topology, predicted)
                && doesTheCommandLineAgree(alive.get(0), predicted);
          });
      int master = group.primary().port;

      group.primary().kill();

      if (topology.outcome.equals("failover")) {
        until(
            "the forecast comes true: " + predicted.get("headline"),
            () -> allName(alive, predicted.getOrDefault("promoted", "")));
      } else {
        until("the master has been down long enough", () -> downFor(alive) > STILL_MILLIS);
        assertThat(allName(alive, "127.0.0.1:" + master)).isTrue();
      }
    }
  }

  /** Whether all supervisors give the same, expected forecast. */
  private static boolean isSettled(
      List<ServerProcess> alive, GroupCondition topology, Map<String, String> predicted)
      throws IOException {
    for (ServerProcess supervisor : alive) {
      Map<String, String> said = scalars(whatIf(supervisor));
      boolean same = said.equals(predicted) && reasonsMatch(whatIf(supervisor), topology);
      if (!same || !topology.outcome.equals(said.get("outcome"))) {
        return false;
      }
    }
    return true;
  }

  /** Whether the forecast's reasons reflect the topology, which rules out a stale forecast. */
  private static boolean reasonsMatch(RespValue forecast, GroupCondition topology) {
    List<String> reasons =
        items(forecast, "replicas").stream().map(r -> r.getOrDefault("text", "")).toList();
    long agreeing =
        items(forecast, "sentinels").stream().filter(s -> "yes".equals(s.get("agrees"))).count();
    return switch (topology) {
      case HEALTHY -> agreeing == 2;
      case ONE_PREFERRED -> anyStarts(reasons, "priority 100, the chosen one has 10");
      case ONE_NEVER_TO_BE_PROMOTED -> anyStarts(reasons, "priority 0");
      case NONE_TO_BE_PROMOTED -> reasons.stream().allMatch(r -> r.startsWith("priority 0"));
      case ONE_REPLICA_DEAD, ONE_REPLICA_HANGS -> anyStarts(reasons, "subjectively down");
      case NO_REPLICA_ALIVE -> reasons.stream().allMatch(r -> r.startsWith("subjectively down"));
      case ONE_REPLICA_BEHIND -> reasons.stream().anyMatch(r -> r.endsWith(" bytes more"));
      case ONE_SUPERVISOR_DEAD -> agreeing == 1;
      case TWO_SUPERVISORS_DEAD -> agreeing == 0;
    };
  }

  private static boolean anyStarts(List<String> reasons, String words) {
    return reasons.stream().anyMatch(reason -> reason.startsWith(words));
  }

  /** A mismatch is retried, because the replicas' offsets change between the two queries. */
  private boolean doesTheCommandLineAgree(ServerProcess supervisor, Map<String, String> predicted)
      throws IOException {
    Cli.Outcome outcome = commandLine(supervisor);
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.out()).isNotEmpty();
    int status = "failover".equals(predicted.get("outcome")) ? 0 : WOULD_NOT;
    if (outcome.status() != status
        || !outcome.out().get(0).endsWith(predicted.getOrDefault("headline", "?"))) {
      throw new IOException("the command line printed " + outcome + " after " + predicted);
    }
    return true;
  }

  private Cli.Outcome commandLine(ServerProcess supervisor) throws IOException {
    return Cli.at(supervisor.port, "what-if --master " + ProcessGroup.NAME);
  }

  private static boolean allName(List<ServerProcess> supervisors, String address)
      throws IOException {
    for (ServerProcess supervisor : supervisors) {
      List<RespValue> found =
          RespClient.elements(
              ask(supervisor, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", ProcessGroup.NAME));
      String named = RespClient.text(found.get(0)) + ":" + RespClient.text(found.get(1));
      if (!named.equals(address)) {
        return false;
      }
    }
    return true;
  }

  /** How long all supervisors have had the master marked as down, in milliseconds. */
  private static long downFor(List<ServerProcess> supervisors) throws IOException {
    long shortest = Long.MAX_VALUE;
    for (ServerProcess supervisor : supervisors) {
      Map<String, String> fields =
          RespClient.toMap(ask(supervisor, "SENTINEL", "MASTER", ProcessGroup.NAME));
      shortest = Math.min(shortest, Long.parseLong(fields.getOrDefault("s-down-time", "0")));
    }
    return shortest;
  }

  private static RespValue whatIf(ServerProcess supervisor) throws IOException {
    return ask(supervisor, "SENTINEL", "WHATIF", ProcessGroup.NAME);
  }

  private static RespValue ask(ServerProcess supervisor, String... words) throws IOException {
    try (RespClient client = new RespClient(supervisor.port, WAIT_MILLIS)) {
      client.send(words);
      return client.receive(WAIT_MILLIS);
    }
  }

  private static Map<String, String> scalars(RespValue forecast) {
    Map<String, String> all = new HashMap<>(RespClient.toMap(forecast));
    all.remove("sentinels");
    all.remove("replicas");
    return all;
  }

  private static List<Map<String, String>> items(RespValue forecast, String field) {
    List<RespValue> words = RespClient.elements(forecast);
    for (int i = 0; i + 1 < words.size(); i += 2) {
      if (RespClient.text(words.get(i)).equals(field)) {
        return RespClient.elements(words.get(i + 1)).stream().map(RespClient::toMap).toList();
      }
    }
    return List.of();
  }
}
