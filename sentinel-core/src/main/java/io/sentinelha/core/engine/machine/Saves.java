package io.sentinelha.core.engine.machine;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.context.Context;
import io.sentinelha.core.engine.context.Times;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Directory;
import io.sentinelha.core.engine.model.WatchedPrimary;
import io.sentinelha.core.engine.watch.RedisRhythm;
import java.util.Map;
import java.util.Optional;

/**
 * Handles the result of a save: releases the effects that waited for it, or reports the failure.
 */
final class Saves {

  private final Context ctx;
  private final Directory directory;

  Saves(Context ctx, Directory directory) {
    this.ctx = ctx;
    this.directory = directory;
  }

  /**
   * Logs only the first failure. The save is retried every second, and no vote is given meanwhile.
   */
  void failed(Event.SaveFailed e) {
    if (!ctx.durability.isFailing()) {
      ctx.announce(
          new Notice(Notice.Level.WARNING, "-state-save-failed", "reason=\"" + e.reason() + "\""));
    }
    for (WatchedPrimary primary : directory.primaries()) {
      if (!ctx.durability.isSafe(primary.votedVersion)) {
        primary.observer.meanwhile(Account.What.NOT_SAVED, ctx.myId, e.reason());
      }
    }
    ctx.emitAll(ctx.durability.onFailed(e.version(), ctx.now));
  }

  /** Releases the deferred effects, and announces configurations that are now on disk. */
  void done(Event.Saved e) {
    Map<String, DurableState.Primary> before = ctx.durability.savedByName();
    boolean wasFailing = ctx.durability.isFailing();
    ctx.emitAll(ctx.durability.onSaved(e.version(), ctx.now));
    if (wasFailing && !ctx.durability.isFailing()) {
      ctx.announce(new Notice(Notice.Level.NOTICE, "+state-saved", ""));
    }
    for (WatchedPrimary primary : directory.primaries()) {
      DurableState.Primary was = before.get(primary.name);
      DurableState.Primary is = ctx.durability.savedByName().get(primary.name);
      if (is != null && (was == null || isNews(was, is))) {
        primary.quietUntil = was == null ? Times.NEVER : whenToTell(primary, was.address());
        primary.wantHello();
        primary.touch();
      } else if (!primary.isIdle()) {
        primary.touch(); // The failover may be waiting for this save.
      }
    }
  }

  private static boolean isNews(DurableState.Primary was, DurableState.Primary is) {
    return !was.address().equals(is.address()) || !was.configEpoch().equals(is.configEpoch());
  }

  /** When the new master may be announced to redis-sentinels; see {@link RedisRhythm}. */
  private long whenToTell(WatchedPrimary primary, Endpoint former) {
    boolean isMixed = primary.peerStates().stream().anyMatch(o -> !o.peer.isOurKind);
    Optional<DataNode> node =
        primary.node().address.equals(former)
            ? Optional.of(primary.node())
            : primary.replica(former);
    return isMixed && !primary.address().equals(former)
        ? RedisRhythm.nextGoodMoment(
            ctx.now,
            node.map(n -> n.link.brokenAt()).orElse(Times.NEVER),
            primary.settings.downAfterMillis())
        : Times.NEVER;
  }
}
