package io.sentinelha.cli.init;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.init.GroupPlan.Level;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Converts a group of Redis or Valkey servers between guarded and lossless. The proxies and the
 * start hook follow the supervisors' level, so nothing restarts.
 */
record LevelChange(GroupPlan plan, GroupDirectory directory) {

  static final String APPEND_ONLY = "appendonly yes";

  /** With these, a lossless group also survives a power cut of all machines. */
  static final List<String> PERSISTENCE = List.of(APPEND_ONLY, "appendfsync always");

  private static final String FOLLOW_LEVEL = "wait-replicas -1";

  private static final Set<Level> LEVELS = Set.of(Level.GUARDED, Level.LOSSLESS);

  static boolean isPossible(GroupPlan saved, Level wanted) {
    return !saved.isBundled() && LEVELS.contains(saved.level()) && LEVELS.contains(wanted);
  }

  /** Edits the files of an earlier run, whose other lines may be the operator's. */
  void updateMachines() throws IOException {
    for (Host host : plan.hosts()) {
      Path machine = directory.machine(host);
      GroupWriter.updateScript(machine);
      set(
          machine.resolve(MachineFiles.SUPERVISOR_CONFIG),
          "sentinel write-safety " + plan.name() + " " + plan.level());
      if (isFixed(machine.resolve(MachineFiles.PROXY_CONFIG))) {
        set(machine.resolve(MachineFiles.PROXY_CONFIG), FOLLOW_LEVEL);
      }
      for (String line : persistence()) {
        set(machine.resolve(plan.server().configName()), line);
      }
    }
  }

  private static void set(Path file, String line) throws IOException {
    if (Files.exists(file)) {
      String directive = line.substring(0, line.lastIndexOf(' ') + 1);
      Stream<String> others =
          BoundedFiles.text(file).lines().filter(old -> !old.startsWith(directive));
      GroupDirectory.write(
          file, Stream.concat(others, Stream.of(line)).collect(Collectors.joining("\n", "", "\n")));
    }
  }

  /** Whether a proxy's file has a number of its own, which would override the level. */
  boolean hasFixedProxies() throws IOException {
    for (Host host : plan.hosts()) {
      if (isFixed(directory.machine(host).resolve(MachineFiles.PROXY_CONFIG))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isFixed(Path file) throws IOException {
    return Files.exists(file)
        && BoundedFiles.text(file).lines().anyMatch(line -> line.matches("wait-replicas \\d+"));
  }

  /** Runs the commands that change the running group. Their tables go to standard error. */
  void applyToGroup(CommandLine sentinel) {
    List<String> commands =
        Stream.concat(
                persistence().stream().map(line -> "set-server " + plan.name() + " " + line),
                Stream.of("set --all " + plan.name() + " write-safety " + plan.level()))
            .toList();
    PrintWriter out = sentinel.getOut();
    try {
      sentinel.setOut(sentinel.getErr());
      for (String command : commands) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add(1, "--profile=" + directory.profile());
        int status = sentinel.execute(words.toArray(String[]::new));
        if (status != 0) {
          throw new CommandFailedException(
              status,
              "%s has the new level, but the running group may not: correct the error above, and run this again"
                  .formatted(directory.root()));
        }
      }
    } finally {
      sentinel.setOut(out);
    }
  }

  private List<String> persistence() {
    return plan.proxiesWait() ? PERSISTENCE : List.of();
  }
}
