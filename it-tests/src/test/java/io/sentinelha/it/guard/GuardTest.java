package io.sentinelha.it.guard;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;
import static io.sentinelha.it.Waits.untilLogged;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Supervisors set the write guard ({@code min-replicas-*}) on the master, restore it when it is
 * changed, and report when it makes the master refuse writes.
 */
class GuardTest {

  /**
   * Each supervisor checks the settings once a second and repairs them at most once a second. The
   * test counts checks instead of time, which is unbounded on a loaded machine.
   */
  private static final int MAX_CHECKS = 3;

  private static final int REPAIRS = Soak.choose(2, 5);

  @TempDir Path directory;

  @Test
  void aChangedSettingIsRepairedWithinFewChecks(TestReporter reporter) throws Exception {
    try (ProcessGroup group = guardedGroup()) {
      ServerProcess master = group.primary();
      try (RespClient client = new RespClient(master.port, WAIT_MILLIS)) {
        keepCommands(client);
        List<Long> millis = new ArrayList<>();
        for (int i = 0; i < REPAIRS; i++) {
          millis.add(timeOfRepair(client, "min-replicas-to-write", "0", "1"));
          millis.add(
              timeOfRepair(
                  client, "min-replicas-max-lag", "60", "" + WriteGuardFixture.LAG_SECONDS));
        }
        reporter.publishEntry("repaired after milliseconds", millis.toString());
      }
      assertThat(
              supervisorsThatLogged(
                  group, "+guard-fix master " + ProcessGroup.NAME + " 127.0.0.1 " + master.port))
          .as("supervisors that logged a repair")
          .isNotEmpty();
    }
  }

  private static long timeOfRepair(RespClient client, String setting, String value, String wanted)
      throws IOException {
    client.call("SLOWLOG", "RESET");
    long start = System.nanoTime();
    assertThat(RespClient.text(client.call("CONFIG", "SET", setting, value))).isEqualTo("OK");
    until(setting + " is repaired", () -> WriteGuardFixture.has(client));
    long millis = (System.nanoTime() - start) / 1_000_000;
    assertThat(checksBefore("config set " + setting + " " + wanted, client))
        .as("checks by each supervisor before %s was repaired", setting)
        .allSatisfy((supervisor, checks) -> assertThat(checks).isLessThanOrEqualTo(MAX_CHECKS));
    return millis;
  }

  /** How often each client read the settings before the repair. */
  private static Map<String, Integer> checksBefore(String repair, RespClient client)
      throws IOException {
    Map<String, Integer> checks = new TreeMap<>();
    for (Command command : commandsInOrder(client)) {
      if (command.text.equals(repair)) {
        return checks;
      }
      if (command.text.equals("config get min-*")) {
        checks.merge(command.client, 1, Integer::sum);
      }
    }
    throw new AssertionError("no supervisor sent " + repair);
  }

  /**
   * The promoted server's slow log shows that it got the settings before its promotion, so no
   * client can have seen an unguarded master.
   */
  @Test
  void replicaIsGuardedBeforeItIsPromoted() throws Exception {
    try (ProcessGroup group = guardedGroup()) {
      ServerProcess former = group.primary();
      for (ServerProcess server : group.servers()) {
        try (RespClient client = new RespClient(server.port, WAIT_MILLIS)) {
          assertThat(WriteGuardFixture.has(client))
              .as("guard at %d", server.port)
              .isEqualTo(server == former);
          keepCommands(client);
        }
      }
      try (RespClient events = new RespClient(group.supervisors().get(0).port, WAIT_MILLIS)) {
        events.call("SUBSCRIBE", "+switch-master");
        former.kill();
        List<RespValue> event = RespClient.elements(events.receive(WAIT_MILLIS));
        String[] words = RespClient.text(event.get(2)).split(" ");
        int promoted = Integer.parseInt(words[4]);

        try (RespClient client = new RespClient(promoted, WAIT_MILLIS)) {
          assertThat(WriteGuardFixture.has(client))
              .as("guard when the switch is published")
              .isTrue();
          assertThat(commandsInOrder(client).stream().map(Command::text).toList())
              .containsSubsequence("config set min-replicas-to-write 1", "slaveof no one")
              .containsSubsequence(
                  "config set min-replicas-max-lag " + WriteGuardFixture.LAG_SECONDS,
                  "slaveof no one");
        }
      }
    }
  }

