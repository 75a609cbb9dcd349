package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.view.Position;
import java.util.List;

/**
 * A group's configuration as the volumes of its nodes show it.
 *
 * @param replacedEpoch the configuration epoch that the supervisor had when this was decided
 * @param received how far a standby has followed its source
 */
public record RestoredGroup(
    long replacedEpoch,
    long epoch,
    Endpoint master,
    List<Endpoint> nodes,
    GroupRole mode,
    List<Position> received) {}
