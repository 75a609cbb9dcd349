package io.sentinelha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.testkit.FreePorts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the output of explain and history for given failover records. */
final class ExplainTest {

  private static final String LEADER =
      """
      {"id":"orders:7","primary":"orders","epoch":7,"supervisor":"AAAA","standing":"leader",
       "cause":"silence","outcome":"switched","reason":"","from":"10.0.0.1:6379",
       "to":"10.0.0.2:6379","leader":"AAAA","quorum":2,"voters":3,"votesNeeded":2,
       "lastSignOfLife":"2026-01-02T03:04:05.000Z","outageMillis":1250,
       "phaseMillis":{"detection":1001,"election":30},
       "loss":{"atLeastBytes":70,"formerOffset":870,"keptOffset":800,"knownFrom":"last-report",
               "knownAt":"2026-01-02T03:04:04.000Z"},
       "supervisors":{"BBBB":"127.0.0.1:%s","CCCC":"10.0.1.3:26379"},
       "timeline":[
         {"at":"2026-01-02T03:04:06.001Z","what":"down","subject":"AAAA","details":"no valid answer"},
         {"at":"2026-01-02T03:04:06.010Z","what":"candidate","subject":"AAAA","details":"epoch 7"},
         {"at":"2026-01-02T03:04:06.250Z","what":"saved","subject":"","details":""}],
       "omitted":0,
       "votes":[
         {"voter":"AAAA","state":"given","candidate":"AAAA","askedAt":null,
          "answeredAt":"2026-01-02T03:04:06.010Z"},
         {"voter":"BBBB","state":"given","candidate":"AAAA","askedAt":"2026-01-02T03:04:06.020Z",
          "answeredAt":"2026-01-02T03:04:06.040Z"},
         {"voter":"CCCC","state":"not-reached","candidate":null,"askedAt":null,"answeredAt":null}],
       "candidates":[
         {"replica":"10.0.0.2:6379","judgement":"chosen","reason":"offset 800"},
         {"replica":"10.0.0.3:6379","judgement":"passed-over","reason":"offset 700, 100 bytes less"},
         {"replica":"10.0.0.4:6379","judgement":"excluded","reason":"priority 0"}]}
      """;

  private static final String VOTER =
      """
      {"id":"orders:7","primary":"orders","epoch":7,"supervisor":"BBBB","standing":"voter",
       "cause":"silence","outcome":"switched","reason":"","from":"10.0.0.1:6379",
       "to":"10.0.0.2:6379","leader":null,"quorum":2,"voters":3,"votesNeeded":2,
       "lastSignOfLife":"2026-01-02T03:04:04.990Z","outageMillis":1270,"phaseMillis":{},
       "loss":{},"supervisors":{"AAAA":"10.0.1.1:26379"},
       "timeline":[
         {"at":"2026-01-02T03:04:06.030Z","what":"voted","subject":"AAAA","details":"epoch 7"}],
       "omitted":0,"votes":[],"candidates":[]}
      """;

  private static CliResult explain(FakeSupervisor whom, String... more) {
    List<String> words =
        new java.util.ArrayList<>(List.of("explain", "--details", "--port", whom.port()));
    words.addAll(List.of(more));
    return CliResult.of(words.toArray(String[]::new));
  }

  private static FakeSupervisor telling(@Nullable String account, List<String> peers)
      throws Exception {
    return FakeSupervisor.start("", new FakeSupervisor.Past(account, peers));
  }

  @Test
  void controlCharactersAreEscaped() throws Exception {
    String account = VOTER.replace("\"subject\":\"AAAA\"", "\"subject\":\"\\u001b[2J\"");
    try (FakeSupervisor voter = telling(account, List.of())) {
      assertThat(explain(voter).out()).contains("\\x1b[2J").doesNotContain("\u001b");
    }
  }

