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
 * Whether writes go on when a switchover is given up. A pause ends by itself, so one that is
 * forgotten loses nothing and no other rule sees it; but clients wait for seconds.
 */
public final class PausedWrites implements Observer {

  private record Leader(int member, String group) {}

  private final World world;

  /** Over which connection each has had writes pause since it began its last switchover. */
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
    // A server has one pause for all, so a leader that gives way leaves it to the other.
    boolean givesWay = notice.details().contains("gave way to another candidate");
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
