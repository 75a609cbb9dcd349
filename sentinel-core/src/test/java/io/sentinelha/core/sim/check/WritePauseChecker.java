package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.sim.InvariantViolation;
import io.sentinelha.core.sim.SimulatedConnection;
import io.sentinelha.core.sim.SimulatedDataServer;
import io.sentinelha.core.sim.SimulatedSentinel;
import io.sentinelha.core.sim.SimulationObserver;
import io.sentinelha.core.sim.SimulationRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that an aborted switchover unpauses writes. A forgotten pause expires and loses no data,
 * so no other checker would notice it, but it blocks clients for seconds.
 */
public final class WritePauseChecker implements SimulationObserver {

  private record Leader(int member, String group) {}

  private final SimulationRun world;

  /** The connection on which each leader has paused writes during its current switchover. */
  private final Map<Leader, SimulatedConnection> pauses = new HashMap<>();

  /** A pause before the election is that of a master which lost its data, not the switchover's. */
  private final Set<Leader> elected = new HashSet<>();

  public WritePauseChecker(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void paused(SimulatedConnection over, LinkRequest.PauseWrites pause) {
    Leader leader = new Leader(over.client.index, ((SimulatedDataServer) over.server).group);
    if (pause.millis() > 0 && elected.contains(leader)) {
      pauses.put(leader, over);
    } else {
      pauses.remove(leader);
    }
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    if (notice.event().equals("+elected-leader")) {
      elected.add(new Leader(who.index, EventPayloads.group(notice)));
    }
    boolean isGivenUp = notice.event().equals("-switchover-abort");
    if (!isGivenUp && !notice.event().equals("+switchover")) {
      return;
    }
    Leader leader = new Leader(who.index, EventPayloads.group(notice));
    elected.remove(leader);
    SimulatedConnection over = pauses.remove(leader);
    // A server has a single pause, so a leader that yields leaves it to the other candidate.
    boolean givesWay = notice.details().contains("voted for another candidate");
    if (isGivenUp
        && !givesWay
        && over != null
        && over.seemsOpen()
        && over.server.address.equals(EventPayloads.node(notice))) {
      throw new InvariantViolation(
          world,
          "a switchover that is given up ends its pause",
          who + " leaves " + over.server + " paused");
    }
  }
}
