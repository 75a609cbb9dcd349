package io.sentinelha.it.checker.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a seed decides.
 *
 * @param killsFirst whether the restart with SIGKILL comes before the clean one
 */
record CommandSchedule(
    long seed,
    GroupShape shape,
    List<ScheduleStep> steps,
    Optional<Accident> accident,
    boolean killsFirst) {

  enum AccidentKind {
    CTRL_C,
    COMMAND_KILLED,
    REPLICA_DOWN,
    MASTER_CRASH,
    /** That of the operator during a backup, and otherwise that of a replica. */
    FULL_DISK;

    boolean restartsNode() {
      return this == REPLICA_DOWN || this == MASTER_CRASH;
    }
  }

  /** An accident during the step with this index, which is a command. */
  record Accident(AccidentKind kind, int step) {}

  Optional<AccidentKind> accidentAt(int step) {
    return accident.filter(drawn -> drawn.step() == step).map(Accident::kind);
  }

  /** The trip comes first, while the passwords are the initial ones. */
  CommandSchedule afterStandbyTrip() {
    // A switchover compares the settings with CONFIG.
    boolean switchesOver =
        seed % 2 == 0 && shape.peculiarity() != GroupShape.Peculiarity.RENAMED_CONFIG;
    List<ScheduleStep> all = new ArrayList<>(steps);
    all.add(0, new ScheduleStep.StandbyTrip(switchesOver));
    return new CommandSchedule(
        seed,
        shape,
        all,
        accident.map(drawn -> new Accident(drawn.kind(), drawn.step() + 1)),
        killsFirst);
  }

  String title() {
    return "seed %d: %s".formatted(seed, shape);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(title());
    for (int i = 0; i < steps.size(); i++) {
      text.append("\n  ").append(steps.get(i));
      accidentAt(i).ifPresent(kind -> text.append(", with ").append(kind));
    }
    return text
        + "\n  restart "
        + (killsFirst ? "with SIGKILL, then cleanly" : "cleanly, then with SIGKILL");
  }
}
