package io.sentinelha.it.metrics;

import static io.sentinelha.it.metrics.Dashboard.FAILOVER;
import static io.sentinelha.it.metrics.Dashboard.STATUS;
import static io.sentinelha.it.metrics.Dashboard.WRITES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.cli.query.StatusCommand;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.JsonOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.core.ThrowingRunnable;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * What an operator has: {@code sentinel status}, the status page, the alerts, the dashboard, and a
 * shell to paste remedies into.
 *
 * @param port of the supervisor that is contacted
 */
record OperatorConsole(int port, List<Integer> metricsPorts, Path directory) {

  static final String SUPERVISOR_PASSWORD = "for-supervisors";
  static final String NODE_PASSWORD = "for-nodes";
  static final String CRITICAL = "critical";
  static final String WARNING = "warning";

  /** The exit status, the findings and the replies of {@code sentinel status}. */
  record Status(int exit, JsonNode findings, JsonNode supervisors) {
    @Override
    public String toString() {
      return exit + " " + findings;
    }
  }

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
    JsonNode json = JsonOutput.parse(out.toString());
    return new Status(exit, json.required("findings"), json.required("supervisors"));
  }

  /** Waits until the first finding is this one, and returns it. */
  JsonNode awaitCause(String severity, String code, String text) {
    AtomicReference<JsonNode> cause = new AtomicReference<>();
    eventually(() -> {
      Status status = status();
      JsonNode first = status.findings().path(0);
      assertThat(first.path("code").asString()).as("%s", status).isEqualTo(code);
      assertThat(first.path("text").asString()).contains(text).doesNotStartWith("as seen by");
      assertThat(first.path("severity").asString()).isEqualTo(severity);
      assertThat(status.exit()).isEqualTo(severity.equals(CRITICAL) ? 5 : 6);
      cause.set(first);
    });
    return Objects.requireNonNull(cause.get());
  }

  void awaitAlert(String severity, String name) {
    awaitAlert(severity, name, view -> {});
  }

  /** Waits until this alert fires and no more severe one, and the dashboard has that severity. */
  void awaitAlert(String severity, String name, ThrowingConsumer<OnCallView> more) {
    eventually(() -> {
      OnCallView view = view();
      assertThat(view.alerts()).containsEntry(name, severity);
      assertThat(view.alerts().values()).as("%s", view).isSubsetOf(severity, WARNING);
      assertThat(view.tiles())
          .containsEntry(STATUS, severity.equals(CRITICAL) ? "red: Critical" : "orange: Degraded");
      more.acceptThrows(view);
    });
  }

  private OnCallView view() throws IOException, InterruptedException {
    return OnCallView.of(LastingScrape.ofSupervisors(metricsPorts), ".+", directory);
  }

  void awaitAllClear() {
    eventually(() -> {
      Status status = status();
      assertThat(status.findings()).isEmpty();
      assertThat(status.exit()).isZero();
      OnCallView view = view();
      assertThat(view.alerts()).isEmpty();
      assertThat(view.findings()).isEmpty();
      String colour = status.supervisors().at("/0/status/masters").isEmpty() ? "gray" : "green";
      assertThat(view.tiles())
          .extractingByKeys(STATUS, WRITES, FAILOVER)
          .allMatch(tile -> tile.startsWith(colour));
    });
  }

  /** Pastes a finding's command into a shell, and waits until the finding is gone. */
  void applyRemedy(JsonNode finding) throws IOException {
    String command = finding.path("command").asString();
    assertThat(command).as("the command of %s", finding).isNotEmpty();
    assertThat(finding.path("remedy").asString()).endsWith(command);

    String output = paste(command);
    eventually(() -> {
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
