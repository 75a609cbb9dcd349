package io.sentinelha.it.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sentinelha.cli.query.StatusCommand;
import io.sentinelha.it.CheckedCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ThrowingRunnable;
import picocli.CommandLine;

/**
 * What an operator has: {@code sentinel status}, the alerts, and a shell to paste remedies into.
 *
 * @param port of the supervisor that is contacted
 */
record OperatorConsole(int port, List<Integer> metricsPorts, Path directory) {

  static final String SUPERVISOR_PASSWORD = "for-supervisors";
  static final String NODE_PASSWORD = "for-nodes";
  static final String CRITICAL = "critical";
  static final String WARNING = "warning";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The exit status and the findings of {@code sentinel status}. */
  record Status(int exit, JsonNode findings) {}

  static void eventually(ThrowingRunnable check) {
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .atMost(Duration.ofMillis(HttpGroup.WAIT_MILLIS))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(check);
  }

  /** Runs the command in this JVM, because it is polled. */
  Status status() throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exit =
        new CommandLine(new StatusCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute("--json", "-h", "127.0.0.1:" + port, "-a", SUPERVISOR_PASSWORD);
    assertThat(out.toString()).as(err.toString()).isNotEmpty();
    return new Status(exit, JSON.readTree(out.toString()).required("findings"));
  }

  /** Waits until the first finding is this one, and returns it. */
  JsonNode awaitCause(String severity, String code, String text) {
    AtomicReference<JsonNode> cause = new AtomicReference<>();
    eventually(
        () -> {
          Status status = status();
          JsonNode first = status.findings().path(0);
          assertThat(first.path("code").asText()).as("%s", status).isEqualTo(code);
          assertThat(first.path("text").asText()).contains(text).doesNotStartWith("as seen by");
          assertThat(first.path("severity").asText()).isEqualTo(severity);
          assertThat(status.exit()).isEqualTo(severity.equals(CRITICAL) ? 5 : 6);
          cause.set(first);
        });
    return Objects.requireNonNull(cause.get());
  }

  /** Waits until this alert fires, and no more severe one. */
  void awaitAlert(String severity, String name) {
    eventually(
        () -> {
          Map<String, String> firing = AlertRules.firing(metricsPorts, directory);
          assertThat(firing).containsEntry(name, severity);
          assertThat(firing.values()).as("%s", firing).isSubsetOf(severity, WARNING);
        });
  }

  void awaitAllClear() {
    eventually(
        () -> {
          assertThat(status()).isEqualTo(new Status(0, JSON.createArrayNode()));
          assertThat(AlertRules.firing(metricsPorts, directory)).isEmpty();
        });
  }

  /** Pastes a finding's command into a shell, and waits until the finding is gone. */
  void applyRemedy(JsonNode finding) throws IOException {
    String command = finding.path("command").asText();
    assertThat(finding.path("remedy").asText()).endsWith(command);

    String output = paste(command);
    eventually(
        () -> {
          JsonNode findings = status().findings();
          boolean persists = findings.findValues("code").contains(finding.path("code"));
          assertThat(persists).as("%s%nafter %s%n%s", findings, command, output).isFalse();
        });
  }

  /**
   * Accepts any exit status: a command exits 6 if it has worked but the group is still degraded.
   */
  private String paste(String command) throws IOException {
    return CheckedCommand.run(
        directory,
        "env",
        "PATH=" + CheckedCommand.ROOT.resolve("bin") + ":" + System.getenv("PATH"),
        "REDISCLI_AUTH=" + SUPERVISOR_PASSWORD,
        "MASTER_PASSWORD=" + NODE_PASSWORD,
        "MASTER_USER=default",
        "sh",
        "-c",
        command + "; echo exit $?");
  }
}
