package io.sentinelha.it.checker.commands;

import io.sentinelha.it.checker.commands.CommandSchedule.AccidentKind;
import io.sentinelha.it.checker.commands.DataCommands.Backup;
import io.sentinelha.it.checker.commands.DataCommands.Restore;
import io.sentinelha.it.checker.commands.DataCommands.RestoreMode;
import io.sentinelha.it.checker.commands.GroupFacts.Fact;
import io.sentinelha.it.checker.commands.GroupFacts.FactKind;
import io.sentinelha.it.checker.commands.OperatorCommand.Situation;
import io.sentinelha.it.checker.commands.OperatorShell.CommandResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges what a command did by its exit status and the model. */
final class CommandVerdict {

  private static final int INCOMPLETE = 6;
  private static final int FIRST_SIGNAL_STATUS = 128;
  private static final int SHOWN_FACTS = 4;

  /** Trials with small values stay far below this, and the large key is four times as much. */
  private static final long DRY_RUN_BYTES = 1 << 20;

  /**
   * One run of a command.
   *
   * @param situation what was known before the command's first run
   * @param offersAnotherWay whether the output names a file with which the command can succeed
   * @param before differs from the situation's facts if this run repeats an interrupted one
   */
  record Attempt(
      OperatorCommand command,
      Situation situation,
      Optional<AccidentKind> accident,
      GroupFacts before,
      CommandResult result,
      boolean offersAnotherWay,
      GroupFacts after) {}

  /** What a command has cost the master. */
  record MasterLoad(long fullSyncs, long receivedBytes) {
    MasterLoad since(MasterLoad earlier) {
      return new MasterLoad(fullSyncs - earlier.fullSyncs, receivedBytes - earlier.receivedBytes);
    }
  }

  private CommandVerdict() {}

  static List<String> violations(Attempt attempt) {
    List<String> found = new ArrayList<>();
    int status = attempt.result().status();
    GroupFacts predicted = attempt.command().predict(attempt.situation());
    if (status == 0) {
      differences(predicted, attempt.after())
          .ifPresent(all -> found.add("it exited 0, but " + all));
    } else if (mayBePartial(attempt)) {
      describe(attempt.after(), predicted, fact -> isOnTheWay(fact, attempt, predicted))
          .ifPresent(all -> found.add("it stopped midway, and " + all));
    } else {
      differences(attempt.before(), attempt.after())
          .ifPresent(all -> found.add("it refused, but " + all));
    }
    if (status != 0
        && attempt.accident().isEmpty()
        && !attempt.offersAnotherWay()
        && !attempt.command().mayRefuse(attempt.situation())) {
      found.add("it exited " + status + " without a reason");
    }
    if (!attempt.after().master().equals(attempt.before().master()) && !crashed(attempt)) {
      found.add("it caused a failover");
    }
    attempt.command().wrongAnswer(attempt.result()).ifPresent(found::add);
    if (showsPassword(attempt.result().output())) {
      found.add("it printed a password");
    }
    return found;
  }

  /** Applies unless an accident has restarted a node. A backup is itself a full sync. */
  static List<String> violations(OperatorCommand command, MasterLoad load) {
    List<String> found = new ArrayList<>();
    if (load.fullSyncs() > (command instanceof Backup ? 1 : 0)) {
      found.add("it caused a full sync");
    }
    if (command instanceof Restore restore
        && restore.mode() == RestoreMode.DRY_RUN
        && load.receivedBytes() > DRY_RUN_BYTES) {
      found.add("a dry run sent the master " + load.receivedBytes() + " bytes");
    }
    return found;
  }

  /** Without persistence on the master, the replicas get its empty data set. */
  static GroupFacts afterRestart(GroupShape shape, GroupFacts before) {
    GroupFacts expected = before;
    for (String master : shape.masters()) {
      if (!before.isPersistent(master.equals(GroupShape.MASTER) ? before.master() : master)) {
        expected = expected.replacing(shape.nodesOf(master), FactKind.DATA, Map.of());
      }
    }
    return expected;
  }

  static Optional<String> differences(GroupFacts expected, GroupFacts actual) {
    return describe(actual, expected, fact -> false);
  }

  private static boolean crashed(Attempt attempt) {
    return attempt.accident().equals(Optional.of(AccidentKind.MASTER_CRASH));
  }

  /** For a restore, status 1 also means that it stopped early. */
  private static boolean mayBePartial(Attempt attempt) {
    int status = attempt.result().status();
    return status == INCOMPLETE
        || status > FIRST_SIGNAL_STATUS
        || (attempt.accident().isPresent() && attempt.command() instanceof Restore);
  }

  /** A fact is old or new, and never a part of a key. After a flush, a key may also be absent. */
  private static boolean isOnTheWay(Fact fact, Attempt attempt, GroupFacts predicted) {
    Optional<String> actual = attempt.after().get(fact);
    return actual.equals(attempt.before().get(fact))
        || actual.equals(predicted.get(fact))
        || (actual.isEmpty()
            && fact.kind() == FactKind.DATA
            && attempt.command() instanceof Restore restore
            && restore.mode().flushes()
            && restore.mode().covers(fact.name()));
  }

  private static Optional<String> describe(
      GroupFacts actual, GroupFacts expected, Predicate<Fact> isExcused) {
    List<String> wrong =
        Stream.concat(expected.values().keySet().stream(), actual.values().keySet().stream())
            .filter(fact -> !expected.get(fact).equals(actual.get(fact)) && !isExcused.test(fact))
            .distinct()
            .map(f -> "%s is %s, not %s".formatted(f, show(actual, f), show(expected, f)))
            .sorted()
            .toList();
    if (wrong.isEmpty()) {
      return Optional.empty();
    }
    int shown = Math.min(SHOWN_FACTS, wrong.size());
    return Optional.of(
        String.join(", ", wrong.subList(0, shown))
            + (shown < wrong.size() ? ", and %d more".formatted(wrong.size() - shown) : ""));
  }

  private static String show(GroupFacts facts, Fact fact) {
    return facts.get(fact).map(value -> "'" + value + "'").orElse("absent");
  }

  private static boolean showsPassword(String output) {
    return Stream.of(TestPassword.values())
        .flatMap(password -> TestPassword.USERS.stream().map(password::of))
        .anyMatch(output::contains);
  }
}
