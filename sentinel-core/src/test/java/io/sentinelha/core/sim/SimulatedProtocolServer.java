package io.sentinelha.core.sim;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.NodeFacts.DataLostBy;
import io.sentinelha.core.engine.NodeFacts.Lossless;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.RankHistory;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.List;
import java.util.Optional;

/**
 * A simulated bundled server's part in the lossless protocol. It delegates all decisions to the
 * production {@link ServerState}.
 */
final class SimulatedProtocolServer {

  private static final Optional<String> STALE = Optional.of("STALEEPOCH");

  private final SimulatedDataServer me;
  private ServerState state;
  private int disks;

  /** A server of release fba73d48 has ranks and fences, but makes no promises. */
  boolean isOldRelease;

  /** Whether it gets a rank again after losing its data, so that it could found a group. */
  boolean startsAfresh;

  SimulatedProtocolServer(SimulatedDataServer me) {
    this.me = me;
    this.state = ServerState.initial("s" + me.index);
  }

  ServerState state() {
    return state;
  }

  boolean isManaged() {
    return state.isManaged();
  }

  /** The view that this server leads now. */
  Optional<View> led() {
    return state.leading() ? state.view() : Optional.empty();
  }

  Position position() {
    return new Position(me.data().stream(), me.data().offset());
  }

  Report report() {
    Report own = current().report(position());
    return isOldRelease
        ? new Report("", Term.NONE, own.view(), own.rank(), own.position(), false, false)
        : own;
  }

  /** Before its first promise, a server has the rank of the group's first master. */
  private ServerState current() {
    if (isManaged() || (me.hasEverLostData() && !startsAfresh) || me.data().offset() == 0) {
      return state;
    }
    Rank first = new Rank(1, new Term(0, 1), me.data().offset());
    RankHistory ranks = RankHistory.EMPTY.with(new RankHistory.Entry(position(), first, true));
    return new ServerState(state.id(), Term.NONE, Optional.empty(), first, ranks, true, false);
  }

  Optional<String> promise(Term term) {
    if (isOldRelease || me.isLoading()) {
      return Optional.of(isOldRelease ? "ERR unknown subcommand" : "LOADING");
    }
    Optional<ServerState> next = current().promise(term);
    if (next.isPresent() && !next.get().equals(state)) {
      state = next.get();
      me.requireSyncReplicas();
      me.replication().closeLinks();
    }
    return next.isPresent() ? Optional.empty() : STALE;
  }

  Optional<String> lead(LinkRequest.Lead request, String runId) {
    if (led().filter(view -> view.term().equals(request.view().term())).isPresent()) {
      return Optional.empty();
    }
    Optional<ServerState> next =
        state.lead(request.view(), request.runId().equals(runId), position());
    if (next.isEmpty() || !me.isMaster()) {
      return STALE;
    }
    state = next.get();
    me.replication().closeLinks();
    me.world.journal.note(me, "leads");
    me.world.observers().forEach(observer -> observer.leads(me, request.view().term()));
    return Optional.empty();
  }

  Optional<String> add(LinkRequest.AddMember request) {
    Optional<View> view = led();
    if (view.isEmpty() || me.replication().offsetOf(request.member().id()) < 0) {
      return Optional.of("ERR not caught up");
    }
    if (!view.get().newestSet().members().contains(request.member())) {
      amend(view.get().propose(view.get().newestSet().with(request.member())));
    }
    return Optional.empty();
  }

  Optional<String> remove(String id) {
    View view = led().orElseThrow();
    if (me.replication().offsetOf(id) >= 0) {
      return Optional.of("ERR running: stop it first");
    }
    view.newestSet().members().stream()
        .filter(member -> member.id().equals(id))
        .forEach(member -> amend(view.propose(view.newestSet().without(member))));
    return Optional.empty();
  }

  void commit() {
    led().map(view -> view.commit(id -> me.replication().offsetOf(id) >= 0)).ifPresent(this::amend);
  }

  private void amend(View next) {
    if (!state.view().equals(Optional.of(next))) {
      state = state.amend(next);
      me.replication().propagate();
    }
  }

  void follow(View view) {
    state = state.follow(view, position().offset(), position());
  }

  /** Runs a step that replaces the data or gives them another replication ID. */
  void changeHistory(Runnable step) {
    Position before = position();
    step.run();
    state = state.continueAt(before, position());
  }

  void stepDown() {
    state = state.stepDown();
  }

  void restart(boolean intact) {
    state = state.restart(position(), intact);
  }

  void loseDisk() {
    state = ServerState.initial("s" + me.index + "d" + ++disks);
  }

  /** Becomes the master of an unrelated group, which is in its first epoch. */
  void leadAnotherGroup(long era) {
    Term term = new Term(1, 1);
    ReplicaSet set = new ReplicaSet(1, List.of(new Member(state.id(), me.address.toString())));
    View view = new View(era, term, 0, List.of(set));
    state = state.promise(term).flatMap(next -> next.lead(view, true, position())).orElseThrow();
  }

  /** Its part of INFO. */
  Lossless section(long fencedIn) {
    Report report = report();
    return new Lossless(
        Optional.of(report),
        fencedIn,
        Optional.empty(),
        false,
        isManaged() && !report.leading(),
        DataLostBy.NEITHER);
  }
}
