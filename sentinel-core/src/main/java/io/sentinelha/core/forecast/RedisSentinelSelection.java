package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Eligibility;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.forecast.Forecast.Outcome;
import io.sentinelha.core.forecast.Forecast.PeerForecast;
import io.sentinelha.core.forecast.Forecast.ReplicaForecast;
import io.sentinelha.core.whatif.Confirmations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Forecasts a failover that Redis Sentinel leads. A copy of the engine would choose by other rules.
 *
 * @see "Redis Sentinel's rules: sentinelSelectSlave"
 */
public final class RedisSentinelSelection {

  private static final long LONGEST_SILENCE_MILLIS = 5_000;
  private static final long DOWN_AFTER_PERIODS = 10;

  private RedisSentinelSelection() {}

  /**
   * Whether Redis Sentinel could promote a replica, and why that one may lack the master's data.
   */
  public static Eligibility eligibility(
      NodeView replica, NodeView master, long downAfterMillis, long now) {
    long longestWithoutLink =
        DOWN_AFTER_PERIODS * downAfterMillis + (master.isDown() ? now - master.downSince() : 0);
    String exclusion = "";
    if (replica.isDown()) {
      exclusion = "subjectively down";
    } else if (!replica.link().connected()
        || now - replica.link().lastValidReply() > LONGEST_SILENCE_MILLIS) {
      exclusion = "no recent valid reply";
    } else if (replica.info().priority() == 0) {
      exclusion = "priority 0: never to be promoted";
    } else if (replica.info().receivedAt() < 0) {
      exclusion = "it has not answered INFO";
    } else if (replica.info().linkDownMillis() > longestWithoutLink) {
      exclusion = "disconnected from its master for too long";
    }
    Optional<String> doubt =
        replica.info().linkDownMillis() < 0
            ? Optional.of("not synchronized since it restarted or was demoted")
            : Optional.empty();
    return new Eligibility(
        Optional.of(exclusion).filter(why -> !why.isEmpty()),
        false,
        false,
        doubt,
        exclusion.isEmpty());
  }

  /** The replica that Redis Sentinel would promote. */
  public static Optional<NodeView> best(PrimaryView master) {
    return master.replicas().stream()
        .filter(replica -> master.eligibilityOf(replica).exclusion().isEmpty())
        .min(
            Comparator.<NodeView>comparingInt(replica -> replica.info().priority())
                .thenComparingLong(replica -> -offset(master, replica))
                .thenComparing(replica -> replica.info().runId(), String.CASE_INSENSITIVE_ORDER));
  }

  private static long offset(PrimaryView master, NodeView replica) {
    return replica.info().status().isUp()
        ? new OffsetEstimator(master.nodes().toList()).of(replica)
        : replica.info().offset();
  }

  /** What would happen if the master failed now. Each sentinel that is up agrees and votes. */
  public static Forecast forecast(SupervisorView view, PrimaryView master, long now) {
    if (master.isFailingOver()) {
      return WhatIf.underWay(view, master);
    }
    List<PeerForecast> peers =
        master.peers().stream().map(peer -> forecast(peer, master, now)).toList();
    int agreeing = 1 + (int) peers.stream().filter(PeerForecast::agrees).count();
    Optional<NodeView> best = best(master);
    Outcome outcome = best.isPresent() ? Outcome.PROMOTION : Outcome.NO_GOOD_REPLICA;
    if (agreeing < WhatIf.needed(view, master)) {
      outcome = agreeing < master.settings().quorum() ? Outcome.NO_AGREEMENT : Outcome.NO_LEADER;
    }
    return new Forecast(
            master,
            outcome,
            agreeing,
            view.voters(master),
            outcome == Outcome.NO_AGREEMENT ? 0 : agreeing,
            WhatIf.needed(view, master),
            WhatIf.tiltMillis(view, now),
            Optional.empty(),
            peers,
            master.replicas().stream().map(replica -> forecast(replica, master, best)).toList(),
            "")
        .checkingWrites(
            new Confirmations(master, Confirmations.Evidence.NONE, now), master.address()::equals);
  }

  private static PeerForecast forecast(PeerView peer, PrimaryView master, long now) {
    boolean answers = SimulatedPeer.asSeen(peer, master.settings(), now).isAlive();
    return new PeerForecast(
        peer.runId(), peer.address(), answers, answers, WhatIf.describe(peer, answers, now));
  }

  private static ReplicaForecast forecast(
      NodeView replica, PrimaryView master, Optional<NodeView> best) {
    Eligibility eligibility = master.eligibilityOf(replica);
    Judgement judgement =
        best.equals(Optional.of(replica)) ? Judgement.CHOSEN : Judgement.PASSED_OVER;
    String merits =
        "priority "
            + replica.info().priority()
            + ", offset "
            + replica.info().offset()
            + eligibility.doubt().map(why -> ", " + why).orElse("");
    return new ReplicaForecast(
        replica.address(),
        eligibility.exclusion().isPresent() ? Judgement.EXCLUDED : judgement,
        eligibility.exclusion().orElse(merits),
        replica.info().priority(),
        replica.info().offset());
  }
}
