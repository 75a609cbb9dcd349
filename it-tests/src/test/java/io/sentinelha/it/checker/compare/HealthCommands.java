package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.JsonOutput;
import io.sentinelha.it.checker.compare.Surroundings.Login;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Runs {@code status} and {@code doctor} on a working group, as a cron job or a gate does. */
final class HealthCommands {

  enum Occasion {
    FIRST_STATUS,
    FIRST_DOCTOR,
    /** After the scenario, if every server has returned. */
    LAST_STATUS,
    /** After that, the supervisors' user has lost the right to read the settings and users. */
    STATUS_WITHOUT_RIGHTS
  }

  /**
   * @param problems the codes of the findings that the command lists as problems
   * @param mentioned the codes of all findings, notes included
   */
  record Answer(int status, Set<String> problems, Set<String> mentioned) {}

  private static final int COMMAND_SECONDS = 60;

  /** On a busy machine, a reply or a reading can be late. Only a status that lasts is compared. */
  private static final int ASKS = 3;

  private static final int PAUSE_MILLIS = 2_000;

  final Map<Occasion, Answer> answers = new EnumMap<>(Occasion.class);

  private final ComparedGroup group;
  private final Optional<Path> launcher;
  private final Path directory;
  private int runs;

  /** Without a launcher, as for redis-sentinel, there are no answers. */
  HealthCommands(ComparedGroup group, Optional<Path> launcher, Path directory) {
    this.group = group;
    this.launcher = launcher;
    this.directory = directory.resolve("commands");
  }

  void askFirst() throws IOException, InterruptedException {
    if (launcher.isPresent()) {
      answers.put(Occasion.FIRST_STATUS, lastingStatus());
      answers.put(Occasion.FIRST_DOCTOR, lasting("doctor", "items", Set.of(0, 5, 6)));
    }
  }

  void askLast() throws IOException, InterruptedException {
    if (launcher.isEmpty()) {
      return;
    }
    Answer last = lastingStatus();
    answers.put(Occasion.LAST_STATUS, last);
    if (last.status() == 0 && group.scenario.surroundings().login() == Login.FULL_USER) {
      for (ComparedServer server : group.servers) {
        group.clients.require(
            server.port, "ACL", "SETUSER", Login.USER, "-config|get", "-acl|list");
      }
      answers.put(Occasion.STATUS_WITHOUT_RIGHTS, lasting("status", "findings", Set.of(6)));
    }
  }

  private Answer lastingStatus() throws IOException, InterruptedException {
    return lasting("status", "findings", Set.of(0));
  }

  private Answer lasting(String command, String problems, Set<Integer> conclusive)
      throws IOException, InterruptedException {
    Answer answer = run(command, problems);
    for (int asked = 1; asked < ASKS && !conclusive.contains(answer.status()); asked++) {
      Thread.sleep(PAUSE_MILLIS);
      answer = run(command, problems);
    }
    return answer;
  }

  private Answer run(String command, String problems) throws IOException, InterruptedException {
    String port = "" + group.processes.supervisors().get(0).port;
    List<String> words =
        List.of(
            "env",
            "SENTINEL_PROFILE=/dev/null",
            launcher.orElseThrow().toString(),
            command,
            NAME,
            "--json",
            "--host=" + ComparedGroup.HOST,
            "--port=" + port);
    try (var process = ServerProcess.start(words, directory, ++runs + "-" + command, 0)) {
      int status = process.waitForEnd(COMMAND_SECONDS);
      String output = process.output();
      int start = output.indexOf('{');
      JsonNode document = JsonOutput.parse(start < 0 ? "{}" : output.substring(start));
      return new Answer(status, codes(document.path(problems)), codes(document));
    }
  }

  private static Set<String> codes(JsonNode findings) {
    return new TreeSet<>(findings.findValuesAsString("code"));
  }
}