  @Test
  void theSummaryComesFirstAndPeerRecordsAreMerged() throws Exception {
    String nobody = Integer.toString(FreePorts.next());
    try (FakeSupervisor voter = telling(VOTER, List.of());
        FakeSupervisor leader =
            telling(String.format(LEADER, voter.port()), List.of(voter.port(), nobody))) {
      CliResult outcome = explain(leader);

      assertThat(outcome.status()).as(outcome.err()).isZero();
      String leads = "127.0.0.1:" + leader.port();
      String votes = "127.0.0.1:" + voter.port();
      assertThat(outcome.out().lines().limit(6))
          .containsExactly(
              "orders was failed over from 10.0.0.1:6379 to 10.0.0.2:6379, 1.250 s after its last"
                  + " valid reply, as "
                  + leads
                  + " saw it",
              "  when    2026-01-02T03:04:06.001Z (orders:7)",
              "  cause   no valid answer",
              "  leader  " + leads + ", with 2 of 3 votes (2 needed)",
              "  chosen  10.0.0.2:6379: offset 800",
              "  lost    at least 70 bytes of the old master's replication stream");
      assertThat(outcome.out())
          .contains("      +1.001 s  " + leads + "  marks the master as down: no valid answer")
          .contains("  ~    +1.030 s  " + votes + "  votes for " + leads + ": epoch 7")
          .contains("timed by a different clock than " + leads)
          .contains("VOTES in epoch 7 (2 needed)")
          .contains("  " + votes + "  for " + leads + " (asked at +1.020 s, known at +1.040 s)")
          .contains("  10.0.1.3:26379  not asked: no connection to it")
          .contains("  10.0.0.3:6379  passed over  offset 700, 100 bytes less")
          .contains("  10.0.0.4:6379  EXCLUDED     priority 0")
          .contains("  detection          1.001 s")
          .contains("  127.0.0.1:" + nobody + "  gave no record: ")
          .doesNotContain("check --host")
          .contains("writes that the old master accepted beyond byte 870 are not counted")
          .doesNotContain("AAAA", "BBBB", "CCCC");
    }
  }

  @Test
  void theLeadersRecordIsTheReference() throws Exception {
    try (FakeSupervisor leader = telling(String.format(LEADER, "1"), List.of());
        FakeSupervisor voter = telling(VOTER, List.of(leader.port()))) {
      assertThat(explain(voter).out())
          .contains("REPLICAS, as 127.0.0.1:" + leader.port() + " evaluated them");
    }
  }

  @Test
  void anAbortedAttemptIsReportedInTheFirstLine() throws Exception {
    String aborted =
        String.format(LEADER, "1")
            .replace("\"switched\"", "\"aborted\"")
            .replace("\"reason\":\"\"", "\"reason\":\"no replica is fit to be promoted\"");
    try (FakeSupervisor supervisor = telling(aborted, List.of())) {
      assertThat(explain(supervisor, "--failover", "7").out())
          .startsWith("orders was NOT failed over: no replica is fit to be promoted")
          .doesNotContain("LOSSES");
    }
  }

  @Test
  void jsonListsAllRecordsAndUnreachablePeers() throws Exception {
    try (FakeSupervisor leader =
        telling(String.format(LEADER, "1"), List.of(Integer.toString(FreePorts.next())))) {
      JsonNode document = new ObjectMapper().readTree(explain(leader, "--json").out());
      assertThat(document.path("kind").asString()).isEqualTo("FailoverExplanation");
      assertThat(document.path("id").asString()).isEqualTo("orders:7");
      assertThat(document.path("accounts")).hasSize(1);
      assertThat(document.path("silent")).hasSize(1);
    }
  }

  @Test
  void anUnknownFailoverIsAnError() throws Exception {
    try (FakeSupervisor nobody = telling(null, List.of())) {
      CliResult outcome = explain(nobody);
      assertThat(outcome.status()).isEqualTo(1);
      assertThat(outcome.err()).startsWith("no failover of orders is on record");
      assertThat(explain(nobody, "--master", "nosuch").status()).isEqualTo(3);
    }
  }

  @Test
  void historyIsATable() throws Exception {
    try (FakeSupervisor supervisor = telling(null, List.of())) {
      CliResult outcome = CliResult.of("history", "-p", supervisor.port());
      assertThat(outcome.status()).as(outcome.err()).isZero();
      assertThat(outcome.out().lines()).hasSize(2);
      assertThat(outcome.out())
          .contains("orders:7  2026-01-02T03:04:05.006Z  aborted  silence")
          .contains("no replica is fit to be promoted");
      assertThat(CliResult.of("history", "-p", supervisor.port(), "--master", "x").status())
          .isEqualTo(3);
    }
  }

