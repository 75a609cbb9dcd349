package io.sentinelha.core.engine.model;

import io.sentinelha.core.engine.EngineTime;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeInfo;
import java.util.OptionalLong;

/**
 * Bounds the durations in a node's INFO by what the supervisor has seen on its own clock. The node
 * computes them from its time of day, which can step. Without a step, no reply is changed.
 */
final class NodeClock {

  private String runId = "";

  /** The process wrote its last reply at this time or later. */
  private long repliedAt = EngineTime.NEVER;

  /** The process started after this time, when an earlier one still replied. */
  private long startedAfter = EngineTime.NEVER;

  /** Its replication link was up at this time or later, which may precede the engine's start. */
  private OptionalLong linkedAt = OptionalLong.empty();

  /**
   * @param notBefore the node wrote the reply at this time or later
   */
  NodeInfo correct(NodeInfo reply, long notBefore, long now) {
    if (!reply.isFrom(runId)) {
      runId = reply.runId();
      startedAfter = repliedAt;
      linkedAt = OptionalLong.empty();
    }
    repliedAt = notBefore;
    boolean mayBeLongUp =
        startedAfter == EngineTime.NEVER || now - startedAfter >= NodeFacts.SETTLED_MILLIS;
    return reply.withDurations(
        linkDownSeconds(reply, now), reply.server().isSettled() && mayBeLongUp);
  }

  private long linkDownSeconds(NodeInfo reply, long now) {
    long reported = reply.upstream().link().downSeconds();
    if (reply.upstream().link().up().isEmpty() || reported == -1 || repliedAt == EngineTime.NEVER) {
      linkedAt = OptionalLong.empty();
    } else if (reply.upstream().link().up().get()) {
      // A forecast replays a link that was up earlier, with the time for which it has been down.
      linkedAt = reported == 0 ? OptionalLong.of(repliedAt) : OptionalLong.empty();
    } else if (linkedAt.isPresent()) {
      long most = (now - linkedAt.getAsLong() + 999) / 1_000;
      return reported < 0 ? most : Math.min(reported, most); // Negative after a step back.
    } else if (reported >= 0) {
      linkedAt = OptionalLong.of(repliedAt - 1_000 * (reported + 1));
    }
    return reported;
  }
}
