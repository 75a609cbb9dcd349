package io.sentinelha.core.status.health;

import io.sentinelha.core.status.Finding;
import java.util.List;
import java.util.Optional;

/**
 * What a running supervisor knows about one group besides its view.
 *
 * @param waiting the nodes that it makes wait before they start
 * @param probed what its probes have found. They keep no replies, which can hold secrets
 * @param unchecked why the group must not be called healthy, even if nothing else is found
 */
public record GroupReadings(
    List<StartWaits.WaitingNode> waiting, List<Finding> probed, Optional<Finding> unchecked) {

  public static final GroupReadings NONE =
      new GroupReadings(List.of(), List.of(), Optional.empty());
}
