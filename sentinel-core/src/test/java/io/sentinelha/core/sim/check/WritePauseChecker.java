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
import java.util.Map;

/**
 * Checks that an aborted switchover unpauses writes. A forgotten pause expires and loses no data,
 * so no other checker would notice it, but it blocks clients for seconds.
 */
public final class WritePauseChecker implements SimulationObserver {

  private record Leader(int member, String group) {}

  private final SimulationRun world;

  /** The connection on which each leader has paused writes during its current switchover. */
  private final Map<Leader, SimulatedConnection> pauses = new HashMap<>();

  public WritePauseChecker(SimulationRun world) {
    this.world = world;
  }

  @Override
  public void paused(SimulatedConnection over, LinkRequest.PauseWrites pause) {
    Leader leader = new Leader(over.client.index, ((SimulatedDataServer) over.server).group);
    if (pause.millis() > 0) {
      pauses.put(leader, over);
    } else {
      pauses.remove(leader);
    }
  }

  @Override
  public void announced(SimulatedSentinel who, Notice notice) {
    boolean isGivenUp = notice.event().equals("-switchover-abort");
    if (!isGivenUp && !notice.event().equals("+switchover")) {
      return;
    }
    SimulatedConnection over = pauses.remove(new Leader(who.index, EventPayloads.group(notice)));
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
