package io.sentinelha.core.forecast;

import io.sentinelha.core.engine.Account.Verdict.Judgement;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.forecast.Forecast.Outcome;
import io.sentinelha.core.forecast.Forecast.PeerForecast;
import io.sentinelha.core.forecast.Forecast.ReplicaForecast;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.core.whatif.Responsiveness;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Forecasts the loss of a zone: all its nodes and supervisors become unreachable at once. Those in
 * an unknown zone survive.
 *
 * @param now the current time on the engine's clock
 */
public record ZoneLoss(
    SupervisorView view,
    PrimaryView master,
    String zone,
    Confirmations.Evidence evidence,
    long now) {

  /** From the engine's view alone. */
  public ZoneLoss(SupervisorView view, PrimaryView master, String zone, long now) {
    this(view, master, zone, Confirmations.Evidence.NONE, now);
  }

  /** The forecast as in {@link ForecastFields}, with the fields about zones. */
  public Map<String, Object> fields() {
    Forecast forecast = forecast();
    Map<String, Object> fields = ForecastFields.of(forecast);
    fields.put("lost-zone", zone);
    fields.put("promoted-zone", forecast.promoted().map(master::zoneOf).orElse(""));
    fields.put("without-zone", withoutZone());
    return fields;
  }

  public Forecast forecast() {
    return ofRoles()
        .checkingMemory()
        .checkingWrites(new Confirmations(master, evidence, now), this::isLost);
  }

  private Forecast ofRoles() {
    if (master.isFailingOver()) {
      return WhatIf.underWay(view, master);
    }
    if (master.zoneOf(master.address()).isEmpty()) {
      return withoutFailover(Outcome.ZONE_UNKNOWN);
    }
    if (!isLost(master.address()) && !master.node().isDown()) {
      return withoutFailover(Outcome.MASTER_STAYS);
    }
    Set<Endpoint> lost = new HashSet<>(master.zones().keySet());
    lost.removeIf(address -> !isLost(address));
    // If this supervisor is lost too, the copy of its engine plays one of the surviving peers.
    Optional<PeerView> played = survivingVoters().filter(peer -> isSelfLost()).findFirst();
    if (isSelfLost() && played.isEmpty()) {
      return withoutFailover(Outcome.NO_AGREEMENT);
    }
    played.ifPresent(peer -> lost.add(peer.address()));
    Forecast f = WhatIf.forecast(view, master, lost, now);
    return new Forecast(
        master,
        f.outcome(),
        f.agreeing(),
        f.voters(),
        f.votes(),
        f.needed(),
        isSelfLost() ? 0 : f.tiltMillis(),
        f.obstacle(),
        f.peers().stream().map(peer -> describe(peer, played, f.votes() > 0)).toList(),
        f.replicas().stream().map(this::describe).toList(),
        "");
  }

  /** The votes are those that would be left for a later failover. */
  private Forecast withoutFailover(Outcome outcome) {
    int self = !isSelfLost() && view.isVoter(view.myId()) ? 1 : 0;
    int votes = self + (int) survivingVoters().count();
    return WhatIf.withoutDryRun(view, master, outcome, 0, votes, List.of());
  }

  private PeerForecast describe(PeerForecast peer, Optional<PeerView> played, boolean stands) {
    if (played.map(PeerView::runId).equals(Optional.of(peer.runId()))) {
      return new PeerForecast(peer.runId(), peer.address(), true, stands, "would agree");
    }
    return isLost(peer.address())
        ? new PeerForecast(peer.runId(), peer.address(), false, false, "lost with zone " + zone)
        : peer;
  }

  private ReplicaForecast describe(ReplicaForecast replica) {
    return isLost(replica.address())
        ? new ReplicaForecast(
            replica.address(),
            Judgement.EXCLUDED,
            "lost with zone " + zone,
            replica.priority(),
            replica.offset())
        : replica;
  }

  private Stream<PeerView> survivingVoters() {
    return master.peers().stream()
        .filter(peer -> view.isVoter(peer.runId()) && peer.votes())
        .filter(peer -> survives(peer.address(), peer.link(), peer.isDown()));
  }

  private boolean survives(Endpoint address, LinkView link, boolean isDown) {
    return !isLost(address)
        && Responsiveness.answers(link, isDown, master.settings().downAfterMillis(), now);
  }

  private boolean isLost(Endpoint address) {
    return master.zoneOf(address).equals(zone);
  }

  private boolean isSelfLost() {
    return view.identity().zone().equals(zone);
  }

  private String withoutZone() {
    Stream<String> others =
        Stream.concat(
                master.replicas().stream().map(NodeView::address),
                master.peers().stream().map(PeerView::address))
            .filter(address -> master.zoneOf(address).isEmpty())
            .map(Endpoint::toString);
    Stream<String> self =
        view.identity().zone().isEmpty() ? Stream.of("this supervisor") : Stream.of();
    return Stream.concat(self, others).collect(Collectors.joining(", "));
  }
}
