package io.sentinelha.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.RemedyConnection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.ObjectMapper;

/** Supervisor a:1 reports a process as down, and b:1 answers the command too. */
final class BlockedPathsTest {

  private static final String STATUS =
      """
      {"findings": [%s], "masters": [{"name": "m", "address": "node:1", "findings": [%s],
        "nodes": [{"address": "node:1", "running": %s}]}]}
      """;

  private static final String DOWN =
      """
      {"severity": "warning", "code": "%s", "subject": "%s", "text": "it is down",
        "remedy": "start it, or: give up", "command": "give up",
        "steps": [{"text": "start it, or: ", "commands": [{"arguments": ["give", "up"]}]}]}
      """;

  private static DiagnosticFinding.Json diagnose(
      String code, String subject, boolean answersOther, String ownFinding) {
    CommandLine line = new CommandLine(new StatusCommand());
    line.parseArgs();
    List<SupervisorStatusReply> replies =
        List.of(
            reply("a:1", STATUS.formatted(ownFinding, DOWN.formatted(code, subject), false)),
            reply("b:1", STATUS.formatted("", "", answersOther)));
    return Diagnosis.of(
            new GroupStatusReplies(replies, Map.of()), RemedyConnection.of(line.getCommandSpec()))
        .stream()
        .map(DiagnosticFinding::json)
        .filter(finding -> finding.code().equals(code))
        .findFirst()
        .orElseThrow();
  }

  private static SupervisorStatusReply reply(String address, String json) {
    return new SupervisorStatusReply(address, new ObjectMapper().readTree(json), 0);
  }

  @ParameterizedTest
  @CsvSource({"supervisor-down, b:1", "replica-down, node:1"})
  void aRunningProcessIsNeitherStartedNorRemoved(String code, String subject) throws Exception {
    DiagnosticFinding.Json finding = diagnose(code, subject, true, "");

    assertThat(finding.remedy())
        .startsWith("repair the network from supervisor a:1 to " + subject)
        .doesNotContain("start");
    assertThat(finding.command()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"outage", "master-unreachable"})
  void forAMasterTheNetworkComesBeforeTheFailover(String code) throws Exception {
    DiagnosticFinding.Json finding = diagnose(code, "", true, "");

    assertThat(finding.text()).endsWith("it answers supervisor b:1");
    assertThat(finding.remedy()).startsWith("repair the network").endsWith("give up");
    assertThat(finding.command()).isEqualTo("give up");
  }

  @ParameterizedTest
  @CsvSource({"supervisor-down, c:1", "replica-down, node:1", "outage, ''"})
  void aProcessThatAnswersNoOneKeepsItsRemedy(String code, String subject) throws Exception {
    assertThat(diagnose(code, subject, false, "").remedy()).startsWith("start it");
  }

  @Test
  void aRefusedLoginIsNotBlamedOnTheNetwork() throws Exception {
    String refused = DOWN.formatted("refused", "node:1");

    assertThat(diagnose("replica-down", "node:1", true, refused).remedy())
        .doesNotContain("network");
  }
}
