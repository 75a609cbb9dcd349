package io.sentinelha.it.checker.compare;

import static io.sentinelha.group.LocalGroup.NAME;

import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files and the log of one supervisor of a run. */
record ComparedSupervisor(ServerProcess process, Path directory) {

  private static final String FILE = "sentinel.conf";
  private static final Pattern STATE =
      Pattern.compile("sentinel (myid|known-[a-z]+|[a-z]+-epoch) .*");
  private static final Pattern START_OR_VOTE =
      Pattern.compile("Sentinel ID is (\\S+)|\\+vote-for-leader (\\S+) (\\d+)");

  /** Kills it, and leaves only a file without state that names this master, as a playbook does. */
  void resetFiles(String host, int port) throws IOException {
    process.close();
    Path home = directory.resolve(process.name());
    String monitor = "sentinel monitor " + NAME + " ";
    List<String> first =
        Files.readAllLines(home.resolve(FILE)).stream()
            .filter(STATE.asMatchPredicate().negate())
            .map(
                line ->
                    line.startsWith(monitor)
                        ? monitor + host + " " + port + line.substring(line.lastIndexOf(' '))
                        : line)
            .toList();
    try (Stream<Path> files = Files.list(home)) {
      for (Path file : files.filter(f -> f.getFileName().toString().startsWith(FILE)).toList()) {
        Files.delete(file);
      }
    }
    Files.write(home.resolve(FILE), first);
  }

  /** Whether it voted for two leaders in one epoch under one ID, even across a restart. */
  static boolean hasVotedTwice(String log) {
    Map<String, String> leaders = new HashMap<>();
    String id = "";
    Matcher line = START_OR_VOTE.matcher(log);
    while (line.find()) {
      String leader = line.group(2);
      if (leader == null) {
        id = line.group(1);
      } else if (!leaders.computeIfAbsent(id + " " + line.group(3), any -> leader).equals(leader)) {
        return true;
      }
    }
    return false;
  }
}
