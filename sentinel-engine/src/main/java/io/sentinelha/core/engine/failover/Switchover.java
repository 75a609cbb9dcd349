package io.sentinelha.core.engine.failover;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.HandoverRequest;
import io.sentinelha.core.engine.Timings;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.Failover;
import io.sentinelha.core.engine.model.Failover.Electing;
import io.sentinelha.core.engine.model.Failover.Reconfiguring;
import io.sentinelha.core.engine.model.Failover.Selecting;
import io.sentinelha.core.engine.model.Failover.SendingPromotion;
import io.sentinelha.core.engine.model.FailoverReason;
import io.sentinelha.core.engine.model.FailoverReason.SwitchoverRequest;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.NodeSnapshots;
import io.sentinelha.core.engine.model.SelectionContext;
import java.util.Optional;

/**
 * A planned failover of a healthy master. Its leader is elected as usual, so that two cannot run at
 * once; then writes pause, the replica catches up and is promoted. Any failure before the promotion
 * resumes writes on the old master.
 */
public record Switchover(EngineContext ctx, MonitoredMaster master) {

  static final String NO_OFFSET =
      "NOGOODPRIMARY The master's INFO has no replication offset, so no replica can be shown to"
          + " have its last writes: stop the writers, and use 'sentinel failover'";

  /** Starts a switchover for an operator. No failover may be in progress. */
  public void begin(Event.Switchover request) {
    Optional<Endpoint> to = request.to().map(master.topology::canonicalAddress);
    Optional<String> refusal = refusal(to);
    if (refusal.isPresent()) {
      ctx.refuse(request.requestId(), refusal.get());
      return;
    }
    String wanted = to.map(t -> " to " + master.events.words(t)).orElse("");
    begin(request.requestId(), to, request.timeoutMillis(), wanted);
  }

  /** Starts a switchover for a master that is shutting down. */
  public void handOver(DataNode sender, HandoverRequest request) {
    boolean isAddressed =
        request.supervisor().equals(ctx.myId)
            && request.primaryName().equals(master.name)
            && sender == master.node();
    if (!isAddressed || !ctx.mayLead() || master.isBusy()) {
      return;
    }
    Optional<String> refusal =
        master.pause.isActive(ctx.now)
            ? Optional.of("failovers are paused, so it stays the master")
            : refusal(Optional.empty());
    if (refusal.isPresent()) {
      new FailoverAbort(ctx, master).announceSwitchoverAbort(refusal.get());
      return;
    }
    master.node().hello.sendNow(); // Without a hello, the master asks the next supervisor.
    begin(
        FailoverReason.NO_CLIENT,
        request
            .to()
            .map(master.topology::canonicalAddress)
            .filter(to -> refusal(Optional.of(to)).isEmpty()),
        Timings.UNATTENDED_SWITCH,
        " reason=\"the master is stopping\"");
  }

  /**
   * Starts a switchover that no operator has requested. The caller has found the target eligible.
   */
  void moveTo(Endpoint to, String reason) {
    String details = " to " + master.events.words(to) + " reason=\"" + reason + "\"";
    begin(FailoverReason.NO_CLIENT, Optional.of(to), Timings.UNATTENDED_SWITCH, details);
  }

  private void begin(long requestId, Optional<Endpoint> to, long millis, String details) {

    master.events.publish(EventName.SWITCHOVER, details);
    new Candidacy(ctx, master)
        .start(new SwitchoverRequest(requestId, to, ctx.now + millis, millis));
    master.scheduleEvaluation();
  }

  Optional<String> refusal(Optional<Endpoint> to) {
    if (ctx.tilt.isActive()) {
      return Optional.of(
          "TILT This supervisor is in tilt mode after a stall: send the command to"
              + " another one");
    }
    Optional<String> ofProtocol = master.protocol().switchoverRefusal();
    if (ofProtocol.isPresent()) {
      return ofProtocol;
    }
    if (master.isIsolated()) {
      return Optional.of(
          "NOGOODPRIMARY No replica can reach the master to get its last writes: 'sentinel failover' replaces it without them");
    }
    if (new FailoverAbort(ctx, master).isUnreachable()) {
      return Optional.of("NOGOODPRIMARY The master cannot be reached, so writes cannot pause");
    }
    if (!master.node().info().hasOffset()) {
      return Optional.of(NO_OFFSET);
    }
    return whyNoReplica(to);
  }

  /** Whether the last INFO replies show no replica for this request. */
  public boolean lacksReplica(Event.Switchover request) {
    return whyNoReplica(request.to().map(master.topology::canonicalAddress)).isPresent();
  }

  private Optional<String> whyNoReplica(Optional<Endpoint> to) {
    SelectionContext selection = Assessor.assess(ctx, master).selection();
    if (to.isEmpty()) {
      return Assessor.assess(ctx, master).best().isPresent()
          ? Optional.empty()
          : Optional.of("NOGOODSLAVE No suitable replica to promote");
    }
    Optional<DataNode> wanted = master.replica(to.get());
    if (wanted.isEmpty()) {
      return Optional.of("NOGOODSLAVE " + to.get() + " is not a replica of this master");
    }
    return ReplicaSelection.whyIneligible(
            NodeSnapshots.of(master, wanted.get()).asRequested(), selection)
        .map(why -> "NOGOODSLAVE " + to.get() + " cannot be promoted: " + why);
  }

  /** Replies to the waiting client, and aborts at the deadline so that writes resume. */
  public void run() {
    Failover stage = master.failover();
    if (stage instanceof Reconfiguring r
        && r.formerDemoted()
        && r.reason().requestId() != FailoverReason.NO_CLIENT) {
      ctx.answer(r.reason().requestId(), EngineReply.OK);
      master.advance(r.withSwitchoverAnswered());
    } else if (isAbortable(stage)
        && stage.planned().filter(p -> ctx.isDue(p.until())).isPresent()) {
      new FailoverAbort(ctx, master)
          .abort(
              EventName.ABORT_MASTER_TIMEOUT,
              stage instanceof Electing
                  ? "no majority agreed in time"
                  : "the replica did not catch up in time");
    }
  }

  private static boolean isAbortable(Failover stage) {
    return stage instanceof Electing
        || stage instanceof Failover.Draining
        || stage instanceof Selecting
        || stage instanceof Failover.FencingServers
        || stage instanceof SendingPromotion;
  }
}
