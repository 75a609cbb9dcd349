package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.GroupMode;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.SelectionStrategy;
import java.util.Optional;

/** Executes SENTINEL FAILOVER. No failover may be in progress. */
public record ForcedFailover(EngineContext ctx, MonitoredMaster master) {

  /**
   * A coordinated one is aborted unless the master can pause writes and a replica gets them all.
   */
  public void begin(long requestId, Event command) {
    Optional<String> obstacle = obstacle(command);
    if (obstacle.isPresent()) {
      ctx.refuse(requestId, "NOGOODSLAVE " + obstacle.get());
    } else if (lacksMajorityForMode()) {
      ctx.refuse(requestId, withoutMajority());
    } else if (ctx.durability.isFailing()) {
      ctx.refuse(
          requestId,
          "ERR This supervisor cannot save its vote: see its log, or send the command to another one");
    } else if (new GroupMode(master).needsVotesWhenForced()
        && !master.hasMajority(peer -> !peer.isDown())) {
      ctx.refuse(
          requestId,
          "NOQUORUM The failover of a lossless group needs a majority of the supervisors. Start the others. If they are lost, see 'Two machines are gone' in the manual's when-something-breaks.md");
    } else if (!(command instanceof Event.HandOver)) {
      new Candidacy(ctx, master).start(new FailoverReason.Forced(kept(command)));
      ctx.answer(requestId, EngineReply.OK);
    } else if (new FailoverAbort(ctx, master).isUnreachable()) {
      ctx.answer(requestId, FailoverAbort.cannotPause("it cannot be reached"));
    } else if (!master.node().info().hasOffset()) {
      ctx.refuse(requestId, Switchover.NO_OFFSET);
    } else {
      new Candidacy(ctx, master).start(new FailoverReason.Coordinated(requestId));
    }
    master.scheduleEvaluation();
  }

  private boolean lacksMajorityForMode() {
    return new GroupMode(master).mayBeStandby()
        && master.protocol().allowsStandby()
        && new GroupMode(master).needsVotesWhenForced()
        && !master.hasMajority(peer -> !peer.isDown());
  }

  private String withoutMajority() {
    String wayOut =
        master.mode.takesWrites() && master.mode.record.isSettled()
            ? "If you are sure that it is the primary, run: sentinel set "
                + master.name
                + " standby-link ''. Then repeat this command, and set standby-link again"
            : "Start the others, or remove those that are lost with 'sentinel remove-supervisor'";
    return "NOQUORUM This group may be a standby or a stopped source, so its failover needs a majority of the supervisors. "
        + wayOut;
  }

  /** Why the last INFO replies show no node that the command could promote; empty if they do. */
  public Optional<String> obstacle(Event command) {
    if (command instanceof Event.KeepCopy keep) {
      return new KeptNode(ctx, master).obstacle(keep.node());
    }
    SelectionStrategy strategy = master.protocol().strategy();
    return strategy.isPossibleByForce()
        ? strategy.whyForceWouldGuess()
        : Optional.of("No suitable replica to promote");
  }

  private Optional<Endpoint> kept(Event command) {
    return command instanceof Event.KeepCopy keep
        ? new KeptNode(ctx, master).find(keep.node()).map(node -> node.address)
        : Optional.empty();
  }
}
