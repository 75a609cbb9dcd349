package io.sentinelha.it.mixed;

import java.nio.file.Path;
import java.util.List;

/** Whether a supervisor is Sentinel HA or redis-sentinel. */
enum SupervisorKind {
  OURS,
  THEIRS;

  static final List<SupervisorKind> MOSTLY_OURS = List.of(OURS, OURS, THEIRS);
  static final List<SupervisorKind> MOSTLY_THEIRS = List.of(THEIRS, THEIRS, OURS);

  private static final Path PROGRAM = Path.of("..", "bin", "sentinel");

  /** The command line; {@code {conf}} stands for the configuration file. */
  List<String> command() {
    return switch (this) {
      case OURS -> List.of(PROGRAM.toAbsolutePath().normalize().toString(), "{conf}");
      case THEIRS -> List.of("redis-server", "{conf}", "--sentinel");
    };
  }

  SupervisorKind other() {
    return this == OURS ? THEIRS : OURS;
  }
}
