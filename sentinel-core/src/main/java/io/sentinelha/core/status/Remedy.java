package io.sentinelha.core.status;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What to do about a finding: text with commands in it. The commands stay argument lists, so that
 * the command line can give them its own connection options.
 *
 * @param ending whether the last step's commands can be run as they are
 */
public record Remedy(List<Step> steps, Ending ending) {

  /** Text, and the commands that follow it. */
  public record Step(String text, List<ShellCommand> commands) {

    /** All commands as one line for a shell. */
    public String line() {
      return commands.stream().map(ShellCommand::toString).collect(joining("; "));
    }
  }

  /** How a remedy ends. */
  public enum Ending {
    /** With text, or with a command that the operator must complete or prepare for. */
    MANUAL,
    /** With commands that end the problem. */
    COMMAND,
    /** With commands that end the problem, but give up data, a copy of it, or a vote. */
    LAST_RESORT
  }

  public static Remedy of(String text) {
    return new Remedy(List.of(new Step(text, List.of())), Ending.MANUAL);
  }

  public static Remedy of(Finding finding) {
    return finding.steps();
  }

  /** A copy of the finding that has this remedy. */
  public Finding replacingThatOf(Finding finding) {
    return finding.withRemedy(this);
  }

  /** Appends text. */
  public Remedy then(String text) {
    return last().commands().isEmpty()
        ? withLast(new Step(last().text() + text, List.of()))
        : new Remedy(
            Stream.concat(steps.stream(), Stream.of(new Step(text, List.of()))).toList(),
            Ending.MANUAL);
  }

  /** Appends commands that are only a part of what the operator must do. */
  public Remedy then(ShellCommand... commands) {
    return withLast(
        new Step(
            last().text(),
            Stream.concat(last().commands().stream(), Stream.of(commands)).toList()));
  }

  /** Appends a colon and the commands that end the problem. */
  public Remedy withCommand(ShellCommand... commands) {
    return endingWith(Ending.COMMAND, commands);
  }

  /** The same for commands that give something up. The text must say what. */
  public Remedy withLastResort(ShellCommand... commands) {
    return endingWith(Ending.LAST_RESORT, commands);
  }

  private Remedy endingWith(Ending how, ShellCommand... commands) {
    return new Remedy(then(toString().isEmpty() ? "" : ": ").then(commands).steps, how);
  }

  /** Puts text in front. */
  public Remedy after(String text) {
    List<Step> all = new ArrayList<>(steps);
    all.set(0, new Step(text + steps.get(0).text(), steps.get(0).commands()));
    return new Remedy(List.copyOf(all), ending);
  }

  /** The same text, but with no command that a script may run. */
  public Remedy manual() {
    return new Remedy(steps, Ending.MANUAL);
  }

  /** The same remedy, whose commands reach the supervisor with these options. */
  public Remedy connectedBy(String options) {
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      all.add(
          new Step(
              step.text(), step.commands().stream().map(c -> c.connectedBy(options)).toList()));
    }
    return new Remedy(List.copyOf(all), ending);
  }

  /** Every command that it mentions. */
  public List<ShellCommand> commands() {
    return steps.stream().flatMap(step -> step.commands().stream()).toList();
  }

  /** The step whose commands end the problem, if there is one. */
  public Optional<Step> solution() {
    return ending == Ending.MANUAL ? Optional.empty() : Optional.of(last());
  }

  private Step last() {
    return steps.getLast();
  }

  private Remedy withLast(Step step) {
    List<Step> all = new ArrayList<>(steps);
    all.set(all.size() - 1, step);
    return new Remedy(List.copyOf(all), Ending.MANUAL);
  }

  /** The text with its commands. */
  @Override
  public String toString() {
    return steps.stream().map(step -> step.text() + step.line()).collect(joining());
  }
}
