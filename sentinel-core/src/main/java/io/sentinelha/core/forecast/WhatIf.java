package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Account.Verdict;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LeftAlone;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.TunablePeriod;
import io.sentinelha.core.forecast.Forecast.Outcome;
import io.sentinelha.core.forecast.Forecast.PeerForecast;
import io.sentinelha.core.forecast.Forecast.ReplicaForecast;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.quorum.Ballot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Forecasts what would happen if a master failed now. It duplicates no rule: it runs a copy of the
 * real engine, initialized from a view, and has no side effects. The forecast is not a metric,
 * because each scrape would have to simulate every master.
 */
public final class WhatIf {

  private WhatIf() {}

  /**
   * Computes the forecast for one master.
   *
   * @param now the current time on the engine's clock
   * @return empty if no master has this name
   */
  public static Optional<Forecast> of(SupervisorView view, String name, long now) {
    return of(view, name, Confirmations.Evidence.NONE, now);
  }

  /** The same, with what else is known about the replicas' confirmations. */
  public static Optional<Forecast> of(
      SupervisorView view, String name, Confirmations.Evidence evidence, long now) {
    return Optional.ofNullable(view.primaries().get(name))
        .map(master ->
            master.isFailingOver()
                ? underWay(view, master)
                : forecast(view, master, Set.of(), now)
                    .checkingMemory()
                    .checkingWrites(
                        new Confirmations(master, evidence, now), master.address()::equals));
  }

  static Forecast underWay(SupervisorView view, PrimaryView master) {
    List<PeerForecast> peers =
        master.peers().stream()
            .map(p -> new PeerForecast(p.runId(), p.address(), p.saysPrimaryIsDown(), false, ""))
            .toList();
    int agreeing = 1 + (int) peers.stream().filter(PeerForecast::agrees).count();
    return withoutDryRun(view, master, Outcome.UNDER_WAY, agreeing, 0, peers);
  }

  static Forecast withoutDryRun(
      SupervisorView view,
      PrimaryView master,
      Outcome outcome,
      int agreeing,
      int votes,
      List<PeerForecast> peers) {
    return new Forecast(
        master,
        outcome,
        agreeing,
        view.voters(master),
        votes,
        needed(view, master),
        0,
        Optional.empty(),
        peers,
        List.of(),
        "");
  }

  static Forecast forecast(SupervisorView view, PrimaryView master, Set<Endpoint> lost, long now) {
    DryRun.End end = new DryRun(view, master, lost, now).run();
    List<PeerForecast> peers =
        master.peers().stream().map(peer -> peerForecast(view, peer, end, now)).toList();
    int agreeing = 1 + (int) peers.stream().filter(PeerForecast::agrees).count();
    int votes =
        end.candidacy().isPresent()
            ? 1 + (int) peers.stream().filter(PeerForecast::votes).count()
            : 0;
    return new Forecast(
        master,
        outcome(view, master, end, agreeing, votes),
        agreeing,
        view.voters(master),
        votes,
        needed(view, master),
        tiltMillis(view, now),
        end.obstacle(),
        peers,
        inOrderOf(master, verdicts(master, end), now),
        "");
  }

  /** The usual ranking says nothing about the choice that ends the wait of a lossless group. */
  private static List<Verdict> verdicts(PrimaryView master, DryRun.End end) {
    if (master.stock().isEmpty()
        || !master.node().isDown()
        || end.stage() == DryRun.Stage.PROMOTED) {
      return end.verdicts();
    }
    return end.verdicts().stream()
        .map(usual ->
            master.replicas().stream()
                    .filter(replica -> replica.address().equals(usual.replica()))
                    .anyMatch(replica -> replica.isDown() || replica.info().priority() == 0)
                ? usual
                : new Verdict(
                    usual.replica(),
                    Verdict.Judgement.PASSED_OVER,
                    "not shown to have every acknowledged write"))
        .toList();
  }

