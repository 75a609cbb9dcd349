package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import java.util.Optional;

/** Finds a group that a changed {@code monitor} line holds back. */
final class UndecidedLine {

  private UndecidedLine() {}

  static Optional<Finding> of(MasterFacts facts) {
    return facts
        .master()
        .heldBackBy()
        .map(line ->
            FindingCode.LINE_UNDECIDED.critical(
                "a supervisor names no master: " + line.reason(),
                (line.stage() == LineChange.Stage.UNRESOLVED
                        ? "create the DNS record of " + line.named().host()
                        : "start " + line.named() + ", or wait for down-after-milliseconds")
                    + ". If the line is wrong, correct it and restart the supervisor"));
  }
}
