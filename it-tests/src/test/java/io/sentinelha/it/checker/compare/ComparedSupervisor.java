package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.compare.ComparedScenario.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files and the log of one supervisor of a run. */
record ComparedSupervisor(ServerProcess process, Path directory, Deployment deployment) {

  private static final String FILE = "sentinel.conf";
  private static final String ID = "sentinel myid ";
  private static final Pattern STATE =
      Pattern.compile("sentinel (myid|known-[a-z]+|[a-z]+-epoch) .*");
  private static final Pattern START_OR_VOTE =
      Pattern.compile("Sentinel ID is (\\S+)|\\+vote-for-leader (\\S+) (\\d+)");

  /** Marks the point in its log from which it cannot be expected to know its earlier votes. */
  static final String VOTES_ERASED = "checker: a template has erased the votes, but not the ID\n";

  /** Kills it, and leaves an empty log and a file with these lines. */
  void install(List<String> directives) throws IOException {
    process.close();
    List<String> lines =
        new ArrayList<>(
            List.of("port " + process.port, "bind " + ComparedGroup.HOST, "dir '" + home() + "'"));
    lines.addAll(directives);
    Files.write(home().resolve(FILE), lines);
    Files.delete(home().resolve(process.name() + ".out"));
  }

  /** Kills it, and leaves only a file without state that names this master, as a playbook does. */
  void resetFiles(String host, int port) throws IOException {
    applyTemplate(host, port);
    for (Path file : stateFiles()) {
      Files.delete(file);
    }
  }

  /** The same, but the files in which only Sentinel HA keeps state stay. */
  void applyTemplate(String host, int port) throws IOException {
    process.close();
    writeTemplate(host, port);
  }

  /** Replaces the file in one step, as configuration tools do, and leaves the process alone. */
  void writeTemplate(String host, int port) throws IOException {
    writeTemplate(NAME, host, port);
  }

  void writeTemplate(String group, String host, int port) throws IOException {
    Path draft = Files.write(home().resolve("template"), template(group, host, port));
    Files.move(draft, home().resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    if (deployment.hasFixedId() && !deployment.hasStateDir()) {
      Files.writeString(
          home().resolve(process.name() + ".out"), VOTES_ERASED, StandardOpenOption.APPEND);
    }
  }

  /** Copies its state to another machine's directory, and returns a new file there. */
  Path cloneTo(Path copy, int ownPort, String host, int masterPort) throws IOException {
    Files.createDirectories(copy);
    for (Path file : stateFiles()) {
      if (!file.getFileName().toString().contains(".tmp-")) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
    List<String> lines = new ArrayList<>(template(NAME, host, masterPort));
    lines.removeIf(line -> line.matches("(port|dir) .*"));
    lines.add("port " + ownPort);
    return Files.write(copy.resolve(FILE), lines);
  }

  private List<String> template(String group, String host, int port) throws IOException {
    String monitor = "sentinel monitor " + group + " ";
    return Files.readAllLines(home().resolve(FILE)).stream()
        .filter(line ->
            !STATE.matcher(line).matches() || (deployment.hasFixedId() && line.startsWith(ID)))
        .map(line ->
            line.startsWith(monitor)
                ? monitor + host + " " + port + line.substring(line.lastIndexOf(' '))
                : line)
        .toList();
  }

  private List<Path> stateFiles() throws IOException {
    try (Stream<Path> files = Files.list(home())) {
      return files.filter(file -> file.getFileName().toString().startsWith(FILE + ".")).toList();
    }
  }

  private Path home() {
    return directory.resolve(process.name());
  }

  /** Whether it voted for two leaders in one epoch under one ID, even across a restart. */
  static boolean hasVotedTwice(String log) {
    Map<String, String> leaders = new HashMap<>();
    String id = "";
    Matcher line = START_OR_VOTE.matcher(log);
    int erasedAt = log.indexOf(VOTES_ERASED);
    while (line.find()) {
      String leader = line.group(2);
      if (leader == null) {
        id = line.group(1);
        if (erasedAt >= 0 && erasedAt < line.start()) {
          leaders.clear();
          erasedAt = log.indexOf(VOTES_ERASED, line.start());
        }
      } else if (!leaders.computeIfAbsent(id + " " + line.group(3), any -> leader).equals(leader)) {
        return true;
      }
    }
    return false;
  }
}
