package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.HostName;
import io.sentinelha.core.engine.LastInfo;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.CopyTracker;
import io.sentinelha.core.engine.failover.RemovalTracker;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.GroupSkips;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.standby.LinkWatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records what an INFO reply shows: restarts, roles and new replicas. The rules act on it. */
public record InfoReplyHandler(EngineContext ctx, MonitoredMaster master) {

  public void process(DataNode node, NodeInfo reply) {
    NodeInfo info = new LinkWatch(ctx, master).translate(node, node.onOwnClock(reply));
    new RestartDetection(ctx, master).check(node, info);
    if (node == master.node()) {
      discoverReplicas(info);
    }
    if (ctx.names.isUnresolvable(node.address)) {
      // The node answers, so its name may resolve again.
      ctx.lookUp(node.address.host(), master.name);
    }
    LastInfo before = node.info();
    master.topology.applyInfo(node, info, ctx.now);
    new GroupSkips(master).reported(node, before);

    info.replication().role().ifPresent(role -> updateRole(node, role));
    master.protocolListeners().forEach(listener -> listener.infoApplied(node, info, before));
    master.observer.infoReceived(node);
    if (node == master.node()) {
      node.logOffset();
      new GuardEnforcer(ctx, master).infoReceived();
    }
    new CopyTracker(ctx, master).infoReceived(node, before);
    new PartitionGuard(ctx, master).infoReceived(node, info);
    new FullSyncDelay(ctx, master).infoReceived(node, info);
    master.protocolListeners().forEach(listener -> listener.infoProcessed(node));

    if (node.blocksHellos() && !node.hello.isIdle()) {
      node.link.closeAll(); // The hello blocks all later commands, even FAILOVER ABORT.
    }
    new DuplicateNodes(ctx, master).removeByRunId(node);
  }

  private void discoverReplicas(NodeInfo info) {
    Map<Endpoint, Endpoint> places = new DuplicateNodes(ctx, master).byResolvedAddress();
    new DuplicateNodes(ctx, master).removeByAddress(places);
    if (info.isMaster()) {
      new RemovalTracker(ctx, master).masterLists(info.replication().attached().all());
    }
    Endpoint own = ctx.names.resolve(master.node().address);
    for (DataNode saved : List.copyOf(master.replicas())) {
      if (master.isIdle() && saved.address.isSidecarOf(own)) {
        master.events.publish(EventName.SLAVE_REMOVED, saved);
        master.removeReplica(saved);
      }
    }
    for (Endpoint listed : info.replication().attached().all()) {
      if (listed.isSidecarOf(own)) {
        continue;
      }
      Endpoint there = places.getOrDefault(ctx.names.placeOf(listed), listed);
      if (!there.equals(listed)
          && ctx.names.isUnresolvable(there)
          && HostName.isName(listed.host())) {
        ctx.lookUp(listed.host(), ""); // If this name resolves, it supersedes the other.
      }
      new RemovalTracker(ctx, master)
          .addUnlessRemoved(ctx.names.mayReferTo(listed, there) ? there : listed);
      master
          .replica(master.topology.canonicalAddress(listed))
          .ifPresent(replica -> replica.listedAs = Optional.of(listed));
    }
  }

  private void updateRole(DataNode node, Role role) {
    if (node == master.node() && role == Role.PRIMARY) {
      node.role.wasMaster = true;
    }
    if (role == node.role.reported) {
      return;
    }
    // An INFO this soon after an outage shows the role in which the node came back.
    boolean returned =
        node.isDown()
            || !node.noDownFor(Timings.ROLE_SEEN)
            || !EngineTime.passed(ctx.now, node.health.upSince, Timings.ROLE_SEEN);
    node.changedRole(role, returned, ctx.now);
    Role assumed = node == master.node() ? Role.PRIMARY : Role.REPLICA;
    EventName event = role == assumed ? EventName.ROLE_CHANGE : EventName.UNEXPECTED_ROLE_CHANGE;
    String details = " new reported role is " + role.wireName();
    master.events.publish(event, node, details);
  }
}
