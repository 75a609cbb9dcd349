package io.sentinelha.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.cli.client.RemedyConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** The commands in a remedy connect as the running command did. */
final class RemedyConnectionTest {

  private static DiagnosticFinding.Json read(String supervisor, String finding) throws Exception {
    CommandLine line = new CommandLine(new StatusCommand());
    line.parseArgs("--user", "ops");
    JsonNode status = JsonNodeFactory.instance.objectNode().put("connection", "-h in -p 1");
    return new SupervisorStatusReply(supervisor, status, 0)
        .finding(
            RemedyConnection.of(line.getCommandSpec()), "m", new ObjectMapper().readTree(finding))
        .json();
  }

  @Test
  void onlyTheConnectionOfAnArgumentListIsReplaced() throws Exception {
    String finding =
        """
        {"command": "x", "steps": [{"text": "not -h in -p 1, but: ", "commands": [{"arguments":
          ["sentinel", "call", "-h in -p 1", {"connection": "-h in -p 1"}, "--", "AUTH",
           {"prefix": ">", "variable": "PASSWORD"}]}]}]}
        """;
    String command =
        "sentinel call '-h in -p 1' -h 127.0.0.1 -p 3 --user ops -- AUTH '>'\"${PASSWORD:?}\"";

    DiagnosticFinding.Json read = read("127.0.0.1:3", finding);

    assertThat(read.command()).isEqualTo(command);
    assertThat(read.remedy()).isEqualTo("not -h in -p 1, but: " + command);
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.7:1, 127.0.0.1:2, false",
    "203.0.113.7:1, [::1]:2, false",
    "203.0.113.7:1, 203.0.113.8:2, true",
    "127.0.0.1:1, 127.0.0.1:2, true"
  })
  void aCommandForAnotherMachinesLoopbackNamesThatMachine(
      String supervisor, String node, boolean runsHere) throws Exception {
    String finding =
        """
        {"command": "x", "steps": [{"text": "", "commands": [{"node": "%s", "arguments": ["x"]}]}]}
        """
            .formatted(node);

    DiagnosticFinding.Json read = read(supervisor, finding);

    assertThat(read.command()).isEqualTo(runsHere ? "x" : null);
    assertThat(read.remedy())
        .startsWith(runsHere ? "x" : "on the machine of supervisor " + supervisor);
  }

  @Test
  void aNewerSupervisorsUnknownCodeAndArgumentsAreShownAsText() throws Exception {
    String finding =
        """
        {"severity": "grave", "code": "new-code", "text": "it", "forMillis": 7, "rank": 2,
         "remedy": "run: sentinel new -h in -p 1", "command": "sentinel new -h in -p 1",
         "steps": [{"text": "run: ", "commands": [{"arguments": ["sentinel", {"new": 1}]}]}]}
        """;
    String command = "sentinel new -h 127.0.0.1 -p 3 --user ops";

    assertThat(read("127.0.0.1:3", finding))
        .isEqualTo(
            new DiagnosticFinding.Json(
                "warning", "new-code", "m", "it", 7L, "run: " + command, command, 2));
  }

  @Test
  void inTheTextOfAnOlderSupervisorSupervisorsGetTheUserAndNodesOnlyTheCertificates() {
    CommandLine line = new CommandLine(new StatusCommand());
    line.parseArgs("--user", "ops", "-a", "secret", "--tls", "--cacert", "my $ca.pem");
    JsonNode status = JsonNodeFactory.instance.objectNode().put("connection", "-h in -p 1 --tls");
    String command = "sentinel resume m -h in -p 1 --tls; redis-cli -h in -p 2 --tls SCRIPT KILL";
    JsonNode reported =
        JsonNodeFactory.instance.objectNode().put("command", command).put("remedy", command);

    DiagnosticFinding.Json finding =
        new SupervisorStatusReply("out:3", status, 0)
            .finding(RemedyConnection.of(line.getCommandSpec()), "m", reported)
            .json();

    assertThat(finding.command())
        .isEqualTo(finding.remedy())
        .isEqualTo(
            "sentinel resume m -h out -p 3 --user ops --tls --cacert 'my $ca.pem';"
                + " redis-cli -h in -p 2 --tls --cacert 'my $ca.pem' SCRIPT KILL");
  }

  @ParameterizedTest
  @CsvSource({
    "203.0.113.7:26379, redis-cli -h 127.0.0.1 -p 6379 REPLICAOF NO ONE, false",
    "203.0.113.7:26379, redis-cli -h ::1 -p 6379 REPLICAOF NO ONE, false",
    "203.0.113.7:26379, sentinel call m --node localhost:6379 -- SCRIPT KILL, false",
    "203.0.113.7:26379, sentinel call m --node '[::1]:6379' -- SCRIPT KILL, false",
    "203.0.113.7:26379, redis-cli -h localhost.example -p 6379 SCRIPT KILL, true",
    "203.0.113.7:26379, sentinel remove-replica m 127.0.0.1:6379, true",
    "127.0.0.1:26379, redis-cli -h 127.0.0.1 -p 6379 REPLICAOF NO ONE, true"
  })
  void anOlderSupervisorsCommandForItsLoopbackNamesItsMachine(
      String supervisor, String command, boolean runsHere) {
    CommandLine line = new CommandLine(new StatusCommand());
    line.parseArgs();
    JsonNode reported =
        JsonNodeFactory.instance.objectNode().put("command", command).put("remedy", command);

    DiagnosticFinding.Json finding =
        new SupervisorStatusReply(supervisor, JsonNodeFactory.instance.objectNode(), 0)
            .finding(RemedyConnection.of(line.getCommandSpec()), "m", reported)
            .json();

    assertThat(finding.command()).isEqualTo(runsHere ? command : null);
    assertThat(finding.remedy())
        .startsWith(runsHere ? command : "on the machine of supervisor " + supervisor)
        .endsWith(command);
  }
}
