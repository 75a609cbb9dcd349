package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/** The replica to which the proxies connect their subscribers ahead of a switchover. */
public record PreparedTarget(EngineContext ctx, MonitoredMaster master) {

  void begin(long epoch, DataNode node) {
    master.proxies.target = Optional.of(new ProxyState.Target(epoch, node.address));
    master.proxies.targetSince = ctx.now;
    master.viewChanged();
    master.events.publish(EventName.PROXY_PREPARE, " to " + master.events.words(node.address));
  }

  /** The replica that was named to the proxies in the current attempt. */
  Optional<DataNode> target() {
    return master
        .proxies
        .target
        .filter(to ->
            master.activeFailover().filter(own -> own.epoch().value() == to.epoch()).isPresent())
        .flatMap(to -> master.replica(to.address()));
  }

  public boolean isTarget(DataNode node) {
    return target().equals(Optional.of(node));
  }

  /** The proxies close the connections that they have not used. */
  void end() {
    if (master.proxies.target.isPresent()) {
      master.proxies.target = Optional.empty();
      master.viewChanged();
    }
  }
}
