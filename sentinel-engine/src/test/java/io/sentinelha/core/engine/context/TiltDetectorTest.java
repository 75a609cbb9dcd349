package io.sentinelha.core.engine.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.Test;

final class TiltDetectorTest {

  @Test
  void aStallTriggersTiltModeForAPeriod() {
    EngineFixture subject = EngineFixture.fresh();
    subject.advance(10_500);

    subject.stall(2_001);

    assertThat(subject.announced()).contains("+tilt #tilt mode entered");
    assertThat(subject.view().tiltSince()).isEqualTo(12_501);
    subject.advance(30_000);
    assertThat(subject.announced()).doesNotContain("-tilt #tilt mode exited");
    subject.advance(200);
    assertThat(subject.announced()).contains("-tilt #tilt mode exited");
    assertThat(subject.view().tiltSince()).isEqualTo(-1);
  }

  @Test
  void aDelayBelowTheTriggerIsIgnored() {
    EngineFixture subject = EngineFixture.fresh();
    subject.advance(10_500);

    subject.stall(1_990);

    assertThat(subject.view().tiltSince()).isEqualTo(-1);
  }

  @Test
  void noNodeIsMarkedDownInTiltMode() {
    EngineFixture subject = new EngineFixture(EngineFixture.state(20_000)).alone();
    subject.advance(10_500);

    subject.stall(5_000);
    subject.advance(10_000);

    assertThat(subject.master().status()).isEqualTo("ok");
    subject.advance(26_000);
    assertThat(subject.master().status()).isEqualTo("sdown");
  }

  @Test
  void aSlowStartCausesNeitherTiltNorTimeouts() {
    EngineFixture subject = EngineFixture.fresh().alone();

    subject.stall(6_000);
    assertThat(subject.view().tiltSince()).isEqualTo(-1);
    assertThat(subject.master().status()).isEqualTo("ok");

    subject.advance(1_100);
    assertThat(subject.master().status()).isEqualTo("sdown");
  }
}
