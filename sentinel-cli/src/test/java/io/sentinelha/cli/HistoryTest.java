package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.query.HistoryCommand;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the order and the output of the history command. */
final class HistoryTest {

  private static final String CRISIS = "2026-01-02T03:04:05.000Z";

  private static CliResult history(List<List<String>> failovers, String... more) throws Exception {
    FakeSupervisor.Past past = new FakeSupervisor.Past(null, List.of(), failovers);
    try (FakeSupervisor supervisor = FakeSupervisor.start("", past)) {
      List<String> words = new java.util.ArrayList<>(List.of("history", "-p", supervisor.port()));
      words.addAll(List.of(more));
      return CliResult.of(words.toArray(String[]::new));
    }
  }

  private static Map<String, String> attempt(String id, String began, String... more) {
    Map<String, String> fields = new java.util.LinkedHashMap<>(Map.of("id", id, "began", began));
    for (int i = 0; i < more.length; i += 2) {
      fields.put(more[i], more[i + 1]);
    }
    return fields;
  }

  private static List<String> merged(List<List<Map<String, String>>> lists) {
    return HistoryCommand.newestFirst(lists).stream().map(f -> f.getOrDefault("id", "")).toList();
  }

  @Test
  void attemptsOfOneCrisisStayInTheSupervisorsOrder() throws Exception {
    // The last attempt was learned late, so its start time alone would make it the oldest.
    CliResult outcome =
        history(
            List.of(
                List.of("id", "orders:9", "began", "2026-01-02T03:04:04.999Z"),
                List.of("id", "orders:8", "began", CRISIS),
                List.of("id", "orders:7", "began", CRISIS)));
    assertThat(outcome.status()).as(outcome.err()).isZero();
    assertThat(outcome.out().lines().skip(1).map(line -> line.split(" ")[0]))
        .containsExactly("orders:9", "orders:8", "orders:7");
  }

  @Test
  void theTimesAreTheLeadersAsInExplain() throws Exception {
    List<String> led =
        List.of("id", "orders:7", "began", CRISIS, "outage-ms", "1250", "standing", "leader");
    List<String> seen =
        List.of(
            "id",
            "orders:7",
            "began",
            "2026-01-02T03:04:05.300Z",
            "outage-ms",
            "1270",
            "standing",
            "voter");
    try (FakeSupervisor leader =
            FakeSupervisor.start("", new FakeSupervisor.Past(null, List.of(), List.of(led)));
        FakeSupervisor voter =
            FakeSupervisor.start(
                "", new FakeSupervisor.Past(null, List.of(leader.port()), List.of(seen)))) {
      assertThat(CliResult.of("history", "-p", voter.port()).out())
          .contains(CRISIS, "1250", "voter")
          .doesNotContain("1270");
    }
  }

  @Test
  void controlCharactersAreEscaped() throws Exception {
    CliResult outcome = history(List.of(List.of("id", "\u001b[2Jorders\n:9", "began", CRISIS)));
    assertThat(outcome.out().lines()).hasSize(2);
    assertThat(outcome.out()).contains("\\x1b[2Jorders\\x0a:9").doesNotContain("\u001b");
  }

  @Test
  void severalMastersAreMergedByTheEndOfTheirAttempts() {
    List<Map<String, String>> slow =
        List.of(
            attempt("a:2", CRISIS, "outage-ms", "9000", "detection-ms", "1000"),
            attempt("a:1", CRISIS, "outage-ms", ""));
    List<Map<String, String>> quick =
        List.of(
            attempt("b:2", "2026-01-02T03:04:10.000Z", "outage-ms", "1500", "detection-ms", "1000"),
            attempt("b:1", "2026-01-01T00:00:00.000Z", "outage-ms", "2000"));
    assertThat(merged(List.of(slow, quick))).containsExactly("a:2", "b:2", "a:1", "b:1");
    assertThat(merged(List.of(quick, slow))).containsExactly("a:2", "b:2", "a:1", "b:1");
  }

  @Test
  void anEntryWithoutATimeIsTolerated() {
    assertThat(merged(List.of(List.of(attempt("a:2", CRISIS), attempt("a:1", "")))))
        .containsExactly("a:2", "a:1");
  }

  @Test
  void anEmptyHistoryPrintsANoteOrAnEmptyJsonList() throws Exception {
    CliResult outcome = history(List.of());
    assertThat(outcome.status()).isZero();
    assertThat(outcome.out()).isEqualToIgnoringNewLines("no failovers on record");
    assertThat(history(List.of(), "--json").out()).contains("\"items\" : [ ]");
  }

  @Test
  void theHelpSaysWhoseOutageItIs() {
    assertThat(CliResult.of("history", "--help").out().replaceAll("\\s+", " "))
        .contains("the times are the leader's");
  }

  private static List<String> entry(String epoch, String outcome, String from) {
    return List.of("id", epoch, "epoch", epoch, "outcome", outcome, "old-address", from);
  }

  @Test
  void aFailoverThatWasLearnedLateIsListedBelowItsRivals() throws Exception {
    List<String> beforeLossOfState = entry("20", "aborted", "c");
    CliResult outcome =
        history(
            List.of(
                entry("8", "kept", "b"),
                entry("5", "switched", "a"),
                entry("7", "aborted", "a"),
                entry("6", "aborted", "a"),
                beforeLossOfState));
    assertThat(outcome.out().lines().skip(1).map(line -> line.split(" ")[0]))
        .containsExactly("8", "7", "6", "5", "20");
  }

  @Test
  void aVoterShowsTheLeadersAssessment() throws Exception {
    List<String> led = List.of("id", "orders:7", "reason", "passed", "standing", "leader");
    List<String> seen = List.of("id", "orders:7", "reason", "", "standing", "voter");
    try (FakeSupervisor leader =
            FakeSupervisor.start("", new FakeSupervisor.Past(null, List.of(), List.of(led)));
        FakeSupervisor voter =
            FakeSupervisor.start(
                "", new FakeSupervisor.Past(null, List.of(leader.port()), List.of(seen)))) {
      assertThat(CliResult.of("history", "-p", voter.port()).out()).contains("passed");
    }
  }
}
