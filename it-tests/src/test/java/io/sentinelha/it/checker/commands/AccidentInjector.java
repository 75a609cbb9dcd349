package io.sentinelha.it.checker.commands;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.CheckedCommand;
import io.sentinelha.it.checker.commands.CommandSchedule.AccidentKind;
import io.sentinelha.it.checker.commands.DataCommands.Backup;
import io.sentinelha.it.checker.commands.OperatorCommand.Situation;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import io.sentinelha.it.checker.commands.SettingCommands.SetServer;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Runs a command with an accident, and repairs what the accident broke. */
record AccidentInjector(CheckedGroup group, OperatorShell shell, Consumer<String> log) {

  /** Enough for a configuration file or a command's output, but not for the data. */
  private static final String SMALL_DISK = "8192";

  private static final int POLL_MILLIS = 4;

  private static final Pattern CHANGING_COMMAND =
      Pattern.compile(
          "cmdstat_(?:config\\|set|acl\\|setuser|acl\\|deluser|flushall|flushdb|restore|sync):calls=(\\d+)");

  CommandResult run(AccidentKind kind, OperatorCommand command, Situation situation)
      throws IOException, InterruptedException {
    log.accept("accident: " + kind);
    CheckedProcess replica = group.get(situation.ordinaryReplica());
    return switch (kind) {
      case CTRL_C, COMMAND_KILLED -> {
        signalMidway(kind == AccidentKind.CTRL_C ? "INT" : "KILL", command, situation);
        yield shell.finish();
      }
      case REPLICA_DOWN -> {
        replica.stop();
        start(List.of(), command, situation);
        CommandResult result = shell.finish();
        group.discardLeftoverSnapshot(replica, situation.facts());
        replica.start();
        yield result;
      }
      case MASTER_CRASH -> {
        crashMidway(command, situation);
        yield shell.finish();
      }
      case FULL_DISK -> withFullDisk(replica, command, situation);
    };
  }

  private ServerProcess start(List<String> wrapper, OperatorCommand command, Situation situation)
      throws IOException {
    return shell.start(wrapper, command.arguments(situation), command.environment());
  }

  /** The shell that sends the signal starts beforehand, because most changes take milliseconds. */
  private void signalMidway(String signal, OperatorCommand command, Situation situation)
      throws IOException, InterruptedException {
    Process sender =
        new ProcessBuilder("sh", "-c", "read -r pid && kill -" + signal + " $pid").start();
    try (Writer input = sender.outputWriter()) {
      ServerProcess process = startAndAwaitFirstChange(command, situation);
      if (process.isAlive()) {
        input.write(process.pid() + "\n");
      }
    }
    sender.waitFor();
  }

  private void crashMidway(OperatorCommand command, Situation situation)
      throws IOException, InterruptedException {
    CheckedProcess master = group.get(situation.facts().master());
    startAndAwaitFirstChange(command, situation);
    master.kill();
    new GroupReadiness(group).awaitFailover(master);
    group.discardLeftoverSnapshot(master, situation.facts());
    master.start();
  }

  /** Also returns if the command exits without a change. */
  private ServerProcess startAndAwaitFirstChange(OperatorCommand command, Situation situation)
      throws IOException, InterruptedException {
    long changes = changes();
    ServerProcess process = start(List.of(), command, situation);
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!process.endsWithin(POLL_MILLIS) && System.nanoTime() < deadline) {
      // Before its plan, a command only makes trials. A backup prints no plan.
      boolean hasPlanned = command instanceof Backup || shell.outputSoFar().contains("will ");
      if (hasPlanned && changes() > changes) {
        break;
      }
    }
    return process;
  }

  private long changes() throws IOException {
    long calls = 0;
    for (CheckedProcess node : group.nodes()) {
      String statistics = RespClient.text(node.call("INFO", "commandstats"));
      calls +=
          CHANGING_COMMAND
              .matcher(statistics)
              .results()
              .mapToLong(m -> Long.parseLong(m.group(1)))
              .sum();
    }
    return calls;
  }

  private CommandResult withFullDisk(
      CheckedProcess replica, OperatorCommand command, Situation situation)
      throws IOException, InterruptedException {
    if (command instanceof Backup) {
      start(List.of("prlimit", "--fsize=" + SMALL_DISK), command, situation);
      return shell.finish();
    }
    limitFiles(replica, command.equals(SetServer.APPEND_ONLY) ? SMALL_DISK : "0");
    start(List.of(), command, situation);
    CommandResult result = shell.finish();
    limitFiles(replica, "unlimited");
    return result;
  }

  private static void limitFiles(CheckedProcess node, String bytes) throws IOException {
    CheckedCommand.run(
        node.directory, "prlimit", "--pid", Long.toString(node.pid()), "--fsize=" + bytes + ":");
  }
}
