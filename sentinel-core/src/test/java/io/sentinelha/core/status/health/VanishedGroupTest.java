package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.FindingCode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VanishedGroupTest {

  private final EngineFixture engine = EngineFixture.fresh().alone();

  private List<Finding> findingsAfter(long minutes) {
    engine.advance(minutes * 60_000);
    return HealthChecks.report(engine.view(), engine.now()).masters().get(0).findings();
  }

  @Test
  void aGroupThatStaysAwayIsReportedBesideItsOutageAndIsKept() {
    assertThat(findingsAfter(9)).noneMatch(FindingCode.GROUP_VANISHED::is);

    List<Finding> findings = findingsAfter(2);

    assertThat(findings.get(0).code()).isEqualTo("outage");
    Finding vanished =
        findings.stream().filter(FindingCode.GROUP_VANISHED::is).findFirst().orElseThrow();
    assertThat(vanished.command().orElseThrow()).startsWith("sentinel remove --all p");
    assertThat(vanished.isLastResort()).isTrue();
  }

  @Test
  void aSupervisorThatReachesNoPeerEitherAdvisesNoRemoval() {
    engine.feed(new Event.HelloTold("10.0.1.1,26379," + "1".repeat(40) + ",0,p,10.0.0.1,6379,0"));

    assertThat(findingsAfter(11)).noneMatch(FindingCode.GROUP_VANISHED::is);
  }
}
