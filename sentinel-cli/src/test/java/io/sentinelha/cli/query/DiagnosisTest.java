package io.sentinelha.cli.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.RemedyConnection;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.status.FindingCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.ObjectMapper;

/** The first supervisor reports a disagreement, which it has seen in hellos. */
final class DiagnosisTest {

  private static final String STATUS =
      """
      {"masters": [{"name": "m", "address": "%s", "epoch": 0, "findings": [%s]}]}
      """;

  private static final String FINDINGS =
      """
      {"severity": "critical", "code": "disagreement", "text": "from hellos", "rank": 3},
      {"severity": "critical", "code": "master-is-replica", "text": "a consequence", "rank": 1}
      """;

  private static List<DiagnosticFinding> diagnose(
      String secondsMaster, Map<String, CommandFailedException> silent) throws IOException {
    return diagnose(STATUS.formatted("x:1", FINDINGS), STATUS.formatted(secondsMaster, ""), silent);
  }

  private static List<DiagnosticFinding> diagnose(
      String first, String second, Map<String, CommandFailedException> silent) throws IOException {
    CommandLine line = new CommandLine(new StatusCommand());
    line.parseArgs();
    ObjectMapper json = new ObjectMapper();
    List<SupervisorStatusReply> replies =
        List.of(
            new SupervisorStatusReply("a:1", json.readTree(first), 0),
            new SupervisorStatusReply("b:1", json.readTree(second), 0));
    return Diagnosis.of(
        new GroupStatusReplies(replies, silent), RemedyConnection.of(line.getCommandSpec()));
  }

  @Test
  void itIsShownOnceAndFirstIfTheRepliesDifferToo() throws IOException {
    assertThat(diagnose("y:1", Map.of()))
        .extracting(found -> found.finding().text())
        .containsExactly(
            "the supervisors are configured with different masters: a:1 has x:1, b:1 has y:1",
            "as seen by a:1 only: a consequence");
  }

  @Test
  void itIsOutdatedIfAllSupervisorsReplyWithOneMaster() throws IOException {
    assertThat(diagnose("x:1", Map.of()))
        .extracting(found -> found.finding().code())
        .containsExactly("master-is-replica");
  }

  @Test
  void aSupervisorThatAnswersLateIsAWarning(@TempDir Path directory) throws IOException {
    try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      SupervisorClient peer =
          SupervisorClient.ofProfile(
              Files.writeString(
                  directory.resolve("profile"), "supervisors 127.0.0.1:" + hung.getLocalPort()));
      CommandFailedException late =
          (CommandFailedException)
              catchThrowable(() -> peer.status(Duration.ofMillis(500), Optional.empty()));

      assertThat(
              diagnose(
                  "x:1", Map.of("c:1", late, "d:1", new CommandFailedException("unknown command"))))
          .filteredOn(found -> found.is(FindingCode.NOT_ASKED))
          .extracting(DiagnosticFinding::label)
          .containsExactly("warning", "advice");
    }
  }

  @Test
  void theNoteOfARestartedSupervisorDoesNotHideTheWarningOfAnother() throws IOException {
    String note = "{\"severity\": \"advice\", \"note\": true, \"code\": \"not-compared\"}";
    String warning = "{\"severity\": \"warning\", \"code\": \"not-compared\"}";

    assertThat(diagnose(STATUS.formatted("x:1", note), STATUS.formatted("x:1", warning), Map.of()))
        .extracting(DiagnosticFinding::label)
        .containsExactly("warning");
  }

  @Test
  void unsignedHellosAreOnlyANote() throws IOException {
    String status =
        "{\"findings\": [{\"severity\": \"advice\", \"code\": \"hello-unauthenticated\"}]}";

    assertThat(diagnose(status, status, Map.of())).isNotEmpty().allMatch(DiagnosticFinding::isNote);
  }

  @Test
  void itIsKeptIfASupervisorGaveNoStatus() throws IOException {
    assertThat(diagnose("x:1", Map.of("c:1", new CommandFailedException("unknown command"))))
        .extracting(found -> found.finding().code())
        .containsExactly("disagreement", "master-is-replica", "not-asked");
  }

  @Test
  void twoAddressesOfOneProcessAreNoDisagreement() throws IOException {
    String status = "{\"masters\": [{\"name\": \"m\", \"address\": \"%s\", \"runId\": \"r\"}]}";
    CommandLine line = new CommandLine(new StatusCommand());
    line.parseArgs();
    ObjectMapper json = new ObjectMapper();
    List<SupervisorStatusReply> replies =
        List.of(
            new SupervisorStatusReply("a:1", json.readTree(status.formatted("10.0.0.1:1")), 0),
            new SupervisorStatusReply("b:1", json.readTree(status.formatted("[fd00::1]:1")), 0));

    assertThat(
            Diagnosis.of(
                new GroupStatusReplies(replies, Map.of()),
                RemedyConnection.of(line.getCommandSpec())))
        .isEmpty();
  }
}
