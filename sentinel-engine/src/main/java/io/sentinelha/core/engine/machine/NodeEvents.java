package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.PartitionMark;
import io.sentinelha.core.engine.SyncDelaySettings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.MasterDrain;
import io.sentinelha.core.engine.failover.ReplicaPromotion;
import io.sentinelha.core.engine.failover.Switchover;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PollIntervals;
import io.sentinelha.core.engine.watch.AddressReuse;
import io.sentinelha.core.engine.watch.FullSyncDelay;
import io.sentinelha.core.engine.watch.GuardEnforcer;
import io.sentinelha.core.engine.watch.HelloHandler;
import io.sentinelha.core.engine.watch.InfoReplyHandler;
import io.sentinelha.core.engine.watch.PartitionGuard;

/** Handles the events of the current connections to one data node. */
record NodeEvents(
    EngineContext ctx, MasterRegistry registry, MonitoredMaster master, DataNode node) {

  /** How long the first hello waits for the subscription, on which the peers' hellos arrive. */
  private static final long SUBSCRIBING_MILLIS = 500;

  /** A node that refuses a hello may be loading, or its ACL may be fixed any moment. */
  private static final long REFUSED_HELLO_MILLIS = 500;

  /** One hello serves all requests of this time, which a client can cause by repeating hellos. */
  private static final long REQUESTED_HELLO_MILLIS = 50;

  void handle(Event.OfConnection event) {
    switch (event) {
      case Event.ChannelOpened e -> opened(e);
      case Event.ChannelClosed e -> {
        node.link.closed(e.kind(), e.cause());
        master.scheduleEvaluation();
      }
      case Event.HelloHeard e -> {
        node.link.receivedOnPubsub(ctx.now);
        new AddressReuse(ctx, registry, master).helloReceived(node, e.payload());
        new HelloHandler(ctx, registry).receiveThrough(master, node, e.payload());
      }
      case Event.HelloRequested _ -> {
        node.hello.request(ctx.now + REQUESTED_HELLO_MILLIS);
        master.wakeBy(ctx.now + REQUESTED_HELLO_MILLIS);
      }
      case Event.PrimaryLeaves e -> {
        node.link.receivedOnPubsub(ctx.now);
        new Switchover(ctx, master).handOver(node, e.farewell());
      }
      case Event.Reply e -> {
        node.link.answered();
        replied(e);
      }
    }
  }

  private void opened(Event.ChannelOpened e) {
    node.link.opened(e.kind(), e.localHost());
    if (e.kind() == ChannelKind.COMMAND) {
      node.connectionRenewed();
      node.hello.scheduleAt(ctx.now + SUBSCRIBING_MILLIS);
    } else {
      node.hello.sendNow(); // The peers reply to a new sender's hello at once.
    }
    master.scheduleEvaluation();
  }

  private void replied(Event.Reply event) {
    switch (event) {
      case Event.PingAnswered e -> pingAnswered(e.reply());
      case Event.HelloAnswered e -> {
        node.link.pingSubstituteAnswered(e.accepted());
        long period = PollIntervals.hello(ctx, registry.nodes().count());
        master.heartbeatAnswered(node.link, node.isDown());
        master.wakeBy(
            node.hello.answered(
                ctx, e.accepted() ? period : Math.min(period, REFUSED_HELLO_MILLIS)));
      }
      case Event.InfoAnswered e -> {
        node.infoAnswered();
        e.info().ifPresent(this::infoAnswered);
        master.scheduleEvaluation();
      }
      case Event.GuardRead e -> {
        node.guardPoll.inFlight = false;
        e.guard().ifPresent(guard -> new GuardEnforcer(ctx, master).read(node, guard));
        master.scheduleEvaluation();
      }
      case Event.ConfigRead e when e.pattern().equals(SyncDelaySettings.PATTERN) ->
          new FullSyncDelay(ctx, master).read(node, e.settings());
      case Event.ConfigRead e ->
          PartitionMark.of(e.settings())
              .ifPresent(found -> new PartitionGuard(ctx, master).read(node, found));
      case Event.ConfigSaved e when e.isSaved() -> new FullSyncDelay(ctx, master).saved(node);
      case Event.RoleChangeAnswered e -> {
        node.roleChangeAnswered(e.error().isPresent());
        e.error().ifPresent(why -> new ReplicaPromotion(ctx, master).refused(node, why));
      }
      case Event.WritesPaused e -> {
        node.pause.answered(e.error(), ctx.now);
        new MasterDrain(ctx, master).answered(node, e.error());
      }
      case Event.ProtocolAnswered _,
          Event.MemberRemoved _,
          Event.FileSettingsRead _,
          Event.FileRewriteAnswered _,
          Event.BarriersClosed _ ->
          master.protocolListeners().forEach(listener -> listener.nodeReplied(node, event));
      case Event.KillScriptAnswered _,
          Event.GuardAnswered _,
          Event.EvictionPolicySet _,
          Event.ConfigChanged _,
          Event.ConfigSaved _,
          Event.ReplicasDisconnected _ -> {
        // A later reading shows whether the request took effect.
      }
      case Event.OfMaster _ -> {
        // No other such request goes to a data node.
      }
    }
  }

  private void infoAnswered(NodeInfo info) {
    node.noteIfEmpty(info);
    if (new AddressReuse(ctx, registry, master).admits(node, info)) {
      new InfoReplyHandler(ctx, master).process(node, info);
      new MasterDrain(ctx, master).infoReceived(node);
    }
  }

  private void pingAnswered(Event.PingReply reply) {
    node.link.pingAnswered(ctx.now, reply);
    if (reply == Event.PingReply.PONG) {
      node.health.restartedAt = EngineTime.NEVER;
    }
    // A node that is down because a script blocks it is sent SCRIPT KILL once.
    if (reply == Event.PingReply.BUSY
        && node.isDown()
        && !node.health.scriptKillSent
        && node.link.canSend(1)) {
      node.health.scriptKillSent = true;
      node.send(new LinkRequest.KillScript());
    }
    master.heartbeatAnswered(node.link, node.isDown());
  }
}