  private static String withLoss(String loss) {
    return VOTER.replace("\"loss\":{}", "\"loss\":" + loss);
  }

  @Test
  void zeroLossIsReportedOnlyIfExact() throws Exception {
    String offsets = "\"atLeastBytes\":0,\"formerOffset\":800,\"keptOffset\":800";
    String compared = withLoss("{\"certainty\":\"exact\"," + offsets + "}");
    try (FakeSupervisor supervisor = telling(compared, List.of())) {
      assertThat(explain(supervisor).out())
          .contains("  lost    nothing: the old master accepted no write that is missing");
    }
    String firstRelease = withLoss("{" + offsets + "}");
    try (FakeSupervisor supervisor = telling(firstRelease, List.of())) {
      assertThat(explain(supervisor).out())
          .contains("  lost    not known: there is no final offset of the old master")
          .doesNotContain("nothing:");
    }
  }

  @Test
  void theSummaryGivesTheWindowOfAnUnknownLoss() throws Exception {
    String crash = withLoss("{\"certainty\":\"unknown\",\"missingFrom\":\"2026-01-02T03:04:01Z\"}");
    try (FakeSupervisor voter = telling(crash, List.of())) {
      assertThat(CliResult.of("explain", "--port", voter.port()).out())
          .contains("any missing writes were acknowledged after 2026-01-02T03:04:01Z");
    }
  }

  @Test
  void anExactLossIsPreferred() throws Exception {
    String exact =
        withLoss(
            "{\"certainty\":\"exact\",\"atLeastBytes\":55,\"formerOffset\":855,\"keptOffset\":800,"
                + "\"missingFrom\":\"2026-01-02T03:04:01Z\",\"missingUntil\":\"2026-01-02T03:04:09Z\"}");
    try (FakeSupervisor voter = telling(exact, List.of());
        FakeSupervisor leader =
            telling(String.format(LEADER, voter.port()), List.of(voter.port()))) {
      assertThat(explain(leader).out())
          .contains("  lost    exactly 55 bytes of the old master's replication stream")
          .contains("acknowledged after 2026-01-02T03:04:01Z and before 2026-01-02T03:04:09Z")
          .doesNotContain("not counted");
    }
  }

  @Test
  void aRestartWithDataLossIsExplained() throws Exception {
    String restart =
        withLoss("{\"certainty\":\"at-least\",\"atLeastBytes\":870,\"keptOffset\":0}")
            .replace("orders:7", "orders:restart-1dac023d")
            .replace("\"switched\"", "\"stayed\"")
            .replace("\"silence\"", "\"went-back\"")
            .replace(
                "\"what\":\"voted\",\"subject\":\"AAAA\"",
                "\"what\":\"restarted\",\"subject\":\"\"");
    try (FakeSupervisor supervisor = telling(restart, List.of())) {
      assertThat(explain(supervisor).out())
          .startsWith("orders was restarted at 10.0.0.1:6379 and was not failed over")
          .contains("  lost    at least 870 bytes of the master's replication stream")
          .contains("sees that the master was restarted")
          .doesNotContain("old master", "leader");
    }
  }

  @Test
  void noOffsetIsMentionedIfNoneIsKnown() throws Exception {
    try (FakeSupervisor voter = telling(VOTER, List.of())) {
      assertThat(explain(voter).out())
          .contains(
              "LOSSES", "writes that the old master accepted before it failed are not counted")
          .doesNotContain("byte");
    }
  }

  @Test
  void aFormerMasterThatWasNeverAwayIsNotSaidToBeBack() throws Exception {
    String ordered =
        String.format(LEADER, "1")
            .replace("\"silence\"", "\"ordered\"")
            .replace(
                "\"what\":\"saved\",\"subject\":\"\"",
                "\"what\":\"former-is-back\",\"subject\":\"10.0.0.1:6379\"");
    try (FakeSupervisor leader = telling(ordered, List.of())) {
      assertThat(explain(leader).out())
          .contains("gets a reply from the former master 10.0.0.1:6379")
          .doesNotContain("again");
    }
  }

