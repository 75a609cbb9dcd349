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

    assertThat(read("127.0.0.1:3", finding))
        .isEqualTo(
            new DiagnosticFinding.Json(
                "warning", "new-code", "m", "it", 7L, "run: sentinel new -h in -p 1", null, 2));
  }
}
