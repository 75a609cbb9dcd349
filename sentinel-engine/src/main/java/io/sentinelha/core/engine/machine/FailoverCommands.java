package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.ForcedFailover;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.DeferredCommand;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.watch.DownDetection;
import java.util.List;
import java.util.Optional;

/**
 * Admits SENTINEL FAILOVER and SWITCHOVER. A script sends them as soon as a replica reports that it
 * is in sync, or the last one has ended. So a refusal rests on what the nodes say after the
 * command, and not on an old INFO reply or a connection that a role change has closed.
 */
record FailoverCommands(EngineContext ctx, MonitoredMaster master) {

  void execute(long requestId, Event command) {
    if (ctx.tilt.isActive() && !(command instanceof Event.Switchover)) {
      if (ctx.now < freshAt()) {
        ctx.refuse(
            requestId,
            "TILT This supervisor has just stalled: repeat the command in a second, or send it to another one");
        return;
      }
      new DownDetection(ctx, master).run(); // Tilt mode has kept the nodes' states as they were.
    }
    if (busyError().isPresent() || !needsNewReplies(command)) {
      begin(requestId, command);
      return;
    }
    master.requests.deferredCommands.add(new DeferredCommand(requestId, command, ctx.now));
    master.nodes().stream().filter(node -> node.link.canSend(1)).forEach(DataNode::requestInfo);
    master.scheduleEvaluation();
  }

  /** Whether an operator's failover is under way, which goes on in tilt mode. */
  boolean overridesTilt() {
    return master
            .activeFailover()
            .map(Failover.Active::reason)
            .filter(
                r -> r instanceof FailoverReason.Forced || r instanceof FailoverReason.Coordinated)
            .isPresent()
        && ctx.isDue(freshAt());
  }

  /**
   * Whether the nodes that have yet to replicate from a new master are reconfigured in tilt mode. A
   * failover includes these demotions: without them, a former master would go on taking writes.
   */
  boolean completesFailoverInTilt() {
    return !master.isHeldBack()
        && !master.protocol().needsTerm()
        && master.replicas().stream().anyMatch(DataNode::awaitsRepointing)
        && ctx.isDue(freshAt());
  }

  /** By then, the replies and hellos from during the last stall have been read. */
  private long freshAt() {
    return ctx.tilt.since() + Timings.WATCH_POLL;
  }

  /** Starts or refuses the commands that need wait no longer. */
  void run() {
    for (DeferredCommand deferred : List.copyOf(master.requests.deferredCommands)) {
      if (master.nodes().stream().noneMatch(node -> owesInfo(node, deferred.since()))
          || !needsNewReplies(deferred.command())
          || ctx.isDue(deferred.since() + Timings.WATCH_POLL)) {
        master.requests.deferredCommands.remove(deferred);
        begin(deferred.requestId(), deferred.command());
      }
    }
  }

  void refuseAll(String error) {
    master.requests.deferredCommands.forEach(deferred -> ctx.refuse(deferred.requestId(), error));
    master.requests.deferredCommands.clear();
  }

  /** Why this supervisor cannot start an election for an operator now. */
  Optional<String> busyError() {
    if (!ctx.mayLead()) {
      return Optional.of(
          "NOQUORUM This supervisor cannot lead a failover: it is not a cluster member,"
              + " or the member list is changing. See 'sentinel cluster status'");
    }
    if (master.isHeldBack()) {
      return master
          .lineChange()
          .map(line -> "TRYAGAIN " + line.reason() + ". See 'sentinel status'");
    }
    return master.isBusy() ? Optional.of("INPROG Failover already in progress") : Optional.empty();
  }

  private static boolean owesInfo(DataNode node, long since) {
    return !node.isDown() && (node.isInfoPending() || node.info().receivedAt() < since);
  }

  private boolean needsNewReplies(Event command) {
    boolean mustPause = command instanceof Event.HandOver || command instanceof Event.Switchover;
    return lacksReplica(command) || (mustPause && master.node().link.isReconnecting());
  }

  private boolean lacksReplica(Event command) {
    return command instanceof Event.Switchover request
        ? new Switchover(ctx, master).lacksReplica(request)
        : new ForcedFailover(ctx, master).obstacle(command).isPresent();
  }

  private void begin(long requestId, Event command) {
    Optional<String> error = busyError();
    if (error.isPresent()) {
      ctx.refuse(requestId, error.get());
    } else if (command instanceof Event.Switchover request) {
      new Switchover(ctx, master).begin(request);
    } else {
      new ForcedFailover(ctx, master).begin(requestId, command);
    }
  }
}
