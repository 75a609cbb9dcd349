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
final class FencedRedisPromotion extends RedisPromotion {

  @Override
  boolean isSafe(MonitoredMaster master, DataNode best) {
    return RedisQuorum.risk(master, best, any -> true).isEmpty();
  }

  @Override
  boolean prepare(EngineContext ctx, MonitoredMaster master, Selecting stage, DataNode best) {
    Optional<String> risk = RedisQuorum.risk(master, best, any -> true);
    if (stage.forced()) {
      if (risk.isPresent()) {
        ReplicaPromotion.warnUnsafe(
            ctx, master, best, RedisQuorum.answering(master).size(), RedisQuorum.needed(master));
      }
      return true;
    }
    if (risk.isEmpty()) {
      if (RedisFences.await(ctx, master, stage)) {
        return false;
      }
      risk =
          RedisQuorum.risk(master, best, replica -> RedisFences.hasStopped(master, replica, stage));
    }
    risk.ifPresent(why -> FailoverAbort.abortAsUnsafe(ctx, master, why));
    return risk.isEmpty();
  }

  @Override
  public void keep(EngineContext ctx, MonitoredMaster master, Selecting stage) {
    super.keep(ctx, master, stage);
    RedisFences.lift(ctx, master);
  }
}
