package io.sentinelha.core.sim.mutation;

import io.sentinelha.core.sim.check.ErasureChecker;
import io.sentinelha.core.sim.check.FailoverDelayChecker;
import io.sentinelha.core.sim.check.UnrelatedServerChecker;
import io.sentinelha.core.sim.fault.FaultPlan;
import io.sentinelha.core.sim.run.LostMasterDrill;
import java.util.List;

/**
 * A deliberate bug that the simulation must detect: a text replacement in one source file.
 *
 * @param name a short description of the bug
 * @param breaks the invariant that it violates
 * @param type the qualified name of the class
 * @param original must occur exactly once
 */
record SourceMutation(
    String name, String breaks, String type, String original, String replacement) {

  private static final String ENGINE = "io.sentinelha.core.engine.";
  private static final String QUORUM = "io.sentinelha.quorum.";
  private static final List<String> LOSSLESS_ONLY =
      List.of(ENGINE + "bundled.PromiseRound", ENGINE + "bundled.BundledMaintenance");

  static SourceMutation engine(
      String name, String breaks, String type, String original, String replacement) {
    return new SourceMutation(name, breaks, ENGINE + type, original, replacement);
  }

  private static SourceMutation quorum(
      String name, String breaks, String type, String original, String replacement) {
    return new SourceMutation(name, breaks, QUORUM + type, original, replacement);
  }

  /** The module that has the source file. */
  String module() {
    if (type.startsWith(QUORUM)) {
      return "quorum";
    }
    return type.startsWith(ENGINE) ? "sentinel-engine" : "sentinel-core";
  }

  private static SourceMutation roster(
      String name, String breaks, String type, String original, String replacement) {
    return quorum(name, breaks, "roster." + type, original, replacement);
  }

  /** Whether the membership simulation detects it, rather than the failover simulation. */
  boolean isOfCluster() {
    return type.startsWith(QUORUM + "roster.") || type.equals(QUORUM + "Franchise");
  }

  /** Whether the simulation of two sites detects it. */
  boolean isOfStandby() {
    return StandbyMutations.ALL.contains(this);
  }

  /** Whether the simulation of copies that differ detects it. */
  boolean isOfCopies() {
    return breaks.equals(ErasureChecker.RULE);
  }

  /** Whether the run of this seed executes the mutated code. */
  boolean isTriedBy(long seed) {
    return !LOSSLESS_ONLY.contains(type) || FaultPlan.isLossless(seed);
  }

  static final List<SourceMutation> ALL =
      List.of(
          roster(
              "a minority changes the list",
              "one list for each version",
              "PaxosProposer",
              "begin(change, ctx.roster().majority(), serves);",
              "begin(change, 1, serves);"),
          quorum(
              "no epoch floor",
              "one leader for each epoch",
              "Franchise",
              "&& epoch.isAfter(floor);",
              ";"),
          roster(
              "two changes at once",
              "one list for each version",
              "AcceptorState",
              "isOutdated = asked.version() != next() || asked.attempt().compareTo(promised) < 0;",
              "isOutdated = asked.version() != next();"),
          roster(
              "autoclean without a majority",
              "one list for each version",
              "Autoheal",
              "if (mayShrink && ctx.reachesMajority() && ctx.isCoordinator()) {",
              "ctx.roster().members().stream()"
                  + ".filter(m -> mayShrink && ctx.healthOf(m.id()).silence(ctx.now) >= term)"
                  + ".map(m -> new RosterChange.Remove(m.id(), RemovalReason.CLEANED)).findFirst()"
                  + ".ifPresent(c -> ctx.acceptor ="
                  + " AcceptorState.of(ctx.roster().with(c, ctx.supervisor.voted())));"
                  + " if (term < 0) {"),
          roster(
              "a learner is a member before that is agreed on",
              "one list for each version",
              "JoinProtocol",
              "proposer.submit(new RosterChange.Add(who), 0);",
              "ctx.send(who.name(), new ClusterMessage.Install("
                  + "ctx.roster().with(new RosterChange.Add(who), ctx.supervisor.voted())));"),
          roster(
              "who was removed goes on",
              "nobody acts by a list without itself",
              "RosterInstaller",
              "if (!next.has(ctx.self.id())) {",
              "if (!next.exists()) {"),
          roster(
              "a join lowers the epoch",
              "one vote for each epoch",
              "RosterInstaller",
              "ctx.silence = ctx.silence.max(ctx.supervisor.voted());",
              ""),
          quorum(
              "majority off by one",
              "a leader needs more than half",
              "Ballot",
              "return voters / 2 + 1;",
              "return voters / 2;"),
          quorum(
              "quorum without majority",
              "a leader needs more than half",
              "Ballot",
              "return Math.max(majority(voters), quorum);",
              "return quorum;"),
          quorum(
              "majority without quorum",
              "a leader needs the quorum",
              "Ballot",
              "return Math.max(majority(voters), quorum);",
              "return majority(voters);"),
          quorum(
              "one opinion is enough",
              "what is objectively down was found down by the quorum",
              "DownCount",
              "return agreeing >= quorum;",
              "return agreeing >= 1;"),
          quorum(
              "every vote counts for everybody",
              "votes are counted by candidate",
              "Ballot",
              "return (int) votes.values().stream().filter(candidate::equals).count();",
              "return votes.size();"),
          quorum(
              "vote twice in an epoch",
              "one vote for each epoch",
              "Votes",
              "boolean alreadyVoted = !asked.isAfter(epoch);",
              "boolean alreadyVoted = epoch.isAfter(asked);"),
          quorum(
              "vote in a past epoch",
              "a vote is for the current epoch",
              "Votes",
              "return stale || alreadyVoted ? this : new Votes(asked, Optional.of(id));",
              "return epoch.equals(asked) ? this : new Votes(asked, Optional.of(id));"),
          engine(
              "vote not saved before speaking",
              "a vote is on disk before it is spoken",
              "failover.VoteHandler",
              "if (ctx.durability.isSaved(master.votedVersion)) {",
              "if (master.votedVersion >= 0) {"),
          engine(
              "own vote not saved before asking",
              "a candidacy is on disk before anybody hears of it",
              "failover.LeaderElection",
              "if (!ctx.durability.isSaved(electing.ownVote())) {",
              "if (electing.ownVote() < 0) {"),
          engine(
              "vote given although saving failed",
              "a vote that cannot be saved is not given",
              "failover.VoteHandler",
              "new Effect.Answer(requestId, new EngineReply.DownState(down, NO_VOTE, savedEpoch)));",
              "new Effect.Answer(requestId, withVote));"),
          engine(
              "vote told with another epoch",
              "a vote is told with the epoch in which it was given",
              "failover.VoteHandler",
              "new EngineReply.DownState(down, votes.candidate().orElse(NO_VOTE), votes.epoch().value());",
              "new EngineReply.DownState(down, votes.candidate().orElse(NO_VOTE),"
                  + " ctx.currentEpoch.value());"),
          engine(
              "votes of other epochs counted",
              "a vote counts in its own epoch only",
              "failover.LeaderElection",
              "instanceof Electing electing && electing.epoch().equals(epoch)) {",
              "instanceof Electing electing) {"),
          engine(
              "retry without a new epoch",
              "each candidacy has an epoch of its own",
              "failover.Candidacy",
              "&& ctx.currentEpoch.isAfter(used)",
              ""),
          engine(
              "candidate does not stand down",
              "nobody leads while the primary is not objectively down",
              "failover.LeaderElection",
              "if (!electing.forced() && !master.isObjectivelyDown()) {",
              "if (master.name.isEmpty()) {"),
          engine(
              "a master is chosen without a quorum of promises",
              "a new master has every acknowledged write",
              "bundled.PromiseRound",
              "lacking = change.setWithoutQuorum();",
              "lacking = Optional.empty();"),
          engine(
              "a server that lacks writes may lead",
              "a new master has every acknowledged write",
              "bundled.PromiseRound",
              "change.isUpToDate(promise(node))",
              "change.isEligible(promise(node))"),
          engine(
              "a master without a term is left alone",
              "a lossless group becomes writable again",
              "bundled.BundledMaintenance",
              "? led.isEmpty()",
              "? false"),
          engine(
              "servers are not reattached",
              "a lossless group becomes writable again",
              "bundled.BundledMaintenance",
              "reattach(node);",
              ""),
          engine(
              "a pause is not ended",
              "a switchover that is given up ends its pause",
              "failover.WritePause",
              "node.send(new LinkRequest.PauseWrites(0, false));",
              ""),
          engine(
              "a pause outlives its switchover",
              "a switchover that is given up ends its pause",
              "failover.FailoverAbort",
              "new WritePause(ctx, master).lift();",
              ""),
          engine(
              "dead voters ignored",
              "the majority is of all supervisors, the dead included",
              "model.MonitoredMaster",
              "return ctx.electorate.map(Electorate::size).orElse(peerStates.size() + 1);",
              "return 1 + (int) peerStates.values().stream().filter(o -> !o.isDown()).count();"),
          engine(
              "epoch forgotten at a restart",
              "the current epoch never falls",
              "context.EngineContext",
              "this.currentEpoch = loaded.currentEpoch();",
              "this.currentEpoch = Epoch.ZERO;"),
          engine(
              "vote forgotten at a restart",
              "one vote for each epoch",
              "model.MonitoredMaster",
              "this.votes = Votes.afterRestart(from.leaderEpoch());",
              "this.votes = Votes.NONE;"),
          engine(
              "equal configuration epoch switches",
              "only a newer configuration is followed",
              "watch.HelloHandler",
              "mayMove && config.isAfter(master.configEpoch)",
              "mayMove && !master.configEpoch.isAfter(config)"),
          engine(
              "any configuration switches",
              "only a newer configuration is followed",
              "watch.HelloHandler",
              "mayMove && config.isAfter(master.configEpoch)",
              "mayMove"),
          engine(
              "promotion without a new configuration epoch",
              "a configuration carries the epoch of its failover",
              "failover.ReplicaPromotion",
              "master.configEpoch = awaiting.epoch();",
              ""),
          engine(
              "promotion not confirmed",
              "a promotion is announced when it has happened",
              "failover.ReplicaPromotion",
              "master.advance(sending.toAwaitingPromotion(ctx.now));",
              "master.advance(sending.toAwaitingPromotion(ctx.now));"
                  + " master.events.publish(EventName.PROMOTED_SLAVE, chosen);"),
          engine(
              "clients told before it is saved",
              "an address is on disk before it is spoken",
              "machine.SupervisorViewBuilder",
              "master.isAddressSaved() ? master.address() : master.node().address",
              "master.address()"),
          engine(
              "hello told before it is saved",
              "an epoch is on disk before it is spoken",
              "watch.HelloWriter",
              "ctx.durability.saved().currentEpoch().value(),",
              "ctx.currentEpoch.value(),"),
          engine(
              "no abort on timeout",
              "a leader does not wait for ever",
              "failover.ReplicaPromotion",
              "return isLate(since) || (chosen.isDown() && chosen.link.isSilent());",
              "return false;"),
          engine(
              "no wait for the master",
              FailoverDelayChecker.WAITS,
              "failover.ReplicaData",
              "static Set<Doubt> doubts(NodeSnapshot r, SelectionContext c) { if (c.byRank()",
              "static Set<Doubt> doubts(NodeSnapshot r, SelectionContext c) { if (c.now() > 0"),
          engine(
              "a doubt excludes a replica",
              LostMasterDrill.AUTOMATIC,
              "failover.ReplicaSelection",
              "if (c.occasion() == Occasion.PLANNED) {",
              "if (c.occasion() != Occasion.FORCED) {"),
          engine(
              "the deadline keeps moving",
              FailoverDelayChecker.DEADLINE,
              "failover.FailoverDelay",
              "!master.wasDelayed() && reason().isPresent()",
              "reason().isPresent()"),
          engine(
              "the only copy is erased",
              ErasureChecker.RULE,
              "failover.EraseGate",
              "case SPARED, UNKNOWN -> refusal;",
              "case SPARED, UNKNOWN -> Permit.LAST_WRITES;"),
          engine(
              "a promoted replica evicts",
              ErasureChecker.RULE,
              "failover.EvictionSuspension",
              "!MemoryFit.wouldEvict(stats, memory(master.node()))",
              "stats != null"),
          engine(
              "an unrelated server is erased",
              UnrelatedServerChecker.RULE,
              "model.Topology",
              "(node.provenance().isUnrelated() ||",
              "(false ||"),
          engine(
              "priority of a lagging replica counts",
              "the greater offset is promoted",
              "failover.ReplicaSelection",
              "hasLessData(r, c) ? -ReplicaData.progress(r, c) : Long.MIN_VALUE",
              "Long.MIN_VALUE"),
          engine(
              "priority 0 eligible",
              "a replica of priority 0 is not promoted",
              "failover.ReplicaSelection",
              "r.info().priority() == 0",
              "r.info().priority() < 0"),
          engine(
              "priority reversed",
              "among equal data the smaller priority is promoted",
              "failover.ReplicaSelection",
              "(r, c) -> r.info().priority(),",
              "(r, c) -> -r.info().priority(),"),
          engine(
              "smallest offset wins",
              "the greater offset is promoted",
              "failover.ReplicaSelection",
              "? -ReplicaData.progress(r, c) : Long.MIN_VALUE",
              "? Long.MIN_VALUE : 0"),
          engine(
              "former primary left alone",
              "who comes back as a primary is made a replica",
              "failover.RoleReconciler",
              "isDue && !expectsSwitch",
              "false"));
}
