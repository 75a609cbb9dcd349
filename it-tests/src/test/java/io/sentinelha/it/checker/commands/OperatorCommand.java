package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A command of the product, and the model of its effect. The model follows the manual. */
non-sealed interface OperatorCommand extends ScheduleStep {

  /**
   * What is known before a command.
   *
   * @param addresses HOST:PORT by the name of the process
   * @param saved the file for a restore, once there is one
   */
  record Situation(
      GroupShape shape,
      GroupFacts facts,
      Map<String, String> addresses,
      Optional<SavedData> saved) {

    Situation withFile(Path file) {
      return new Situation(shape, facts, addresses, saved.map(s -> new SavedData(file, s.data())));
    }

    String ordinaryReplica() {
      return shape.ordinaryReplica(facts.master());
    }

    String addressOf(String process) {
      return Objects.requireNonNull(addresses.get(process));
    }
  }

  /** A file, and the keys and functions that the master had when it was made. */
  record SavedData(Path file, Map<String, String> data) {}

  /** Paths are relative to the run's directory. */
  List<String> arguments(Situation situation);

  default Map<String, String> environment() {
    return Map.of();
  }

  /** The facts after exit status 0. */
  GroupFacts predict(Situation situation);

  /** Says what is wrong with the exit status or the output, whatever the facts are. */
  default Optional<String> wrongAnswer(CommandResult result) {
    return Optional.empty();
  }

  /** Whether the command has a reason to refuse even without an accident. */
  default boolean mayRefuse(Situation situation) {
    return false;
  }
}