  /**
   * A command from the slow log.
   *
   * @param text in lower case
   * @param client its address
   */
  private record Command(String text, String client) {}

  /** Makes the slow log record every command. */
  private static void keepCommands(RespClient client) throws IOException {
    client.call("CONFIG", "SET", "slowlog-max-len", "100000");
    client.call("CONFIG", "SET", "slowlog-log-slower-than", "0");
  }

  private static List<Command> commandsInOrder(RespClient client) throws IOException {
    List<RespValue> entries = RespClient.elements(client.call("SLOWLOG", "GET", "-1"));
    List<Command> commands = new ArrayList<>();
    for (RespValue entry : entries) {
      List<RespValue> fields = RespClient.elements(entry);
      String text =
          RespClient.elements(fields.get(3)).stream()
              .map(RespClient::text)
              .collect(Collectors.joining(" "))
              .toLowerCase(Locale.ROOT);
      commands.add(0, new Command(text, RespClient.text(fields.get(4)))); // The newest comes first.
    }
    return commands;
  }

  @Test
  void tooFewGoodReplicasAndTheRecoveryAreReported() throws Exception {
    try (ProcessGroup group = guardedGroup()) {
      String subject = " master " + ProcessGroup.NAME + " 127.0.0.1 " + group.primary().port;
      List<ServerProcess> replicas =
          group.servers().stream().filter(server -> server != group.primary()).toList();
      assertThat(supervisorsThatLogged(group, "guard-unsatisfied" + subject)).isEmpty();

      for (ServerProcess replica : replicas) {
        replica.pause();
      }
      until(
          "all supervisors log +guard-unsatisfied",
          () ->
              supervisorsThatLogged(group, "+guard-unsatisfied" + subject + " good-replicas 0/1")
                      .size()
                  == 3);
      assertThat(supervisorsThatLogged(group, "-guard-unsatisfied" + subject)).isEmpty();
      assertThat(Query.text(group.primary().port, "SET", "key", "value")).startsWith("NOREPLICAS ");

      for (ServerProcess replica : replicas) {
        replica.resume();
      }
      until(
          "all supervisors log -guard-unsatisfied",
          () ->
              supervisorsThatLogged(group, "-guard-unsatisfied" + subject + " good-replicas ")
                      .size()
                  == 3);
    }
  }

  @ParameterizedTest(name = "lag {0} s, down after {1} ms")
  @CsvSource({"2, 1000, true", "2, 2000, false"})
  void lagWindowLongerThanDownAfterIsWarnedAboutAtStart(int lag, int downAfter, boolean warned)
      throws Exception {
    try (ServerProcess supervisor =
        Standalone.start(
            directory,
            Product.SUPERVISOR,
            "sentinel monitor orders 127.0.0.1 " + Ports.free(1).get(0) + " 2",
            "sentinel down-after-milliseconds orders " + downAfter,
            "sentinel min-replicas-to-write orders 1",
            "sentinel min-replicas-max-lag orders " + lag)) {
      untilLogged(supervisor, "+monitor");
      List<String> warnings =
          supervisor.output().lines().filter(l -> l.contains("min-replicas-max-lag")).toList();
      if (warned) {
        assertThat(warnings).singleElement().asString().contains("orders", "2 s", "(1000)");
      } else {
        assertThat(warnings).isEmpty();
      }
    }
  }

  private ProcessGroup guardedGroup() throws IOException {
    ProcessGroup group =
        Product.group(WriteGuardFixture.DOWN_AFTER_MILLIS)
            .lines(WriteGuardFixture.lines().toArray(String[]::new))
            .start(directory);
    until(
        "the master is guarded",
        () -> {
          try (RespClient client = new RespClient(group.primary().port, WAIT_MILLIS)) {
            return WriteGuardFixture.has(client);
          }
        });
    return group;
  }

  private static List<Integer> supervisorsThatLogged(ProcessGroup group, String words)
      throws IOException {
    List<Integer> ports = new ArrayList<>();
    for (ServerProcess supervisor : group.supervisors()) {
      if (supervisor.output().contains(words)) {
        ports.add(supervisor.port);
      }
    }
    return ports;
  }
}
