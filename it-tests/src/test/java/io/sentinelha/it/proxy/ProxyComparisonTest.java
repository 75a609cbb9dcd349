package io.sentinelha.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.it.GroupBuilder;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays the same generated conversations directly and through a proxy, and compares the replies,
 * the ends of connections and the data. Each seed plays every {@link Episode} once.
 */
@NeedsRedis
@SharesCores
final class ProxyComparisonTest {
  private static final int FIRST_SEED = Integer.getInteger("proxy.seed", 1);
  private static final int SEEDS = Soak.count("proxy.seeds", 1, 5);
  private static final String LAUNCHER = System.getProperty("proxy.launcher", Product.launcher());

  /** So long that a slow machine neither replaces the master nor aborts a switch. */
  private static final int TIMEOUT_MILLIS = 60_000;

  @Test
  void clientsObserveTheSameAsDirectly(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    // Redis ends a blocking command at its next tick.
    var servers = ProcessGroup.alike(List.of("redis-server", "{conf}", "--hz", "200"));
    var supervisor = List.of(List.of(LAUNCHER, "{conf}"));
    GroupBuilder builder =
        Product.group(TIMEOUT_MILLIS)
            .failoverTimeout(TIMEOUT_MILLIS)
            .supervisors(supervisor)
            .servers(servers);
    List<String> differences = new ArrayList<>();
    try (RealServer reference =
            RealServer.start(Files.createDirectory(directory.resolve("direct")), "--hz", "200");
        ProcessGroup group = builder.start(directory)) {
      Query.ok(group.supervisors().get(0).port, "SENTINEL", "SET", LocalGroup.NAME, "quorum", "1");
      // With one thread, a reply to any client shows that all clients have been released.
      String options =
          "--io-threads 1 --hold-timeout %1$s --server-timeout %1$s".formatted(TIMEOUT_MILLIS);
      int port = group.startProxyProcess(List.of(LAUNCHER), options.split(" ")).port;
      for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
        var direct = Conversation.play(new Route.Direct(reference.port()), seed);
        var proxied = Conversation.play(new Route.Proxied(group, port), seed);
        differences.addAll(compare(seed, direct, proxied));
      }
    }
    assertThat(differences).isEmpty();
  }

  /** The first difference in each episode. */
  private static List<String> compare(
      int seed, Map<String, List<String>> direct, Map<String, List<String>> proxied) {
    List<String> differences = new ArrayList<>();
    direct.forEach((episode, expected) -> {
      List<String> actual = proxied.getOrDefault(episode, List.of());
      if (!expected.equals(actual)) {
        int at = 0;
        while (lineAt(expected, at).equals(lineAt(actual, at))) {
          at++;
        }
        differences.add(
            "%nseed %d, %s%n  direct   %s%n  proxied  %s"
                .formatted(seed, episode, lineAt(expected, at), lineAt(actual, at)));
      }
    });
    return differences;
  }

  private static String lineAt(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "(nothing more)";
  }
}
