package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Observations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A remedy names DNS before passwords and firewalls, if a host name is involved. */
final class HostNameHintsTest {

  private static final Map<String, String> OLD_ADDRESS = Map.of("db-0", "10.0.0.9");
  private static final Observations.Network STALE =
      new Observations.Network(Instant.EPOCH, Map.of(), OLD_ADDRESS, Map.of());
  private static final Observations.Network DNS_DOWN =
      new Observations.Network(Instant.EPOCH, Map.of(), OLD_ADDRESS, Map.of("db-0", "timed out"));

  private static Finding unlinked(String masterHost, Observations.Network network) {
    GroupOfThree group =
        new GroupOfThree("none")
            .with(GroupOfThree.FIRST, "master_link_status:down master_host:" + masterHost);
    return HealthChecks.of(group.facts(network)).findings().stream()
        .filter(finding -> finding.code().equals("replica-unlinked"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aReplicaCannotResolveItsMaster() {
    Finding finding = unlinked("db-0", DNS_DOWN);

    assertThat(finding.text()).contains("the name db-0 does not resolve (timed out)");
    assertThat(finding.remedy()).startsWith("if db-0 is running, repair DNS");
  }

  @Test
  void aReplicaMayHaveTheOldAddressOfItsMaster() {
    assertThat(unlinked("db-0", STALE).remedy())
        .startsWith("if db-0 has moved")
        .contains("resolves to 10.0.0.9");
  }

  @Test
  void anAddressNeedsNoDns() {
    assertThat(unlinked("10.0.0.1", DNS_DOWN).remedy()).doesNotContain("DNS");
  }

  @Test
  void aMasterIsDownBecauseItsNameDoesNotResolve() {
    EngineFixture engine =
        new EngineFixture(EngineFixture.state(new Endpoint("db-0", 6379))).alone();
    engine.advance(5_000);
    Observations observed =
        new Observations(
            "",
            false,
            Map.of(),
            Map.of(),
            n -> Optional.empty(),
            List.of(),
            DNS_DOWN,
            Map.of(),
            false);

    Finding cause =
        HealthChecks.of(new MasterFacts(engine.view(), engine.master(), engine.now(), observed))
            .findings()
            .get(0);

    assertThat(cause.text()).contains("is DOWN", "does not resolve", "10.0.0.9");
    assertThat(cause.remedy()).endsWith(cause.command().orElse(""));
  }
}
