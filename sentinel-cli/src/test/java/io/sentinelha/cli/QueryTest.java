package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.FreePorts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests client commands against a stub supervisor. */
final class QueryTest {

  private FakeSupervisor supervisor;

  @BeforeEach
  void start() throws Exception {
    supervisor = FakeSupervisor.start();
  }

  @AfterEach
  void end() {
    supervisor.close();
  }

  @Test
  void mastersAreATable() {
    CliResult outcome = ask("masters");
    assertThat(outcome.status()).as(outcome.err()).isZero();
    assertThat(outcome.out().lines())
        .containsExactly(
            "NAME    IP         PORT  FLAGS   NUM-SLAVES  NUM-OTHER-SENTINELS  QUORUM  CONFIG-EPOCH",
            "orders  127.0.0.1  6379  master  2           2                    2       7");
  }

  @Test
  void replicasAndSupervisorsAreTables() {
    assertThat(ask("replicas", "orders").out().lines())
        .hasSize(3)
        .element(1)
        .asString()
        .matches("127\\.0\\.0\\.1:6380 +slave +ok +100 +4711 +127\\.0\\.0\\.1 +6379");
    assertThat(ask("sentinels", "orders").out().lines())
        .hasSize(3)
        .element(2)
        .asString()
        .matches("127\\.0\\.0\\.1 +26380 +sentinel +100 +abc");
  }

  @Test
  void anAddressIsWhatAScriptWants() {
    CliResult outcome = ask("master-addr", "orders");
    assertThat(outcome.out()).isEqualToIgnoringNewLines("127.0.0.1 6379");
    assertThat(outcome.status()).isZero();
  }

  @Test
  void aForecastIsReadFromItsHeadlineOn() {
    CliResult outcome = ask("what-if", "--master", "orders");
    assertThat(outcome.err()).isEmpty();
    assertThat(outcome.status()).isEqualTo(5);
    assertThat(outcome.out().lines())
        .containsExactly(
            "orders at 127.0.0.1:6379 would NOT be failed over: 1 of 2 supervisors would agree,"
                + " the quorum is 2",
            "  marked as down after 5000 ms without a reply, or 300 ms of refused connections",
            "  agreement: 1 of 2, quorum 2",
            "  votes: 0 of 2, 2 needed",
            "  other supervisors:",
            "    127.0.0.1:26380 unreachable",
            "  replicas:",
            "    127.0.0.1:6380 chosen: priority 100");
  }

  @Test
  void whatIfCoversAllMastersUnlessOneIsNamed() throws Exception {
    CliResult outcome = ask("what-if", "--json");
    JsonNode document = new ObjectMapper().readTree(outcome.out());
    assertThat(document.get("kind").asString()).isEqualTo("ForecastList");
    assertThat(document.get("items")).hasSize(1);
    JsonNode forecast = document.get("items").get(0);
    assertThat(forecast.get("outcome").asString()).isEqualTo("no-agreement");
    assertThat(forecast.get("replicas").get(0).get("verdict").asString()).isEqualTo("chosen");
  }

  @Test
  void aForecastForAMasterThatIsNotWatchedHasAStatusOfItsOwn() {
    assertThat(ask("what-if", "--master", "nosuch").status()).isEqualTo(3);
  }

  @Test
  void aNodeIsHandedOverBeforeItStops() {
    assertThat(ask("prestop", "--node", "localhost:6379").out())
        .isEqualTo("orders has a new master.\n");
    assertThat(ask("prestop", "--node", "127.0.0.1:6380").out())
        .isEqualTo("127.0.0.1:6380 is not a master; nothing to do.\n");
    assertThat(ask("prestop", "--node", "127.0.0.1").status()).isEqualTo(2);
    assertThat(ask("prestop", "--node", "nobody.invalid:6379").status()).isEqualTo(1);
    CliResult late = ask("prestop", "--node", "127.0.0.1:6379", "--timeout", "1ms");
    assertThat(late.status()).isEqualTo(1);
    assertThat(late.err()).startsWith("ABORTED no majority");
  }

