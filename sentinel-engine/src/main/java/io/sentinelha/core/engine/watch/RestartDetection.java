package io.sentinelha.core.engine.watch;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.NodeData;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.LinkedHashMap;
import java.util.Map;

/** Notices from a new run ID that a node has restarted, before its INFO replaces the last one. */
record RestartDetection(EngineContext ctx, MonitoredMaster master) {
  void check(DataNode node, NodeInfo info) {
    String known = node.info().runId();
    if (info.isFrom(known)) {
      return;
    }
    // After this long in use, the master's new writes outweigh what it may have lost.
    boolean isInUse = known.isEmpty() || info.keys().orElse(0) > 0 || info.keyspace().changes() > 0;
    boolean isSettled = info.server().isSettled() && !info.isLoading() && isInUse;
    boolean isSuccessor =
        node != master.node() && node == master.current() && !master.settings().isLossless();
    if ((node == master.node() || isSuccessor) && !isSettled) {
      Map<Endpoint, NodeData> replicas = new LinkedHashMap<>();
      master.replicas().forEach(replica -> replicas.put(replica.address, replica.data()));
      // An INFO from its time as a replica says nothing: it may have been promoted since.
      NodeData had =
          node.role.wasMaster || isSuccessor ? node.data() : node.copy.before(info.runId());
      node.restartTracker.begin(had, info.keyspace().changes(), replicas);
      if (isSuccessor) {
        node.restartTracker.restartedAsSuccessor();
      }
      master.replicas().forEach(DataNode::scheduleInfo);
    }
    if (known.isEmpty()) {
      return;
    }
    master.events.publish(EventName.REBOOT, node);
    node.health.restartedAt =
        master.settings().rebootDownAfterMillis() > 0 ? ctx.now : EngineTime.NEVER;
  }
}
