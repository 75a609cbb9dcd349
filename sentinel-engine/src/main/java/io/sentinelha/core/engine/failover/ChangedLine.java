package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.LineChange.Stage;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * Carries out the {@link LineVerdict} on a changed {@code monitor} line. Following it takes no
 * election, so the last supervisor can follow too. It takes no new epoch either, so that supervisor
 * cannot outvote the others: see {@link MonitoredMaster#outvotedBy} and {@link EpochTie}.
 */
public record ChangedLine(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    master.lineChange().ifPresent(this::advance);
    if (master.isMovedByLine() && master.isIdle()) {
      master.outvotedBy().filter(LineVerdict::isMaster).ifPresent(this::goBack);
    }
  }

  private void advance(LineChange line) {
    Optional<DataNode> named = master.replica(line.named());
    if (line.stage() == Stage.UNRESOLVED) {
      ctx.lookUp(line.named().host(), "");
      ctx.wakeAt(ctx.now + Timings.WATCH_POLL);
    } else if (named.isEmpty()) {
      master.changeLine(Optional.empty()); // It is the master by now, or has been removed.
    } else if (line.stage() == Stage.OPEN) {
      judge(named.get());
    } else if (master.protocol().hasRanks()) {
      master.changeLine(Optional.empty());
    } else if (!LineVerdict.hasAnswered(master.node())) {
      judgeAgain(named.get());
    } else if (hasNothingToLose(named.get())) {
      master.changeLine(Optional.empty());
    }
  }

  private void judge(DataNode named) {
    switch (new LineVerdict(ctx, master, named).result()) {
      case WAIT -> ctx.wakeAt(ctx.now + Timings.DECISION_POLL);
      case FOLLOW -> follow(named);
      case STAY -> {
        master.events.publish(EventName.MONITOR_LINE_OVERRULED, named);
        master.changeLine(Optional.of(new LineChange(Stage.OVERRULED, named.address)));
      }
    }
  }

  /**
   * The saved master is dead, and an operator may promote the node only after changing the line.
   */
  private void judgeAgain(DataNode named) {
    if (master.isIdle()
        && LineVerdict.isMaster(named)
        && new LineVerdict(ctx, master, named).result() == LineVerdict.Result.FOLLOW) {
      follow(named);
    }
  }

  private void follow(DataNode named) {
    master.events.publish(EventName.MONITOR_LINE_FOLLOWED, named);
    announceSwitch(named.address);
    new Takeover(ctx, master).byLine(named);
    master.moveByLine(named.address);
    master.changeLine(Optional.empty());
  }

  private void goBack(DataNode ofMajority) {
    master.events.publish(EventName.MONITOR_LINE_OVERRULED);
    announceSwitch(ofMajority.address);
    new Takeover(ctx, master).byPeer(ofMajority.address, false);
    master.moveTo(ofMajority.address);
  }

  private void announceSwitch(Endpoint to) {
    master.events.switched(master.address(), to);
    master.events.reconfiguration(false, master.address(), to).ifPresent(ctx::emit);
    master.observer.close("the monitor line was changed");
  }

  private boolean hasNothingToLose(DataNode named) {
    return named.info().isReplica()
        || named.data().isEmpty()
        || new LineVerdict(ctx, master, named).isOlder(named);
  }

  /** Whether this is the named node, and may have writes that the master lacks. */
  boolean spares(DataNode node) {
    return master.lineChange().filter(line -> line.named().equals(node.address)).isPresent()
        && LineVerdict.isMaster(node);
  }
}
