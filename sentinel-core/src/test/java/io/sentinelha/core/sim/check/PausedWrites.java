package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.sim.Connection;
import io.sentinelha.core.sim.DataServer;
import io.sentinelha.core.sim.Member;
import io.sentinelha.core.sim.Observer;
import io.sentinelha.core.sim.Violation;
import io.sentinelha.core.sim.World;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that an aborted switchover unpauses writes. A forgotten pause expires and loses no data,
 * so no other checker would notice it, but it blocks clients for seconds.
 */
public final class PausedWrites implements Observer {

  private record Leader(int member, String group) {}

  private final World world;

  /** The connection on which each leader has paused writes during its current switchover. */
  private final Map<Leader, Connection> pauses = new HashMap<>();

  public PausedWrites(World world) {
    this.world = world;
  }

  @Override
  public void paused(Connection over, Request.PauseWrites pause) {
    Leader leader = new Leader(over.client.index, ((DataServer) over.server).group);
    if (pause.millis() > 0) {
      pauses.put(leader, over);
    } else {
      pauses.remove(leader);
    }
  }

  @Override
  public void announced(Member who, Notice notice) {
    boolean isGivenUp = notice.event().equals("-switchover-abort");
    if (!isGivenUp && !notice.event().equals("+switchover")) {
      return;
    }
    Connection over = pauses.remove(new Leader(who.index, Words.group(notice)));
    // A server has a single pause, so a leader that yields leaves it to the other candidate.
    boolean givesWay = notice.details().contains("voted for another candidate");
    if (isGivenUp
        && !givesWay
        && over != null
        && over.seemsOpen()
        && over.server.address.equals(Words.node(notice))) {
      throw new Violation(
          world,
          "a switchover that is given up ends its pause",
          who + " leaves " + over.server + " paused");
    }
  }
}
