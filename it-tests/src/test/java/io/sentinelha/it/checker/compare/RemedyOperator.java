package io.sentinelha.it.checker.compare;

import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.JsonOutput;
import io.sentinelha.it.checker.Polling;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** An operator who, in an outage, pastes the command that {@code sentinel status} prints. */
final class RemedyOperator implements ScenarioRun.Attendant {

  /** Long enough that only the command can end a protective wait. */
  static final int FAILOVER_TIMEOUT_MILLIS = 180_000;

  /** Beyond down-after: the time for an ordinary failover. */
  private static final int PATIENCE_MILLIS = 3_000;

  /** An outage can have two causes, such as a dead master and a guard that has no replica. */
  private static final int MAX_COMMANDS = 2;

  /** Includes a delayed full sync, which a guarded master needs before it accepts writes. */
  private static final Duration EFFECT = Duration.ofSeconds(10);

  /** The commands that were pasted. */
  final List<String> commands = new ArrayList<>();

  final List<String> violations = new ArrayList<>();

  private final Path launcher;
  private final Path directory;
  private long unattendedMillis;

  RemedyOperator(Path launcher, Path directory) {
    this.launcher = launcher;
    this.directory = directory;
  }

  @Override
  public void attend(ComparedGroup group, GroupObserver observer, ScenarioClock clock)
      throws IOException, InterruptedException {
    if (observer.isWritable()
        || !group.hasSupervisors()
        || group.servers.stream().noneMatch(ComparedServer::isRunning)) {
      unattendedMillis = clock.millis();
    } else if (violations.isEmpty()
        && clock.millis() - unattendedMillis > group.scenario.downAfterMillis() + PATIENCE_MILLIS) {
      // No server may return meanwhile and end the outage in the command's place.
      clock.stoppedDuring(() -> endOutage(group, clock));
      unattendedMillis = clock.millis();
    }
  }

  private void endOutage(ComparedGroup group, ScenarioClock clock)
      throws IOException, InterruptedException {
    List<String> tried = new ArrayList<>();
    while (tried.size() < MAX_COMMANDS) {
      JsonNode findings = findings(group);
      clock.log("status: " + findings);
      Optional<String> command =
          findings.findValues("command").stream()
              .filter(JsonNode::isString)
              .map(JsonNode::asString)
              .findFirst();
      if (group.acceptsWrites()) {
        return;
      }
      if (command.isPresent() && !staysInGroup(command.get(), group)) {
        violations.add("remedy: the command names no process of the group: " + command.get());
        return;
      }
      if (command.isPresent()) {
        commands.add(command.get());
        clock.log(command.get() + ": " + shell(command.get()).strip());
      }
      tried.add(command.orElse("no command for " + findings.findValuesAsString("code")));
      if (Polling.until(EFFECT, group::acceptsWrites)) {
        return;
      }
    }
    violations.add("remedy: the outage outlasts " + String.join(", then ", tried));
  }

  private JsonNode findings(ComparedGroup group) throws IOException {
    int port = group.processes.supervisors().get(0).port;
    String status = shell("sentinel status --json -h 127.0.0.1 -p " + port);
    return JsonOutput.parse(status).path("findings");
  }

  /** A command without a port would reach whichever server of this machine has the default one. */
  private static boolean staysInGroup(String command, ComparedGroup group) {
    String ports =
        group.processes.nodes().stream().map(n -> "" + n.port).collect(Collectors.joining("|"));
    Pattern own = Pattern.compile("-h 127\\.0\\.0\\.1(:| -p )(" + ports + ")\\b");
    return Pattern.compile(";|&&").splitAsStream(command).allMatch(own.asPredicate());
  }

  /** Accepts any exit status, because status and failover also report a degraded group by it. */
  private String shell(String command) throws IOException {
    String path = launcher.resolveSibling("") + File.pathSeparator + System.getenv("PATH");
    return CheckedCommand.run(directory, "env", "PATH=" + path, "sh", "-c", command + "; :");
  }
}
