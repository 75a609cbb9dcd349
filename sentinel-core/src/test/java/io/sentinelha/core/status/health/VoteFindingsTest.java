package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.StandbyView;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.SupervisorView.PeerView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.forecast.ForecastFields;
import io.sentinelha.core.forecast.WhatIf;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.HealthVerdict;
import io.sentinelha.quorum.Epoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What status and what-if say about votes is what an election would show. */
final class VoteFindingsTest {

  private final EngineFixture engine = new GroupOfThree("none").polled().engine;

  private void set(String... options) {
    engine.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of(options)));
  }

  /** The supervisor's view with peers that are up, down, unsaved or in tilt. */
  private SupervisorView withPeers(String states) {
    long now = engine.now();
    List<PeerView> peers = new ArrayList<>();
    Map<Endpoint, Boolean> abstains = new HashMap<>();
    Set<Endpoint> inTilt = new HashSet<>();
    for (String state : states.split(" ")) {
      Endpoint at = new Endpoint("10.0.1." + (peers.size() + 1), 26379);
      boolean isDown = state.equals("down");
      LinkView link = new LinkView(!isDown, 0, 0, -1, now, now, true);
      String id = Integer.toString(peers.size() + 1).repeat(40);
      peers.add(
          new PeerView(
              id,
              at,
              link,
              1,
              isDown ? 0 : -1,
              false,
              now,
              Optional.empty(),
              Epoch.ZERO,
              false,
              false,
              false,
              Optional.empty(),
              Epoch.ZERO));
      abstains.put(at, state.matches("tilt|unsaved"));
      if (state.equals("tilt")) {
        inTilt.add(at);
      }
    }
    PrimaryView m = engine.master();
    PrimaryView master =
        new PrimaryView(
            m.name(),
            m.address(),
            m.node(),
            m.configEpoch(),
            m.settings(),
            m.objectivelyDownSince(),
            m.failover(),
            false,
            false,
            1,
            m.replicas(),
            peers,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Map.of(),
            Map.of(),
            List.of(),
            ProxyState.NONE,
            Map.of(),
            Optional.empty(),
            StandbyView.NONE,
            Optional.empty(),
            Optional.empty());
    SupervisorView own = engine.view();
    return new SupervisorView(
            own.myId(),
            own.currentEpoch(),
            own.identity(),
            -1,
            0,
            false,
            own.periods(),
            0,
            Map.of(m.name(), master))
        .withAbstentions(abstains)
        .withPeersInTilt(inTilt);
  }

  private HealthVerdict verdict(SupervisorView view) {
    return HealthChecks.report(view, engine.now()).masters().get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "1, tilt tilt, ''",
    "1, tilt down, ''",
    "2, tilt unsaved, ''",
    "2, tilt tilt, no-quorum",
    "1, unsaved unsaved, no-majority"
  })
  void aPeerInTiltVotesButDoesNotAgree(String quorum, String peers, String obstacle) {
    set("quorum", quorum);
    SupervisorView view = withPeers(peers);

    assertThat(verdict(view).findings())
        .filteredOn(finding -> finding.impact() == Finding.Impact.FAILOVER)
        .extracting(Finding::code)
        .isEqualTo(obstacle.isEmpty() ? List.of() : List.of(obstacle));
    Map<String, Object> forecast =
        ForecastFields.of(WhatIf.of(view, EngineFixture.NAME, engine.now()).orElseThrow());
    assertThat("failover".equals(forecast.get("outcome")))
        .as("%s", forecast)
        .isEqualTo(obstacle.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"none, true", "lossless, false"})
  void aFailoverWithoutVotesIsAdvisedOnlyWhereItWorks(String writeSafety, boolean isAdvised) {
    set("write-safety", writeSafety);
    engine.advance(5_000);

    Finding cause = verdict(withPeers("down down")).findings().get(0);

    assertThat(cause.text()).contains("is DOWN", "not a majority");
    assertThat(cause.command().isPresent()).isEqualTo(isAdvised);
  }
}
