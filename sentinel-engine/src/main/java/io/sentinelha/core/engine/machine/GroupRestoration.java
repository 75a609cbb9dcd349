package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.RestoredGroup;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.failover.Takeover;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.ProtocolListener;
import io.sentinelha.core.engine.standby.ModeRecords;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.standby.ReceivedLog;
import java.util.List;

/** Adopts the configuration that a group's volumes show, like one from a peer's hello. */
record GroupRestoration(EngineContext ctx, MonitoredMaster master) {

  void apply(Event.RestoreGroup event) {
    RestoredGroup group = event.group();
    if (!master.isIdle()
        || master.configEpoch.value() != group.replacedEpoch()
        || !ctx.currentEpoch.believes(group.epoch())) {
      ctx.refuse(event.requestId(), "TRYAGAIN the group has changed, or the epoch is implausible");
      return;
    }
    master.configEpoch = master.configEpoch.max(new Epoch(group.epoch()));
    long version = master.scheduleSave();
    if (master.configEpoch.isAfter(ctx.currentEpoch)) {
      ctx.durability.whenSaved(version, List.of(master.adopt(master.configEpoch)));
    }
    master.events.publish(EventName.CONFIG_FROM_VOLUMES, " epoch " + master.configEpoch);
    group.nodes().forEach(this::add);
    master.protocolListeners().forEach(ProtocolListener::nodesRestored);
    moveTo(group.master());
    new ModeRecords(ctx, master).learn(master.mode.record.choose(group.mode()));
    if (master.mode.followsSource() && master.mode.received.histories().isEmpty()) {
      master.mode.received = ReceivedLog.restored(group.received());
    }
    master.scheduleEvaluation();
    ctx.answerWhenSaved(event.requestId());
  }

  private void add(Endpoint node) {
    if (!master.topology.has(node)) {
      new RemovalTracker(ctx, master).readmit(node);
      master.addReplica(node);
      master.replica(node).ifPresent(added -> master.events.publish(EventName.SLAVE, added));
    }
  }

  private void moveTo(Endpoint to) {
    Endpoint old = master.node().address;
    if (!to.equals(old)) {
      master.observer.close("the nodes' volumes show another master");
      master.events.switched(old, to);
      master.events.reconfiguration(false, old, to).ifPresent(ctx::emit);
      new Takeover(ctx, master).byPeer(to, false);
      master.moveTo(to);
    }
  }
}
