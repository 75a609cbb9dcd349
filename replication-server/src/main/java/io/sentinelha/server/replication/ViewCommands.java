package io.sentinelha.server.replication;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.ServerState;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.resp.CommandError;
import io.sentinelha.server.engine.DataCall;
import io.sentinelha.server.replication.master.ConnectedReplicas;
import io.sentinelha.server.replication.master.MinReplicasGuard;
import io.sentinelha.server.replication.master.ReplicaSetKeeper;
import io.sentinelha.server.replication.replica.RoleManager;
import io.sentinelha.server.replication.view.LosslessParticipant;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles REPLICATION PROMISE, LEAD, ADD and REMOVE, the commands of the lossless failover
 * protocol.
 */
record ViewCommands(
    LosslessParticipant participant,
    ConnectedReplicas replicas,
    RoleManager upstream,
    ReplicaSetKeeper keeper,
    MinReplicasGuard minReplicas) {

  private static final Logger log = LoggerFactory.getLogger(ViewCommands.class);

  /** REPLICATION PROMISE term. */
  void promise(DataCall call) {
    Term term = argument(call, "term", ViewText::term);
    ServerState before = participant.beforePromise(upstream.unmanaged().fencedIn());
    ServerState after = before.promise(term).orElseThrow(() -> stale(term, before));
    if (!after.equals(before)) {
      require(participant.save(after));
      // A catch-up confirms no write, and may take longer than a term.
      upstream.links().closeMasterLink();
      replicas.disconnectUnlessFetching();
      minReplicas.expectReplicas();
      log.warn("Promised term {} at rank {}", term, after.rankAt(participant.position()));
    }
    call.reply().ok();
  }

  /** REPLICATION LEAD view run-id. The run ID reveals a restart, and so possible data loss. */
  void lead(DataCall call) {
    View view = argument(call, "view", ViewText::view);
    ServerState state = participant.state();
    if (!state.leading() || !state.promised().equals(view.term())) {
      if (call.engine().isReplica()) {
        throw CommandError.of("ERR this server is a replica: send REPLICAOF NO ONE first");
      }
      boolean sameProcess = call.args().text(3).equals(call.engine().runId());
      Optional<ServerState> leading = state.lead(view, sameProcess, participant.position());
      require(participant.save(leading.orElseThrow(() -> stale(view.term(), state))));
      replicas.disconnectAll(); // Replicas learn the term when they reconnect.
      minReplicas.expectReplicas();
      log.warn("Leading view {}", view);
    }
    call.reply().ok();
  }

  /** REPLICATION ADD id@address. */
  void add(DataCall call) {
    Member member = argument(call, "member", ViewText::member);
    View view = leadingView();
    if (!view.newestSet().members().contains(member)) {
      if (!keeper.hasStoredView(member.id())) {
        throw CommandError.of("ERR " + member + " has not caught up with this master yet");
      }
      require(keeper.add(view, member));
    }
    call.reply().ok();
  }

  /** REPLICATION REMOVE id|address [FORCE]. */
  void remove(DataCall call) {
    boolean force = call.args().count() == 4 && call.args().is(3, "FORCE");
    if (call.args().count() > 3 && !force) {
      throw CommandError.SYNTAX;
    }
    View view = leadingView();
    String name = call.args().text(2);
    Member member =
        view.sets().stream()
            .flatMap(set -> set.members().stream())
            .filter(m -> m.id().equals(name) || m.address().equals(name))
            .findFirst()
            .orElseThrow(() -> CommandError.of("ERR no such member: see replication_view in INFO"));
    ReplicaSet rest = view.newestSet().without(member);
    if (keeper.hasStoredView(member.id())) {
      throw CommandError.of(
          "ERR " + member + " is running and would be added again: stop it first");
    }
    View next = force ? view.forceOut(member) : view.propose(rest);
    if (force
        ? next.sets().stream().anyMatch(set -> set.members().isEmpty())
        : rest.members().size() < rest.writeQuorum()) {
      throw CommandError.of("ERR too few members would remain for sync-replicas: add one first");
    }
    require((!force && rest.equals(view.newestSet())) || keeper.amend(next));
    call.reply().ok();
  }

  private View leadingView() {
    if (!participant.state().leading()) {
      throw CommandError.of("NOTLEADING This server is not the master of a lossless group");
    }
    return participant.state().view().orElseThrow();
  }

  private static <T> T argument(DataCall call, String what, Function<String, Optional<T>> parser) {
    return parser
        .apply(call.args().text(2))
        .orElseThrow(() -> CommandError.of("ERR invalid " + what + ": see REPLICATION HELP"));
  }

  private static CommandError stale(Term term, ServerState state) {
    return CommandError.of(
        "STALEEPOCH Term "
            + term
            + " is over: this server has promised epoch "
            + state.promised().epoch());
  }

  private static void require(boolean saved) {
    if (!saved) {
      throw CommandError.of(
          "ERR replication.view cannot be written, so nothing has changed: see the log");
    }
  }
}