  private static Outcome outcome(
      SupervisorView view, PrimaryView master, DryRun.End end, int agreeing, int votes) {
    return switch (end.stage()) {
      case PROMOTED -> Outcome.PROMOTION;
      case NO_GOOD_REPLICA -> Outcome.NO_GOOD_REPLICA;
      case UNSAFE -> Outcome.UNSAFE;
      case ELECTED -> Outcome.NOT_IN_TIME;
      case BLOCKED -> Outcome.PAUSED;
      case MARKED_DOWN, ELECTION_STARTED -> {
        if (agreeing < master.settings().quorum()) {
          yield Outcome.NO_AGREEMENT;
        }
        boolean cannotSave = view.savingFails() && votes < needed(view, master);
        yield cannotSave ? Outcome.UNSAVED : Outcome.NO_LEADER;
      }
    };
  }

  static int needed(SupervisorView view, PrimaryView master) {
    int majority = Ballot.majority(view.voters(master));
    return Math.max(majority, master.settings().quorum());
  }

  private static PeerForecast peerForecast(
      SupervisorView view, PeerView peer, DryRun.End end, long now) {
    if (!view.isVoter(peer.runId())) {
      return new PeerForecast(
          peer.runId(), peer.address(), false, false, "not a member of the cluster");
    }
    Optional<PeerView> after =
        end.master().peers().stream().filter(p -> p.runId().equals(peer.runId())).findFirst();
    boolean agrees = after.filter(PeerView::saysPrimaryIsDown).isPresent();
    boolean votes =
        after
            .filter(p -> end.candidacy().equals(Optional.of(p.votedIn())))
            .flatMap(PeerView::votedFor)
            .equals(Optional.of(view.myId()));
    return new PeerForecast(
        peer.runId(), peer.address(), agrees, votes, describe(peer, agrees, now));
  }

  static String describe(PeerView peer, boolean agrees, long now) {
    if (peer.isInTilt() && !peer.isDown()) {
      return "is in tilt mode: would vote, but not agree that the master is down";
    }
    if (agrees) {
      return peer.abstains() ? "cannot vote: it cannot save its state" : "would agree";
    }
    if (peer.isDown()) {
      return "unreachable: down for " + (now - peer.downSince()) + " ms";
    }
    if (!peer.link().connected()) {
      return "unreachable: no connection to it";
    }
    return "unreachable: silent for " + (now - peer.link().lastValidReply()) + " ms";
  }

  static long tiltMillis(SupervisorView view, long now) {
    long period = view.periods().getOrDefault(TunablePeriod.TILT_PERIOD.wireName(), 0L);
    return view.tiltSince() < 0 ? 0 : Math.max(0, view.tiltSince() + period - now);
  }

  /** The copy may have discovered the replicas in a different order. */
  private static List<ReplicaForecast> inOrderOf(
      PrimaryView master, List<Verdict> verdicts, long now) {
    return master.replicas().stream()
        .flatMap(replica ->
            verdicts.stream()
                .filter(verdict -> verdict.replica().equals(replica.address()))
                .limit(1)
                .map(verdict -> replicaForecast(master, replica, verdict, now)))
        .toList();
  }

  private static ReplicaForecast replicaForecast(
      PrimaryView master, NodeView replica, Verdict verdict, long now) {
    Verdict.Judgement judgement = verdict.judgement();
    String reason = withTrueAges(verdict.reason(), replica, now);
    if (DryRun.isOutranked(master, replica)) {
      boolean isExcluded = master.eligibilityOf(replica).exclusion().isPresent();
      judgement = isExcluded ? Verdict.Judgement.EXCLUDED : Verdict.Judgement.PASSED_OVER;
      reason = LeftAlone.UNRELATED.text();
    }
    return new ReplicaForecast(
        replica.address(), judgement, reason, replica.info().priority(), replica.info().offset());
  }

  /** Replaces ages on the simulated clock by real ones. */
  private static String withTrueAges(String reason, NodeView replica, long now) {
    String down =
        replica.isDown()
            ? "down, for " + (now - replica.downSince()) + " ms"
            : "down by then: silent for " + (now - replica.link().lastValidReply()) + " ms";
    return reason
        .replaceFirst("INFO \\d+ ms old", "INFO " + (now - replica.info().receivedAt()) + " ms old")
        .replaceFirst("too old: \\d+ ms", "too old: " + (now - replica.info().receivedAt()) + " ms")
        .replaceFirst(
            "reply \\d+ ms ago", "reply " + (now - replica.link().lastValidReply()) + " ms ago")
        .replaceFirst("down, for \\d+ ms", down);
  }
}
