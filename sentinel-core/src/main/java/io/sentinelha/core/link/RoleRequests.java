package io.sentinelha.core.link;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.model.NodeSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Changes a node's role, and pauses its writes for a switchover. */
final class RoleRequests {
  private final LinkId link;
  private final long attempt;
  private final CommandSender to;
  private final Consumer<Event> sink;
  private final ReplicationPings pings;

  /** The last role change sent in a transaction, until EXEC shows that it was not aborted. */
  private volatile Optional<LinkRequest.ChangeRole> unconfirmedRoleChange = Optional.empty();

  /** Whether the node was paused for a switchover, and may be demoted. */
  private volatile boolean awaitsDemotion;

  RoleRequests(Effect.Open open, CommandSender to, Consumer<Event> sink, ReplicationPings pings) {
    this.link = open.link();
    this.attempt = open.attempt();
    this.to = to;
    this.sink = sink;
    this.pings = pings;
  }

  void changeRole(LinkRequest.ChangeRole change) {
    pings.resume();
    if (change.guard().isOn()) {
      new GuardRequests(link, attempt, to, sink).set(change.guard());
    }
    String host = change.master().map(p -> p.host()).orElse("NO");
    String port = change.master().map(p -> Integer.toString(p.port())).orElse("ONE");
    Consumer<Optional<String>> done =
        error -> sink.accept(new Event.RoleChangeAnswered(link, attempt, error));
    sendEpoch(change);
    if (change.withoutTransaction()) {
      unconfirmedRoleChange = Optional.empty();
      abortFailover(change);
      to.text(
          answer -> {
            if (answer.error().isEmpty()) {
              persistAndDisconnect(change);
            }
            done.accept(answer.error());
          },
          "SLAVEOF",
          host,
          port);
      return;
    }
    List<Answer<String>> queued = new ArrayList<>(1); // Filled before EXEC is answered.
    to.sendIgnoringReply("MULTI");
    abortFailover(change); // In the transaction, so that no paused write runs before SLAVEOF.
    if (change.forcesFullSync()) {
      to.sendIgnoringReply("SLAVEOF", "NO", "ONE");
    }
    to.text(queued::add, "SLAVEOF", host, port);
    persistAndDisconnect(change);
    if (awaitsDemotion && isPlainDemotion(change)) {
      to.sendIgnoringReply("CLIENT", "UNPAUSE"); // Or it would block the first that reconnect.
    }
    unconfirmedRoleChange = Optional.of(change);
    to.transaction(
        answer -> {
          int before = (change.abortsFailover() ? 1 : 0) + (change.forcesFullSync() ? 1 : 0);
          Optional<String> error = refusal(queued.get(0), answer, before);
          if (!error.orElse("").startsWith("EXECABORT")) {
            unconfirmedRoleChange = Optional.empty();
          }
          done.accept(error);
        },
        "EXEC");
  }

  /** A fence may be undone, and a command with an epoch refused, so both leave the pause. */
  private static boolean isPlainDemotion(LinkRequest.ChangeRole change) {
    return change.epoch().isEmpty()
        && change.master().filter(master -> !master.equals(NodeSnapshot.NO_MASTER)).isPresent();
  }

  private void abortFailover(LinkRequest.ChangeRole change) {
    if (change.abortsFailover()) {
      to.sendIgnoringReply("FAILOVER", "ABORT");
    }
  }

  /** Sent outside the transaction, which it would abort on a server without REPLICATION. */
  private void sendEpoch(LinkRequest.ChangeRole change) {
    change
        .epoch()
        .ifPresent(epoch -> to.sendIgnoringReply("REPLICATION", "EPOCH", Long.toString(epoch)));
  }

  /** Persists a role change, and disconnects clients so that they look up the master again. */
  private void persistAndDisconnect(LinkRequest.ChangeRole change) {
    to.sendIgnoringReply("CONFIG", "REWRITE");
    to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "normal");
    if (!change.keepsSubscribers()) {
      to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "pubsub");
    }
    // Since Redis 7.0, a server keeps its replicas, and would still send a pending full sync.
    if (change.master().equals(Optional.of(NodeSnapshot.NO_MASTER))) {
      to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "slave");
    }
  }

  /**
   * The error that prevented a role change, if any. Errors of the commands after SLAVEOF are
   * ignored: a server without a configuration file cannot rewrite it.
   *
   * @param index of SLAVEOF in the transaction
   */
  private static Optional<String> refusal(
      Answer<String> effect, Answer<List<Object>> transaction, int index) {
    if (effect.error().isPresent()) {
      return effect.error();
    }
    boolean tookEffectAtOnce = effect.value().equals(Optional.of("OK"));
    if (tookEffectAtOnce || transaction.error().isPresent()) {
      return tookEffectAtOnce ? Optional.empty() : transaction.error();
    }
    return transaction.value().stream()
        .flatMap(List::stream)
        .skip(index)
        .limit(1)
        .filter(ExecOutput.Refusal.class::isInstance)
        .map(first -> ((ExecOutput.Refusal) first).text())
        .findFirst();
  }

  void pauseWrites(LinkRequest.PauseWrites pause) {
    List<String> errors = new ArrayList<>(1);
    Consumer<Answer<List<Object>>> done =
        answer -> {
          Optional<String> error = answer.error().or(() -> errors.stream().findFirst());
          sink.accept(new Event.WritesPaused(link, attempt, error));
        };
    if (pause.millis() == 0) {
      awaitsDemotion = false;
      pings.resume();
      unconfirmedRoleChange.ifPresent(this::repeatDemotion);
      to.list(done, "CLIENT", "UNPAUSE");
    } else {
      if (pause.requiresReplicaOf()) {
        awaitsDemotion = true;
        PermissionProbe.demotion(to, errors::add);
      }
      pings.suspend(pause.millis());
      to.list(done, "CLIENT", "PAUSE", Long.toString(pause.millis()), "WRITE");
      if (pause.disconnectsClients()) {
        to.sendIgnoringReply("CLIENT", "KILL", "TYPE", "normal");
      }
    }
    unconfirmedRoleChange = Optional.empty();
  }

  /**
   * Repeats SLAVEOF before unpausing. One disabled command aborts the transaction, and the paused
   * writes would then be accepted and lost. A demoted node replies "OK Already connected".
   */
  private void repeatDemotion(LinkRequest.ChangeRole change) {
    if (change.master().isPresent()) {
      sendEpoch(change);
      to.text(
          answer ->
              answer.value().filter("OK"::equals).ifPresent(ok -> persistAndDisconnect(change)),
          "SLAVEOF",
          change.master().get().host(),
          Integer.toString(change.master().get().port()));
    }
  }
}
