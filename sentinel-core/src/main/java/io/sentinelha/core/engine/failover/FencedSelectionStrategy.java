package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.MonitoredMaster;
import java.util.Optional;

/**
 * The strategy for a lossless group of Redis or Valkey servers. It adds {@link RedisFences} and the
 * rule of {@link RedisQuorum}, which only an operator overrides.
 */
final class FencedSelectionStrategy extends RedisSelectionStrategy {

  FencedSelectionStrategy(EngineContext ctx, MonitoredMaster master) {
    super(ctx, master);
  }

  @Override
  boolean isSafe(DataNode best) {
    return RedisQuorum.risk(master, best, any -> true).isEmpty();
  }

  @Override
  boolean prepare(Selecting stage, DataNode best) {
    Optional<String> risk = RedisQuorum.risk(master, best, any -> true);
    if (stage.forced()) {
      if (risk.isPresent()) {
        new ReplicaPromotion(ctx, master)
            .warnUnsafe(best, RedisQuorum.answering(master).size(), RedisQuorum.needed(master));
      }
      return true;
    }
    if (risk.isEmpty()) {
      if (new RedisFences(ctx, master).await(stage)) {
        return false;
      }
      risk =
          RedisQuorum.risk(
              master, best, replica -> new RedisFences(ctx, master).hasStopped(replica, stage));
    }
    risk.ifPresent(why -> new FailoverAbort(ctx, master).abortAsUnsafe(why));
    return risk.isEmpty();
  }

  @Override
  public void keep(Selecting stage) {
    super.keep(stage);
    new RedisFences(ctx, master).lift();
  }
}