  @Test
  void waitAndPrestopFailForAServerThatWritesDependOn() {
    assertThat(ask("wait", "orders").status()).isZero();
    assertThat(ask("wait", "orders", "--node", "localhost:6379").out())
        .contains("127.0.0.1:6379 can stop");
    assertThat(ask("wait", "orders", "--node", "127.0.0.1:6399").err())
        .contains("is no node of orders");
    assertThat(ask("wait", "nosuch").status()).isEqualTo(3);

    for (CliResult refused :
        List.of(
            ask("wait", "orders", "--node", FakeSupervisor.NEEDED_REPLICA, "--timeout", "0"),
            ask("prestop", "--node", FakeSupervisor.NEEDED_REPLICA, "--timeout", "1"))) {
      assertThat(refused.status()).isEqualTo(5);
      assertThat(refused.err()).contains("the other replica is down");
    }
  }

  @Test
  void aBareNumberThatLooksLikeAnotherUnitKeepsItsMeaningWithAWarning() {
    CliResult pause = ask("pause", "orders", "--for", "60000");
    assertThat(pause.out()).isEqualTo("pause|orders|60000\n");
    assertThat(pause.err()).startsWith("warning: --for 60000 means 60000 seconds");
    assertThat(ask("wait", "orders", "--timeout", "60").err())
        .startsWith("warning: --timeout 60 means 60 ms");

    for (String timeout : List.of("0", "60ms", "60s", "5000")) {
      assertThat(ask("wait", "orders", "--timeout", timeout).err()).isEmpty();
    }
    assertThat(ask("pause", "orders", "--for", "18000").err()).isEmpty();
  }

  @Test
  void aRestoreMayWaitForHours() {
    assertThat(ask("restore", "nosuch", "dump.rdb", "--timeout", "2h").status()).isEqualTo(3);
  }

  @Test
  void prestopPrintsTheSwitchedMastersAsJson() throws Exception {
    ObjectMapper json = new ObjectMapper();
    JsonNode master = json.readTree(ask("prestop", "--node", "127.0.0.1:6379", "--json").out());
    assertThat(master.get("kind").asString()).isEqualTo("Prestop");
    assertThat(master.get("node").asString()).isEqualTo("127.0.0.1:6379");
    assertThat(master.get("switched")).extracting(JsonNode::asString).containsExactly("orders");
    JsonNode replica = json.readTree(ask("prestop", "--node", "127.0.0.1:6380", "--json").out());
    assertThat(replica.get("switched")).hasToString("[]");
  }

  @Test
  void failoversArePausedAndResumed() throws Exception {
    assertThat(ask("pause", "orders").out()).isEqualTo("pause|orders|300\n");
    assertThat(ask("pause", "orders", "--for", "60", "--reason", "new racks").out())
        .isEqualTo("pause|orders|60|REASON|new racks\n");
    assertThat(ask("resume", "orders").out()).isEqualTo("resume|orders\n");
    JsonNode end = new ObjectMapper().readTree(ask("resume", "orders", "--json").out());
    assertThat(end.get("answer").asString()).isEqualTo("resume|orders");
    assertThat(ask("pause", "nosuch").status()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status",
        "doctor",
        "what-if",
        "history",
        "explain",
        "events",
        "switchover",
        "failover",
        "pause",
        "resume",
        "remove",
        "reset",
        "ckquorum",
        "replicas",
        "sentinels",
        "master-addr",
        "set parallel-syncs 1",
        "remove-replica 127.0.0.1:1",
        "remove-supervisor 127.0.0.1:1"
      })
  void everyCommandTakesTheNameAsArgumentOrOption(String line) {
    assertThat(ask(line.replaceFirst(" |$", " nosuch ").split(" ")).status()).isEqualTo(3);
    assertThat(ask((line + " --master nosuch").split(" ")).status()).isEqualTo(3);
  }

