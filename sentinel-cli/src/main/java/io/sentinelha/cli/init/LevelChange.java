package io.sentinelha.cli.init;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.control.SetCommand;
import io.sentinelha.cli.init.GroupPlan.Level;
import io.sentinelha.cli.settings.SetServerCommand;
import io.sentinelha.resp.file.BoundedFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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

  /**
   * Whether a proxy's file has, or once had, a number of its own, which would override the level.
   */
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
        && BoundedFiles.text(file).lines().anyMatch(line -> line.startsWith("wait-replicas "));
  }

  /** What changes the running group, without {@code sentinel}. */
  List<String> commands() {
    return Stream.concat(
            persistence().stream().map(line -> "set-server " + plan.name() + " " + line),
            Stream.of("set --all " + plan.name() + " write-safety " + plan.level()))
        .toList();
  }

  /** Runs the {@link #commands}, whose output shows the progress. */
  void applyToGroup(PrintWriter progress) {
    for (String text : commands()) {
      String[] arguments = text.split(" ", -1);
      arguments[0] = "--profile=" + directory.profile();
      try {
        if (text.startsWith("set-server")) {
          parsed(new SetServerCommand(), arguments, progress).call();
        } else {
          parsed(new SetCommand(), arguments, progress).call();
        }
      } catch (CommandFailedException e) {
        throw new CommandFailedException(
            e.status(),
            "%s\n%s still has the former level. Run this again, or add --master-host to get the commands instead"
                .formatted(e.text(), directory.root()));
      }
    }
  }

  private static <T> T parsed(T command, String[] arguments, PrintWriter output) {
    new CommandLine(command).setOut(output).setErr(output).parseArgs(arguments);
    return command;
  }

  private List<String> persistence() {
    return plan.proxiesWait() ? PERSISTENCE : List.of();
  }
}
