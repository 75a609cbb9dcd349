package io.sentinelha.it.checker.commands;

/** A command under test, or something that happens between two of them. */
sealed interface ScheduleStep
    permits OperatorCommand,
        ScheduleStep.Activity,
        ScheduleStep.CopyFiles,
        ScheduleStep.StandbyTrip {

  enum Activity implements ScheduleStep {
    /** The application deletes, changes and adds keys. */
    DAMAGE_DATA,
    /** The application deletes all keys, and then writes one. */
    FLUSH_DATA,
    DRIFT_SETTING,
    DRIFT_USER,
    /** A replica gets a value with which a master would refuse all writes. */
    DRIFT_TO_UNUSABLE_VALUE,
    /** The operator runs the command that {@code status} prints for the drift. */
    FOLLOW_REMEDY
  }

  /** {@code standby follow}, and then {@code switchover} or {@code promote}. */
  record StandbyTrip(boolean switchesOver) implements ScheduleStep {}

  /** The operator sets the master's files aside for a later restore. */
  record CopyFiles(SourceKind source) implements ScheduleStep {}
}
