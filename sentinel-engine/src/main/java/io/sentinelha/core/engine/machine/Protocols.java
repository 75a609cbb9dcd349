package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.async.AsyncProtocol;
import io.sentinelha.core.engine.bundled.BundledListener;
import io.sentinelha.core.engine.bundled.BundledProtocol;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.failover.Fencing;
import io.sentinelha.core.engine.model.FailoverProtocol;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.MonitoredMaster.ProtocolProvider;
import io.sentinelha.core.engine.model.ProtocolListener;
import io.sentinelha.core.engine.stock.StockListener;
import io.sentinelha.core.engine.stock.StockProtocol;
import java.util.List;

/**
 * The one place that chooses a group's protocol. The choice is not stored: a server's first INFO
 * may show only during a failover that it makes promises. The protocols keep their state in the
 * model, so a checkpoint has nothing to save of them.
 */
public final class Protocols implements ProtocolProvider {

  @Override
  public FailoverProtocol protocolOf(EngineContext ctx, MonitoredMaster master) {
    return switch (Fencing.of(master)) {
      case NONE -> new AsyncProtocol(ctx, master);
      case REDIS -> new StockProtocol(ctx, master);
      case FENCE_COMMAND, PROMISES -> new BundledProtocol(ctx, master);
    };
  }

  @Override
  public List<ProtocolListener> listenersOf(EngineContext ctx, MonitoredMaster master) {
    return List.of(new StockListener(ctx, master), new BundledListener(ctx, master));
  }
}
