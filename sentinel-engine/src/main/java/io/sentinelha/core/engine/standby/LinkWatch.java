package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.ModeState;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.ReceivedLog;
import java.util.Optional;

/** Records how a standby follows its source: from the nodes' INFO, and the proxies' reports. */
public record LinkWatch(EngineContext ctx, MonitoredMaster master) {

  /**
   * The INFO as the other rules get it. A node that replicates from the link counts as a master,
   * whatever the state of that link: it is where the group's data comes from.
   */
  public NodeInfo translate(DataNode node, NodeInfo info) {
    new CopyWatch(ctx, master).nodeReported(info);
    if (info.isReplica()) {
      info.upstream().link().master().ifPresent(this::recognizeLink);
    }
    boolean followsLink =
        info.isReplica()
            && info.upstream().link().master().isPresent()
            && info.upstream().link().master().equals(master.settings().standbyLink());
    if (!followsLink) {
      node.feed = Optional.empty();
      return info;
    }
    boolean isUp = info.upstream().link().isUp();
    node.feed =
        Optional.of(
            new StandbyView.Feed(isUp, info.isSyncing(), info.upstream().link().downSeconds()));
    if (node == master.node()) {
      headReported(info, isUp);
    }
    return info.asMaster();
  }

  /**
   * A lost state takes standby-link along, unless the file has it. The head would then pass for a
   * master that replicates from an unrelated server, and a failover would let the standby write.
   */
  private void recognizeLink(Endpoint upstream) {
    if (master.settings().standbyLink().isEmpty()
        && !master.mode.wasGiven()
        && master.mode.links.values().stream()
            .anyMatch(link -> link.status().ports().contains(Integer.toString(upstream.port())))
        && master.nodes().stream().noneMatch(own -> own.address.port() == upstream.port())) {
      master.configure(master.settings().withStandbyLink(Optional.of(upstream)));
      master.scheduleSave();
      master.events.publish(EventName.SET, " standby-link " + upstream);
    }
  }

  private void headReported(NodeInfo info, boolean isLinked) {
    ModeState mode = master.mode;
    ModeRecords records = new ModeRecords(ctx, master);
    long requestedAt = master.node().infoRequestedAt();
    records.learn(mode.record.choose(GroupRole.ASSUMED_STANDBY));
    // Without the time of its request, the reply cannot be dated.
    if (!mode.followsSource()
        || info.isLoading()
        || info.history().isEmpty()
        || requestedAt == EngineTime.NEVER) {
      return;
    }

    ReceivedLog before = mode.received;
    mode.received = before.with(info.history().get().position(), isLinked, requestedAt);
    if (isLinked || !mode.received.histories().equals(before.histories())) {
      NodeData data = new NodeData(info.history(), info.keys(), info.keyStats(), false);
      mode.lastFed = Optional.of(new ModeState.FedCopy(master.node().address, data));
    }
    // Until the sync of 'follow' has ended, the head has data that the operator has given up.
    mode.mostKeys =
        mode.record.chosen().kind().mayDiscardData()
            ? 0
            : Math.max(mode.mostKeys, info.keys().orElse(0));
    records.remember(mode.memory.with(mode.memory.bound().receiving(mode.received.at(ctx.now))));
    if (!mode.received.hasIdsOf(before)) {
      master.scheduleSave();
    }
    if (isLinked && !new CopyWatch(ctx, master).awaitsFullSync()) {
      records.learn(mode.record.choose(mode.record.chosen().seeded()));
    }
  }

  /** A proxy reports on its link. */
  public void reported(Event.LinkReported event) {
    ModeState mode = master.mode;
    mode.links.keySet().retainAll(master.proxies.registered.keySet());
    if (master.proxies.registered.containsKey(event.proxyId())) {
      mode.links.put(
          event.proxyId(),
          new StandbyView.Link(event.proxyId(), event.status(), event.fields(), ctx.now));
    }
    new CopyWatch(ctx, master).linkReported(event);
    mode.hasSeenStream |= event.status().state() == LinkStatus.State.STREAMING;
    if (event.status().lagMillis() >= 0) {
      long at = ctx.now - event.status().lagMillis();
      mode.completeAt = Optional.of(Math.max(at, mode.completeAt.orElse(at)));
    }
    Generations generations = new Generations(mode.memory.generations(), mode.record.chosen());
    new ModeRecords(ctx, master)
        .remember(
            mode.memory
                .with(mode.memory.bound().seeing(event.fields()))
                .with(generations.seeing(event.fields())));
    master.viewChanged();
  }
}