  @Test
  void aLongCrisisFitsOnOneScreenUnlessDetailsAreAskedFor() throws Exception {
    String flap = "{\"at\":\"2026-01-02T03:04:06.002Z\",\"what\":\"agreed\"},";
    String account = LEADER.replace("\"timeline\":[", "\"timeline\":[" + flap.repeat(70));
    try (FakeSupervisor leader = telling(account, List.of())) {
      String text = CliResult.of("explain", "--port", leader.port()).out();

      assertThat(text.lines()).hasSizeLessThanOrEqualTo(25);
      assertThat(text)
          .contains("marks the master as down", "announces the new configuration", "--details");
      assertThat(explain(leader).out().lines()).hasSizeGreaterThan(70);
    }
  }

  @Test
  void aLeaderThatDiedAfterThePromotionIsKnownByItsVotes() throws Exception {
    String account =
        LEADER
            .replace("\"switched\"", "\"aborted\"")
            .replace("\"leader\":\"AAAA\"", "\"leader\":null")
            .replace("\"saved\",\"subject\":\"\"", "\"claims-role\",\"subject\":\"10.0.0.2:6379\"");
    try (FakeSupervisor witness = telling(account, List.of())) {
      assertThat(explain(witness).out())
          .startsWith("orders: 10.0.0.2:6379 was promoted, but")
          .contains("with 2 of 3 votes");
    }
  }

  @Test
  void aVoteThatCouldNotBeSavedSaysWhy() throws Exception {
    String account =
        LEADER
            .replace("\"candidate\",\"subject\"", "\"not-saved\",\"subject\"")
            .replace("epoch 7", "No space left on device");
    try (FakeSupervisor witness = telling(account, List.of())) {
      assertThat(explain(witness).out())
          .contains("no vote: could not save (No space left on device)");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kept", "aborted"})
  void aLaterRecordRefersToTheLastFailover(String outcome) throws Exception {
    String account = VOTER.replace("switched", outcome).replace("silence", "no-term");
    List<List<String>> history =
        List.of(
            List.of("epoch", "7", "outcome", outcome),
            List.of("epoch", "6", "outcome", "aborted"),
            List.of(
                "epoch", "5", "outcome", "switched", "old-address", "a:1", "new-address", "b:1"),
            List.of("epoch", "4", "outcome", "switched"));
    try (FakeSupervisor voter =
        FakeSupervisor.start("", new FakeSupervisor.Past(account, List.of(), history))) {
      assertThat(explain(voter).out())
          .startsWith(
              "The last completed failover was from a:1 to b:1. To see it, add --failover 5")
          .contains("(orders:7)", "a server rejoins");
      assertThat(explain(voter, "--failover", "7").out()).startsWith("orders ");
      assertThat(explain(voter, "--json").out()).startsWith("{");
    }
  }

  @Test
  void anIdIsAcceptedInPlaceOfTheName() throws Exception {
    try (FakeSupervisor voter = telling(VOTER, List.of())) {
      assertThat(explain(voter, "orders:7").out()).startsWith("orders was failed over");
      assertThat(explain(voter, "orders:6").err()).contains("with the id orders:6");
      assertThat(explain(voter, "nosuch:7").status()).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @CsvSource({"passed the lossless check, true", "no acknowledged write is lost, false"})
  void onlyAProofReplacesTheLoss(String reason, boolean showsLoss) throws Exception {
    String account = VOTER.replace("\"reason\":\"", "\"reason\":\"" + reason);
    try (FakeSupervisor voter = telling(account, List.of())) {
      String text = explain(voter).out();
      assertThat(text).contains("  writes  " + reason);
      assertThat(text.contains("  lost    ")).isEqualTo(showsLoss);
    }
  }

  @Test
  void aRivalAttemptInALaterEpochDoesNotHideTheFailover() throws Exception {
    List<String> won =
        List.of("id", "orders:6", "outcome", "switched", "old-address", "10.0.0.1:6379");
    FakeSupervisor.Past past =
        new FakeSupervisor.Past(
            VOTER.replace("switched", "aborted"),
            List.of(),
            List.of(won),
            Map.of("orders:6", VOTER.replace("orders:7", "orders:6")));
    try (FakeSupervisor voter = FakeSupervisor.start("", past)) {
      assertThat(explain(voter).out()).startsWith("orders was failed over").contains("(orders:6)");
    }
  }
}