  @Test
  void durationsAreSentAsPlainNumbers() {
    assertThat(ask("pause", "orders", "--for", "15m").out()).isEqualTo("pause|orders|900\n");
    assertThat(
            ask("set orders failover-timeout 1m30s min-replicas-max-lag 5s auth-pass 5s".split(" "))
                .out())
        .contains("|failover-timeout|90000|min-replicas-max-lag|5|auth-pass|5s");
  }

  @Test
  void anUnreachableQuorumIsWarnedOf() {
    assertThat(ask("set", "orders", "quorum", "3").err()).doesNotContain("warning");
    assertThat(ask("set", "orders", "quorum", "5", "--yes").err())
        .startsWith("warning: quorum 5 cannot be reached with 3 running supervisors");
  }

  @Test
  void supervisorsAreTriedInTurn() throws Exception {
    String down = "127.0.0.1:" + FreePorts.next();
    try (FakeSupervisor guarded = FakeSupervisor.start("@secret", FakeSupervisor.NO_PAST)) {
      String up = "127.0.0.1:" + guarded.port();
      assertThat(CliResult.of("resume", "orders", "-a", "@secret", "-h", down + "," + up).out())
          .isEqualTo("resume|orders\n");
      assertThat(CliResult.of("masters", "-h", down, "-h", up).status()).isEqualTo(7);
    }
    String other = "127.0.0.1:" + FreePorts.next();
    CliResult none = CliResult.of("masters", "-h", down, "-h", other);
    assertThat(none.status()).isEqualTo(4);
    assertThat(none.err()).contains(down, other);
  }

  @Test
  void aPasswordMayBeginWithAnAtSign() {
    assertThat(ask("set", "orders", "auth-pass", "@@word").out()).contains("auth-pass|@@word");
  }

  @Test
  void aSwitchoverIsDoneOnlyWhenTheFormerMasterFollows() {
    assertThat(ask("switchover", "orders", "--yes", "--json").status()).isZero();
    CliResult hanging = ask("switchover", FakeSupervisor.HANGING, "--yes", "--json");
    assertThat(hanging.status()).isEqualTo(6);
    assertThat(hanging.err()).contains("127.0.0.1:6379 has not confirmed that it replicates");
  }

  @Test
  void aFailoverReportsARefusalThatTheSupervisorLearnsOfMeanwhile() {
    CliResult outcome = ask("failover", FakeSupervisor.REFUSING, "--yes");

    assertThat(outcome.status()).isEqualTo(6);
    assertThat(outcome.err()).contains("127.0.0.1:6379 has not confirmed that it replicates");
  }

  @ParameterizedTest
  @CsvSource({"switchover", "failover"})
  void aMasterThatHasMovedSinceTheCommandBeganIsNotMovedAgain(String command) {
    CliResult outcome = ask(command, FakeSupervisor.MOVING, "--yes");

    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains("has moved from 127.0.0.1:6379 to 127.0.0.1:6380");
  }

