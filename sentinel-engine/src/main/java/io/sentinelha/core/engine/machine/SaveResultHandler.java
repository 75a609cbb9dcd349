package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.TextValidator;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.MasterRegistry;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.watch.RedisReconnectTiming;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles the result of a save: releases the effects that waited for it, or reports the failure.
 */
record SaveResultHandler(EngineContext ctx, MasterRegistry registry) {

  /**
   * Logs only the first failure. The save is retried every second, and no vote is given meanwhile.
   */
  void failed(Event.SaveFailed e) {
    if (!ctx.durability.isFailing()) {
      ctx.announce(EventName.STATE_SAVE_FAILED.with("reason=" + TextValidator.quoted(e.reason())));
    }
    for (MonitoredMaster master : registry.masters()) {
      if (!ctx.durability.isSaved(master.votedVersion)) {
        master.observer.noteDuringOutage(Account.What.NOT_SAVED, ctx.myId, e.reason());
      }
    }
    ctx.durability.onFailed(e.version(), ctx.now).forEach(ctx::emit);
  }

  /** Releases the deferred effects, and announces configurations that are now on disk. */
  void done(Event.Saved e) {
    Map<String, DurableState.Primary> before = ctx.durability.savedByName();
    boolean wasFailing = ctx.durability.isFailing();
    long savedBefore = ctx.durability.savedVersion();
    ctx.durability.onSaved(e.version(), ctx.now).forEach(ctx::emit);
    if (wasFailing && !ctx.durability.isFailing()) {
      ctx.announce(EventName.STATE_SAVED.with(""));
    }
    for (MonitoredMaster master : registry.masters()) {
      DurableState.Primary was = before.get(master.name);
      DurableState.Primary is = ctx.durability.savedByName().get(master.name);
      if ((isLossless(was) || isLossless(is)) && !Objects.equals(was, is)) {
        master.viewChanged(); // The proxies get only a saved rule.
      }
      if (is != null && (was == null || hasNewConfiguration(was, is))) {
        master.quietUntil = was == null ? EngineTime.NEVER : announceAt(master, was.address());
        master.scheduleHellos();
        master.scheduleEvaluation();
      } else if (mayAwaitSave(master, savedBefore)) {
        master.scheduleEvaluation();
      }
    }
  }

  private static boolean isLossless(DurableState.@Nullable Primary saved) {
    return saved != null && saved.settings().isLossless();
  }

  /** Waking every failover for the saves of all others would make the work quadratic. */
  private static boolean mayAwaitSave(MonitoredMaster master, long savedBefore) {
    if (master.mode.version > savedBefore) {
      return true; // The proxies get only a saved role.
    }
    if (master.failover() instanceof Failover.Electing electing) {
      return electing.ownVote() > savedBefore;
    }
    if (master.failover() instanceof Failover.Announced announced) {
      return announced.moved() > savedBefore;
    }
    return !master.isIdle();
  }

  private static boolean hasNewConfiguration(DurableState.Primary was, DurableState.Primary is) {
    return !was.address().equals(is.address()) || !was.configEpoch().equals(is.configEpoch());
  }

  /** When the new master may be announced to redis-sentinels; see {@link RedisReconnectTiming}. */
  private long announceAt(MonitoredMaster master, Endpoint former) {
    boolean isMixed = master.peerStates().stream().anyMatch(o -> !o.peer.isSentinelHa);
    Optional<DataNode> node =
        master.node().address.equals(former) ? Optional.of(master.node()) : master.replica(former);
    return isMixed && !master.address().equals(former)
        ? RedisReconnectTiming.nextAnnounceTime(
            ctx.now,
            node.map(n -> n.link.brokenAt()).orElse(EngineTime.NEVER),
            master.settings().downAfterMillis())
        : EngineTime.NEVER;
  }
}
