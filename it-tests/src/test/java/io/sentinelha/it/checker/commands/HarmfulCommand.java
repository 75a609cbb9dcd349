package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command that must be refused.
 *
 * @param reason a part of the refusal, so that an unrelated failure does not pass for it
 */
record HarmfulCommand(String line, String reason) implements OperatorCommand {

  @Override
  public List<String> arguments(Situation situation) {
    return List.of(line.split(" "));
  }

  /** A wrong file must be refused before it takes temporary space. */
  @Override
  public Map<String, String> environment() {
    return Map.of("TMPDIR", "no-such-directory");
  }

  @Override
  public GroupFacts predict(Situation situation) {
    return situation.facts();
  }

  @Override
  public Optional<String> wrongAnswer(CommandResult result) {
    return result.status() != 0 && result.output().contains(reason)
        ? Optional.empty()
        : Optional.of("it was not refused with '" + reason + "'");
  }

  @Override
  public boolean mayRefuse(Situation situation) {
    return true;
  }

  @Override
  public String toString() {
    return line;
  }
}
