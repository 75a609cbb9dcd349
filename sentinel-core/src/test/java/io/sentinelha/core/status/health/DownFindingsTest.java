package io.sentinelha.core.status.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.status.Finding;
import org.junit.jupiter.api.Test;

/** What the findings say about a replica or a peer that is marked as down. */
final class DownFindingsTest {

  private final GroupOfThree group = new GroupOfThree("none");
  private final EngineFixture engine = group.engine;

  private void hello(String master, long epoch) {
    engine.feed(
        new Event.HelloTold(
            "10.0.1.1,26379,%s,%s,%s,%s,6379,%s"
                .formatted("1".repeat(40), epoch, EngineFixture.NAME, master, epoch)));
  }

  private Finding finding(String code, String subject) {
    return HealthChecks.report(engine.view(), engine.now()).masters().get(0).findings().stream()
        .filter(finding -> finding.code().equals(code) && finding.subject().equals(subject))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void damagedFilesAreKeptWhileNoMasterWorks() {
    engine.advance(20_000);

    assertThat(finding("replica-down", "10.0.0.3:6379").remedy())
        .contains("damaged data file, keep its files")
        .doesNotContain("aside");
    assertThat(finding("outage", "").remedy()).contains("damaged data file, keep its files");
  }

  @Test
  void aReplicasAgeGoesOnWhenTheMasterChanges() {
    engine.advance(20_000);
    long since = finding("replica-down", "10.0.0.3:6379").since();

    hello("10.0.0.2", 1);
    engine.advance(2_000);

    assertThat(engine.master().address()).isEqualTo(GroupOfThree.FIRST);
    assertThat(finding("replica-down", "10.0.0.3:6379").since()).isEqualTo(since).isNotNegative();
  }

  @Test
  void aPeerIsRunningForAsLongAsItsHellosArrive() {
    hello("10.0.0.1", 0);
    engine.alone().advance(3_000);
    assertThat(finding("supervisor-down", "10.0.1.1:26379").remedy()).startsWith("start it");

    hello("10.0.0.1", 0);

    Finding blocked = finding("supervisor-down", "10.0.1.1:26379");
    assertThat(blocked.text()).contains("is running");
    assertThat(blocked.remedy()).contains("port 26379", "firewall");
    assertThat(blocked.command()).isEmpty();
    Finding outage = finding("outage", "");
    assertThat(outage.text()).contains("10.0.1.1:26379 is running but unreachable");
    assertThat(outage.remedy()).contains("repair the network").doesNotContain("start");

    engine.advance(10_000);

    assertThat(finding("supervisor-down", "10.0.1.1:26379").remedy()).startsWith("start it");
  }
}
