package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A master that restarted empty is down as long as all reachable replicas refuse to sync. */
final class EmptyMasterTest {

  private static final Endpoint ONE = new Endpoint("10.0.0.2", 6379);
  private static final Endpoint TWO = new Endpoint("10.0.0.3", 6379);
  private static final Endpoint OTHER = new Endpoint("10.0.0.9", 6379);
  private static final String REFUSED = "\r\nmaster_link_status:down\r\nmaster_refused_empty:1";
  private static final String LINKED = "\r\nmaster_link_status:up";

  private final EngineFixture subject = EngineFixture.fresh();

  @BeforeEach
  void everybodyIsConnected() {
    subject.connect(EngineFixture.MASTER);
    reportMaster();
    subject.connect(ONE);
    subject.connect(TWO);
    report(ONE, LINKED);
    report(TWO, LINKED);
  }

  @Test
  void itIsDownWhenAllReplicasRefuseIt() {
    report(ONE, REFUSED);
    report(TWO, REFUSED);

    assertThat(subject.master().node().isDown()).isTrue();
    assertThat(count("+sdown")).isEqualTo(1);
  }

  @Test
  void itIsUpOnceAReplicaSyncsFromIt() {
    report(ONE, REFUSED);
    report(TWO, REFUSED);
    report(ONE, LINKED);

    assertThat(subject.master().node().isDown()).isFalse();
    assertThat(count("-sdown")).isEqualTo(1);
  }

  @Test
  void oneReplicaThatAcceptsItKeepsItUp() {
    report(ONE, REFUSED);

    assertThat(subject.master().node().isDown()).isFalse();
  }

  @Test
  void oneReplicaThatReportsLostWritesMarksItDown() {
    report(ONE, "\r\nmaster_link_status:down\r\nmaster_lost_writes:1");

    assertThat(subject.master().node().isDown()).isTrue();
  }

  @Test
  void aLostLinkIsNotARefusal() {
    report(ONE, "\r\nmaster_link_status:down");
    report(TWO, "\r\nmaster_link_status:down");

    assertThat(subject.master().node().isDown()).isFalse();
  }

  @Test
  void anUnreachableReplicaIsNotCounted() {
    Effect.Open lost = subject.channel(TWO);
    subject.feed(
        new Event.ChannelClosed(lost.link(), lost.kind(), lost.attempt(), Event.Cause.RESET));
    report(ONE, REFUSED);

    assertThat(subject.master().node().isDown()).isTrue();
  }

  @Test
  void aReplicaOfAnotherMasterIsNotCounted() {
    report(ONE, OTHER, REFUSED);
    report(TWO, OTHER, REFUSED);

    assertThat(subject.master().node().isDown()).isFalse();
  }

  private void reportMaster() {
    subject.answerInfo(
        EngineFixture.MASTER,
        "run_id:"
            + "a".repeat(40)
            + "\r\nrole:master"
            + "\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0"
            + "\r\nslave1:ip=10.0.0.3,port=6379,state=online,offset=1,lag=0");
  }

  private void report(Endpoint replica, String link) {
    report(replica, EngineFixture.MASTER, link);
  }

  private void report(Endpoint replica, Endpoint follows, String link) {
    subject.answerInfo(
        replica,
        "role:slave\r\nmaster_host:" + follows.host() + "\r\nmaster_port:" + follows.port() + link);
  }

  private long count(String event) {
    return subject.announced().stream().filter(line -> line.startsWith(event + " ")).count();
  }
}
