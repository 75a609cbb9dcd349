package io.sentinelha.server.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.NeedsRedis;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares ACL decisions and key extraction with redis-server for random users and requests. {@code
 * -Ddiff.users} sets the number of users.
 */
@NeedsRedis
final class AclDifferentialTest {

  private static final int REQUESTS = 150;
  private static final String[] KINDS = {"~", "~", "%R~", "%W~", "%RW~"};

  @TempDir Path directory;

  private final SplittableRandom random = new SplittableRandom(Long.getLong("diff.seed", 1));
  private final ArgumentGenerator values = new ArgumentGenerator(random, Long.MAX_VALUE);
  private final List<String> differences = new ArrayList<>();
  private final List<Grammar> grammars =
      Stream.of(
              "rights", "rights", "rights", "strings", "keys", "hashes", "lists", "sets", "zsets",
              "streams", "bitmaps", "geo", "sort")
          .map(name -> Grammar.of(name + ".txt"))
          .toList();

  /** Two connections to one server: an administrator and the user under test. */
  private record Asked(RawClient admin, RawClient user) {

    static Asked at(int port) throws IOException {
      return new Asked(new RawClient(port), new RawClient(port));
    }

    String become(List<String> rules) throws IOException {
      return ask(admin, rules) + ask(user, List.of("auth", "u", "any"));
    }
  }

  @Test
  void permissionsMatchRedis() throws Exception {
    try (RealServer redis = RealServer.start(directory);
        DataServer server =
            DataServer.start(
                ServerConfig.of(List.of("--port", "0", "--dir", directory.toString())),
                status -> {})) {
      Asked real = Asked.at(redis.port());
      Asked ours = Asked.at(server.listen());
      for (int user = Soak.count("diff.users", 40, 1_000); user > 0; user--) {
        List<String> rules = rules();
        assertThat(ours.become(rules)).as("%s", rules).isEqualTo(real.become(rules));
        for (int i = 0; i < REQUESTS; i++) {
          compare(
              rules,
              grammars.get(random.nextInt(grammars.size())).make(values, random),
              real,
              ours);
        }
      }
    }
    assertThat(differences).isEmpty();
  }

  private void compare(List<String> rules, List<String> request, Asked real, Asked ours)
      throws IOException {
    List<String> keys = question(request, "command", "getkeysandflags");
    boolean same = ask(real.admin(), keys).equals(ask(ours.admin(), keys));
    if (request.get(0).startsWith("sort")) {
      // Redis checks BY and GET only when SORT runs, not in ACL DRYRUN.
      same &= isDenied(ask(real.user(), request)) == isDenied(ask(ours.user(), request));
    } else {
      List<String> may = question(request, "acl", "dryrun", "u");
      same &= ask(real.admin(), may).equals(ask(ours.admin(), may));
    }
    if (!same && !(isWrong(request, real) && isWrong(request, ours))) {
      differences.add("%n%s%n%s".formatted(String.join(" ", rules), String.join(" ", request)));
    }
  }

  /** Whether a request is invalid for every user, so that its keys do not matter. */
  private static boolean isWrong(List<String> request, Asked server) throws IOException {
    return ask(server.admin(), request).startsWith("-ERR");
  }

  private static boolean isDenied(String reply) {
    return reply.startsWith("-NOPERM") || reply.contains("insufficient ACL permissions");
  }

  private static List<String> question(List<String> request, String... before) {
    return Stream.concat(Stream.of(before), request.stream()).toList();
  }

  /** Random rules for keys and channels, sometimes in several selectors. */
  private List<String> rules() {
    List<String> rules = new ArrayList<>(List.of("acl", "setuser", "u", "reset", "on", "nopass"));
    rules.addAll(selector());
    for (int more = random.nextInt(3); more > 0; more--) {
      rules.add("(" + String.join(" ", selector()) + ")");
    }
    return rules;
  }

  private List<String> selector() {
    List<String> rules = new ArrayList<>();
    rules.add(random.nextInt(4) == 0 ? "+@read" : "+@all");
    for (int i = random.nextInt(12); i > 0; i--) {
      List<String> key = new ArrayList<>();
      values.word("any", key);
      String pattern = random.nextInt(3) == 0 ? key.get(0) : key.get(0).charAt(0) + "*";
      rules.add(KINDS[random.nextInt(KINDS.length)] + pattern);
      if (random.nextInt(3) == 0) {
        rules.add("&" + pattern);
      }
    }
    if (random.nextInt(5) == 0) {
      rules.add(KINDS[random.nextInt(KINDS.length)] + "*");
    }
    return rules;
  }

  private static String ask(RawClient peer, List<String> words) throws IOException {
    return peer.call(words.toArray(String[]::new));
  }
}
