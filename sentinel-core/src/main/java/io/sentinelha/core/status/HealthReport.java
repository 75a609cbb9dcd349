package io.sentinelha.core.status;

import io.sentinelha.core.engine.SupervisorView;
import java.util.List;
import java.util.stream.Stream;

/**
 * One supervisor's verdicts at one time. Status, doctor, the status page and metrics all show it.
 *
 * @param now on the engine's clock
 * @param own the findings about the supervisor itself, the worst first
 * @param masters the worst first, then by name
 */
public record HealthReport(
    SupervisorView view,
    long now,
    String connection,
    List<Finding> own,
    List<HealthVerdict> masters) {

  /** The findings about all masters and the supervisor, in the order in which they are shown. */
  public List<Finding> inOrder() {
    return Stream.concat(masters.stream().flatMap(v -> v.findings().stream()), own.stream())
        .sorted(Finding.WORST_FIRST)
        .toList();
  }
}
