package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.List;

/**
 * Enforces the guard: reads the master's min-replicas settings every second, corrects them, and
 * publishes an event when the master refuses writes for lack of good replicas.
 */
public record GuardEnforcer(EngineContext ctx, MonitoredMaster master) {

  public void run() {
    for (DataNode node :
        master.settings().isLossless() || master.mode.wasGiven()
            ? master.nodes()
            : List.of(master.node())) {
      long readAt = node.guardPoll.readAt;
      long period =
          node == master.node() ? Timings.WATCH_POLL : ctx.tuning.of(TunablePeriod.INFO_PERIOD);
      if (applies(node)
          && !node.guardPoll.inFlight
          && node.link.canSend(1)
          && (readAt == EngineTime.NEVER || ctx.isDue(readAt + period))) {
        node.guardPoll.readAt = ctx.now;
        node.guardPoll.inFlight = true;
        node.send(new LinkRequest.ReadGuard());
      }
    }
  }

  /** Once a group has been given a role, any of its nodes may have to stop or resume writes. */
  private boolean applies(DataNode node) {
    return master.isIdle()
        && !node.occupant.isForeign()
        && (isGuarded(node) || (master.mode.wasGiven() && !master.topology.isUnrelated(node)));
  }

  /** A bundled replica confirms writes of a lossless group only if it has sync-replicas itself. */
  private boolean isGuarded(DataNode node) {
    return master.settings().enforcedGuard().isOn()
        && (node == master.node()
            ? node.role.reported == Role.PRIMARY
            : master.settings().isLossless()
                && node.info().report().isPresent()
                && !master.topology.isAddressReassigned(node));
  }

  /** Corrects the settings that a node has reported, if they differ from the guard. */
  public void read(DataNode node, Guard found) {
    node.guardPoll.found = found;
    Guard usual = isGuarded(node) ? master.settings().enforcedGuard() : found.resumed();
    Guard wanted = master.mode.stopsWrites() ? usual.stopped() : usual;
    // A supervisor that has lost its state must not let a stopped source write again.
    boolean mayBeStopped = found.isStopped() && !master.mode.wasGiven();
    if (!applies(node) || wanted.isMetBy(found) || mayBeStopped || ctx.tilt.isActive()) {
      return;
    }
    if (node.guardPoll.fixedAt != EngineTime.NEVER
        && ctx.now < node.guardPoll.fixedAt + Timings.WATCH_POLL) {
      return; // The last correction had no effect; retry at most once per period.
    }
    node.send(new LinkRequest.SetGuard(wanted));
    node.guardPoll.fixedAt = ctx.now;
    node.guardPoll.readAt = EngineTime.NEVER; // Read them again at once.
    String change =
        " min-replicas-to-write %s -> %s".formatted(found.minReplicas(), wanted.minReplicas())
            + " min-replicas-max-lag %s -> %s"
                .formatted(found.maxLagSeconds(), wanted.maxLagSeconds())
            + (wanted.isSynchronous()
                ? " sync-replicas " + found.syncReplicas() + " -> " + wanted.syncReplicas()
                : "")
            + (wanted.syncReads() && !found.syncReads() ? " sync-reads no -> yes" : "");
    master.events.publish(EventName.GUARD_FIX, node, change);
  }

  /** Applies the number of good replicas in the master's INFO. */
  void infoReceived() {
    DataNode node = master.node();
    Guard guard = master.settings().enforcedGuard();
    master.guard().refusal = master.guard().refusal.updatedBy(node.info());
    if (guard.isOn() && node.info().replicas().good() < 0) {
      return;
    }
    boolean unsatisfied =
        guard.isOn()
            && !master.mode.followsSource()
            && node.info().replicas().good() < guard.minReplicas();
    if (unsatisfied != master.guard().isUnsatisfied) {
      master.guard().isUnsatisfied = unsatisfied;
      EventName event = unsatisfied ? EventName.GUARD_UNSATISFIED : EventName.GUARD_SATISFIED;
      String figures =
          " good-replicas " + node.info().replicas().good() + "/" + guard.minReplicas();
      master.events.publish(event, figures);
    }
  }
}
