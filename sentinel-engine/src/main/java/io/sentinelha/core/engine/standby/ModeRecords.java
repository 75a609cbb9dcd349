package io.sentinelha.core.engine.standby;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.EventName;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.RoleAnswer;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.model.DataNode;
import io.sentinelha.core.engine.model.ModeState;
import io.sentinelha.core.engine.model.MonitoredMaster;
import io.sentinelha.core.engine.model.PeerState;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.standby.Generations;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.ReceivedLog;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.standby.StandbyMemory;
import java.util.List;
import java.util.Optional;

/** Keeps this supervisor's {@link RoleRecord}, and exchanges it with the peers. */
public record ModeRecords(EngineContext ctx, MonitoredMaster master) {

  /** Merges a record into this supervisor's, and saves the result. */
  public void learn(RoleRecord other) {
    ModeState mode = master.mode;
    RoleRecord before = mode.record;
    RoleRecord after = before.merge(other);
    long epoch = Math.max(after.ballot(), after.proposed().since());
    if (after.equals(before) || !ctx.currentEpoch.believes(epoch)) {
      return;
    }
    mode.record = after;
    mode.changedAt = ctx.now;
    Generations generations = new Generations(mode.memory.generations(), before.chosen());
    remember(mode.memory.with(generations.after(after.chosen())));
    if (after.chosen().since() != before.chosen().since()) {
      mode.received = ReceivedLog.EMPTY; // The new command may name another source.
      mode.followedSource = "";
      remember(mode.memory.afterLeaving(before.chosen()));
    }
    if (mode.followsSource() && !before.chosen().kind().followsSource()) {
      mode.lastFed = Optional.empty();
    }
    mode.version = master.scheduleSave();
    // The next election must have a higher ballot, also after most supervisors lost their state.
    master.contestedEpoch = master.contestedEpoch.max(new Epoch(epoch));
    if (epoch > ctx.currentEpoch.value()) {
      ctx.durability.whenSaved(mode.version, List.of(master.adopt(new Epoch(epoch))));
    }
    if (after.chosen().kind() != before.chosen().kind()) {
      announce(after.chosen());
    }
    master.nodes().forEach(DataNode::scheduleInfo);
    master.nodes().forEach(node -> node.guardPoll.readAgain());
    master.reassess();
    master.scheduleEvaluation();
  }

  /** Replaces this supervisor's memory, and saves it. */
  void remember(StandbyMemory memory) {
    if (!memory.equals(master.mode.memory)) {
      master.mode.memory = memory;
      master.viewChanged();
      master.scheduleSave();
    }
  }

  private void announce(GroupRole chosen) {
    String details = " " + chosen.kind().wireName() + " epoch " + chosen.since();
    ctx.durability.whenSaved(
        master.mode.version,
        List.of(new Effect.Announce(master.events.notice(EventName.GROUP_ROLE, details))));
  }

  /**
   * A peer sends its record. The answer is a promise or an acceptance, so it waits for the disk.
   */
  public void told(Event.RoleTold event) {
    learn(event.record());
    RoleAnswer answer = new RoleAnswer(master.mode.record, master.votes.epoch().value());
    EngineReply reply = new EngineReply.OkWithMessage(answer.toString());
    long version = Math.max(master.mode.version, master.votedVersion);
    if (ctx.durability.isSaved(version)) {
      ctx.answer(event.requestId(), reply);
    } else {
      ctx.durability.whenSaved(
          version,
          new Effect.Answer(event.requestId(), reply),
          new Effect.Answer(event.requestId(), new EngineReply.OkWithMessage(RoleAnswer.UNSAVED)));
    }
  }

  /** Saves an operator's consent before the role that it limits. */
  public void consent(Event.ConsentGiven event) {
    remember(master.mode.memory.with(event.consent()));
    EngineReply unsaved =
        new EngineReply.Refused(
            "ERR This supervisor cannot save its state; its log names the file");
    ctx.durability.whenSaved(
        master.scheduleSave(),
        new Effect.Answer(event.requestId(), EngineReply.OK),
        new Effect.Answer(event.requestId(), unsaved));
  }

  public void answered(PeerState peerState, Event.RoleAnswered event) {
    peerState.mode.answered(event.answer(), event.isRefused());
    event.answer().map(RoleAnswer::record).ifPresent(this::learn);
    master.scheduleEvaluation();
  }

  /** Sends the record to the peers whenever it changes, and otherwise once per period. */
  void exchange(long period) {
    for (PeerState peerState : master.peerStates()) {
      if (peerState.mode.begin(ctx, peerState.peer, master.mode.record, period)) {
        peerState.peer.link.send(
            new LinkRequest.TellRole(master.id, master.name, master.mode.record),
            master.settings().renamedCommands());
      }
    }
  }
}
