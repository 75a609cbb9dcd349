package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.SupervisorView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HelloHandlerTest {

  private static final String PEER = "a".repeat(40);
  private static final String OTHER = "b".repeat(40);

  private static String hello(String runId, int host, long epoch, int master, long config) {
    return "10.0.1."
        + host
        + ",26379,"
        + runId
        + ","
        + epoch
        + ",p,10.0.0."
        + master
        + ",6379,"
        + config;
  }

  private static void tell(EngineFixture subject, String payload) {
    subject.feed(new Event.HelloTold(payload));
  }

  /** The master has the replicas 10.0.0.2 and 10.0.0.3. */
  private static EngineFixture withReplicas() {
    EngineFixture subject = EngineFixture.fresh();
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER,
        "role:master\r\nslave0:ip=10.0.0.2,port=6379\r\nslave1:ip=10.0.0.3,port=6379");
    return subject;
  }

  private static List<String> peers(EngineFixture subject) {
    return subject.master().peers().stream().map(p -> p.runId() + "@" + p.address()).toList();
  }

  @Test
  void aFirstHelloMakesAPeer() {
    EngineFixture subject = EngineFixture.fresh();

    tell(subject, hello(PEER, 2, 0, 1, 0));

    assertThat(peers(subject)).containsExactly(PEER + "@10.0.1.2:26379");
    assertThat(subject.announced())
        .contains("+sentinel sentinel " + PEER + " 10.0.1.2 26379 @ p 10.0.0.1 6379");
    assertThat(subject.lastSave().state().primaries().get(0).peers()).hasSize(1);
  }

  /**
   * With the host 1, both names are for one server, which delivers a hello to each subscription.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 9})
  void aHelloThroughANodeCountsOnlyForThatNodesMaster(int otherHost) {
    EngineFixture subject = EngineFixture.fresh();
    subject.connect(EngineFixture.MASTER);
    subject.advance(100);
    List<Effect.Open> own = subscriptions(subject);
    Endpoint other = new Endpoint("10.0.0." + otherHost, 6379);
    subject.ask(id -> new Event.Monitor(id, "other", other, 2));
    subject.advance(100);
    subject.connect(other);
    subject.advance(100);
    List<Effect.Open> others =
        subscriptions(subject).stream().filter(o -> !own.get(0).link().equals(o.link())).toList();

    publish(subject, others.get(0), hello(PEER, 2, 7, 1, 0));
    assertThat(peers(subject)).isEmpty();
    assertThat(subject.view().currentEpoch()).isEqualTo(Epoch.ZERO);

    publish(subject, own.get(0), hello(PEER, 2, 7, 1, 0));
    assertThat(peers(subject)).hasSize(1);
  }

  private static List<Effect.Open> subscriptions(EngineFixture subject) {
    return subject.effects.stream()
        .filter(Effect.Open.class::isInstance)
        .map(Effect.Open.class::cast)
        .filter(open -> open.kind() != ChannelKind.COMMAND)
        .toList();
  }

  private static void publish(EngineFixture subject, Effect.Open subscription, String payload) {
    subject.opened(subscription);
    subject.feed(new Event.HelloHeard(subscription.link(), subscription.attempt(), payload));
  }

  /**
   * Publishes a hello on a node, after this supervisor has sent its own, and returns the events.
   */
  private static List<String> hearOwnIdFromAnotherAddress(Endpoint node) {
    EngineFixture subject = withReplicas();
    subject.advance(100);
    subject.connect(new Endpoint("10.0.0.2", 6379));
    subject.advance(100);
    Effect.Open commands = subject.channel(node);
    Effect.Open subscription =
        subscriptions(subject).stream()
            .filter(open -> open.link().equals(commands.link()))
            .toList()
            .getLast();
    subject.opened(subscription);
    subject.advance(900);

    subject.feed(
        new Event.HelloHeard(
            subscription.link(), subscription.attempt(), hello(EngineFixture.ME, 9, 0, 1, 0)));
    return subject.announced();
  }

  @Test
  void theOwnIdFromAnotherAddressOnTheMasterIsADuplicate() {
    assertThat(hearOwnIdFromAnotherAddress(EngineFixture.MASTER))
        .anyMatch(line -> line.startsWith("+sentinel-same-id 10.0.1.9 26379"));
  }

  /** The supervisor has restarted with a new address, and the replica lags. */
  @Test
  void aFormerOwnHelloOnAReplicaIsNoDuplicate() {
    assertThat(hearOwnIdFromAnotherAddress(new Endpoint("10.0.0.2", 6379)))
        .noneMatch(line -> line.startsWith("+sentinel-same-id"));
  }

  @Test
  void theOwnHelloIsIgnored() {
    EngineFixture subject = EngineFixture.fresh();

    tell(subject, hello(EngineFixture.ME, 2, 7, 3, 7));

    assertThat(peers(subject)).isEmpty();
    assertThat(subject.view().currentEpoch()).isEqualTo(Epoch.ZERO);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hello",
        "10.0.1.2,26379,x,0,p,10.0.0.1,6379",
        "10.0.1.2,26379,x,0,p,10.0.0.1,6379,0,more",
        "10.0.1.2,26379,x,0,unknown,10.0.0.1,6379,0",
        "10.0.1.2,99999,x,0,p,10.0.0.1,6379,0",
        "10.0.1.2,zero,x,0,p,10.0.0.1,6379,0",
        "not-an-address,26379,x,0,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,x,-1,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,x,0,p,10.0.0.1,6379,-1",
        "10.0.1.2,26379,,0,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,  ,0,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,a b,0,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,a\nsentinel,0,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,\u001b[31m,0,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,x,18446744073709551615,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,x,9223372036854775807,p,10.0.0.1,6379,0",
        "10.0.1.2,26379,x,0,p,10.0.0.2,6379,9223372036854775807"
      })
  void malformedHellosAndUnknownMastersAreIgnored(String payload) {
    EngineFixture subject = EngineFixture.fresh();
    SupervisorView before = subject.view();

    tell(subject, payload);

    assertThat(peers(subject)).isEmpty();
    assertThat(subject.view().currentEpoch()).isEqualTo(before.currentEpoch());
    assertThat(subject.master().address()).isEqualTo(EngineFixture.MASTER);
  }

  @Test
  void aHigherEpochIsAdoptedAndALowerOneIsNot() {
    EngineFixture subject = EngineFixture.fresh();

    tell(subject, hello(PEER, 2, 7, 1, 0));
    tell(subject, hello(PEER, 2, 3, 1, 0));

    assertThat(subject.view().currentEpoch()).isEqualTo(new Epoch(7));
    assertThat(subject.lastSave().state().currentEpoch()).isEqualTo(new Epoch(7));
    assertThat(subject.announced()).contains("+new-epoch 7").doesNotContain("+new-epoch 3");
  }

  @Test
  void onlyAStrictlyHigherConfigurationMovesTheMaster() {
    EngineFixture subject = withReplicas();

    tell(subject, hello(PEER, 2, 0, 2, 0));
    assertThat(subject.master().address()).isEqualTo(EngineFixture.MASTER);

    tell(subject, hello(PEER, 2, 1, 2, 1));
    assertThat(subject.master().address()).isEqualTo(new Endpoint("10.0.0.2", 6379));
    assertThat(subject.announced())
        .containsSubsequence(
            "+config-update-from sentinel " + PEER + " 10.0.1.2 26379 @ p 10.0.0.1 6379",
            "+switch-master p 10.0.0.1 6379 10.0.0.2 6379");

    tell(subject, hello(OTHER, 3, 1, 3, 1));
    assertThat(subject.master().address()).isEqualTo(new Endpoint("10.0.0.2", 6379));
  }

  @Test
  void theFormerMasterIsKeptAsAReplica() {
    EngineFixture subject = withReplicas();

    tell(subject, hello(PEER, 2, 1, 2, 1));

    assertThat(subject.master().replicas())
        .extracting(SupervisorView.NodeView::address)
        .containsExactly(new Endpoint("10.0.0.3", 6379), EngineFixture.MASTER);
    assertThat(peers(subject)).containsExactly(PEER + "@10.0.1.2:26379");
  }

  @Test
  void aHigherConfigurationWithTheSameAddressRaisesTheVersionOnly() {
    EngineFixture subject = EngineFixture.fresh();

    tell(subject, hello(PEER, 2, 4, 1, 4));

    assertThat(subject.master().configEpoch()).isEqualTo(new Epoch(4));
    assertThat(subject.announced()).noneMatch(w -> w.startsWith("+switch-master"));
  }

  @Test
  void aPeerThatMovedIsFollowedToItsNewAddress() {
    EngineFixture subject = EngineFixture.fresh();
    tell(subject, hello(PEER, 2, 0, 1, 0));

    tell(subject, hello(PEER, 9, 0, 1, 0));

    assertThat(peers(subject)).containsExactly(PEER + "@10.0.1.9:26379");
    assertThat(subject.announced())
        .contains(
            "+sentinel-address-switch master p 10.0.0.1 6379 ip 10.0.1.9 port 26379 for " + PEER);
  }

  @Test
  void aNewPeerAtAKnownAddressReplacesTheOneThatWasThere() {
    EngineFixture subject = EngineFixture.fresh();
    tell(subject, hello(PEER, 2, 0, 1, 0));

    tell(subject, hello(OTHER, 2, 0, 1, 0));

    assertThat(peers(subject)).containsExactly(OTHER + "@10.0.1.2:26379");
    assertThat(subject.announced())
        .anyMatch(w -> w.startsWith("+sentinel-invalid-addr sentinel " + PEER));
  }

  @Test
  void aNewEpochIsAnnouncedOnlyAfterItIsSaved() {
    EngineFixture subject = EngineFixture.fresh().withSlowDisk();

    tell(subject, hello(PEER, 2, 7, 1, 0));
    assertThat(subject.announced()).doesNotContain("+new-epoch 7");

    subject.saved();
    assertThat(subject.announced()).contains("+new-epoch 7");
  }
}
