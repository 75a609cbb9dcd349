package io.sentinelha.it.mixed;

import io.sentinelha.it.Product;
import java.util.List;

/** Whether a supervisor is Sentinel HA or redis-sentinel. */
enum SupervisorKind {
  OURS,
  THEIRS;

  static final List<SupervisorKind> MOSTLY_OURS = List.of(OURS, OURS, THEIRS);
  static final List<SupervisorKind> MOSTLY_THEIRS = List.of(THEIRS, THEIRS, OURS);

  /** The command line; {@code {conf}} stands for the configuration file. */
  List<String> command() {
    return this == OURS ? Product.SUPERVISOR : Product.REDIS_SENTINEL;
  }

  SupervisorKind other() {
    return this == OURS ? THEIRS : OURS;
  }
}
