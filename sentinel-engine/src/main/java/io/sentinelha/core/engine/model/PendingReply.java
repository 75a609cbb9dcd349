package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.context.EngineContext;

/**
 * An operator's command whose reply waits for the save and the peers' confirmations.
 *
 * @param version the durable version that contains the change
 * @param until when to stop waiting for the peers
 */
public record PendingReply(long requestId, long version, long until) {

  /** The deadline is for the peers. A slow save is not a failed one. */
  public boolean isDue(EngineContext ctx, boolean awaitsPeer) {
    boolean isSaved = ctx.durability.isSaved(version);
    return (isSaved && !awaitsPeer)
        || (ctx.isDue(until) && (isSaved || ctx.durability.isFailing()));
  }

  public void send(EngineContext ctx, String message) {
    ctx.answer(
        requestId,
        ctx.durability.isSaved(version)
            ? new EngineReply.OkWithMessage(message)
            : new EngineReply.Refused(EngineContext.NOT_SAVED));
  }
}