  @Test
  void aSwitchoverEndsWithTheNewAddress() throws Exception {
    JsonNode end =
        new ObjectMapper().readTree(ask("switchover", "orders", "--yes", "--json").out());
    assertThat(end.get("kind").asString()).isEqualTo("Switchover");
    assertThat(end.get("to").asString()).isEqualTo("127.0.0.1:6379");
    assertThat(ask("switchover", "nosuch").status()).isEqualTo(3);
    assertThat(ask("switchover", "orders", "--to", "nowhere").status()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "masters, MasterList, 1, port, 6379",
    "replicas orders, ReplicaList, 2, slave-repl-offset, 4711",
    "sentinels orders, SentinelList, 2, runid, abc",
    "master-addr orders, MasterAddress, 1, port, 6379"
  })
  void jsonHasOneShape(String line, String kind, int size, String field, String value)
      throws Exception {
    CliResult outcome = ask((line + " --json").split(" "));
    assertThat(outcome.status()).as(outcome.err()).isZero();
    JsonNode document = new ObjectMapper().readTree(outcome.out());
    assertThat(document.propertyNames()).containsExactly("apiVersion", "kind", "items");
    assertThat(document.get("apiVersion").asString()).isEqualTo("v1");
    assertThat(document.get("kind").asString()).isEqualTo(kind);
    assertThat(document.get("items")).hasSize(size);
    assertThat(document.get("items").get(size - 1).get(field).asString()).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas", "sentinels", "master-addr"})
  void aMasterThatIsNotWatchedHasAStatusOfItsOwn(String command) {
    CliResult outcome = ask(command, "nosuch");
    assertThat(outcome.status()).isEqualTo(3);
    assertThat(outcome.err()).startsWith("no such master");
    assertThat(outcome.out()).isEmpty();
  }

  @Test
  void noSupervisorHasAStatusOfItsOwn() throws Exception {
    int port = FreePorts.next();
    CliResult outcome = CliResult.of("masters", "--port", "" + port);
    assertThat(outcome.status()).isEqualTo(4);
    assertThat(outcome.err())
        .startsWith("no supervisor at 127.0.0.1:" + port)
        .contains("--host", "--port");
  }

  @ParameterizedTest
  @CsvSource({
    "what-if -p 99999, 99999",
    "masters -p -5, -5",
    "history --port 0, 0",
    "explain -p 65536, 65536",
    "replicas orders -p -1, -1"
  })
  void anInvalidPortIsAUsageError(String line, String port) {
    CliResult outcome = CliResult.of(line.split(" "));
    assertThat(outcome.status()).isEqualTo(2);
    assertThat(outcome.err())
        .startsWith("--port must be a port between 1 and 65535: got " + port)
        .contains("Usage: sentinel " + line.split(" ")[0])
        .doesNotContain("internal error");
  }

  @Test
  void thePortIsTheUsualOneUnlessAnotherIsNamed() {
    assertThat(CliResult.of("masters", "--help").out()).contains("(default: 26379).");
  }

  @Test
  void anAuthenticationFailureIsReported() throws Exception {
    try (FakeSupervisor guarded = FakeSupervisor.start("secret", FakeSupervisor.NO_PAST)) {
      String port = guarded.port();
      CliResult without = CliResult.of("masters", "-p", port);
      assertThat(without.status()).isEqualTo(7);
      assertThat(without.err()).contains("NOAUTH");
      CliResult wrong = CliResult.of("masters", "-p", port, "--pass", "wrong");
      assertThat(wrong.status()).isEqualTo(7);
      assertThat(wrong.err()).contains("WRONGPASS").doesNotContain("wrong ");
      assertThat(CliResult.of("masters", "-p", port, "--pass", "secret").status()).isZero();
    }
  }

  private CliResult ask(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--port", supervisor.port()));
    return CliResult.of(all.toArray(String[]::new));
  }

  @Test
  void aSwitchoverShowsAForecastOfFailure() {
    assertThat(ask("switchover", "orders", "--yes").out())
        .contains("what-if: would NOT be failed over");
  }

  @Test
  void aSupervisorThatDoesNotKnowKeepGetsNoPlainFailover() {
    CliResult outcome = ask("failover", "orders", "--keep", "127.0.0.1:6381", "--yes");

    assertThat(outcome.status()).isEqualTo(1);
    assertThat(outcome.err()).contains("does not support --keep").doesNotContain("NOGOODSLAVE");
    assertThat(ask("failover", "orders", "--keep", "nowhere").status()).isEqualTo(2);
  }

  @Test
  void aFailoverSaysThatTheForecastIsNotAboutItself() {
    assertThat(ask("failover", "orders", "--yes").out())
        .contains("what-if, without this command: would NOT be failed over");
  }
}
