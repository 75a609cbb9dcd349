package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that are known by host name while peers and INFO use their address, and the reverse. */
final class HostNamesTest {

  private static final Endpoint MASTER = new Endpoint("redis-1", 6379);
  private static final Endpoint REPLICA = new Endpoint("redis-2", 6379);
  private static final String PEER = "b".repeat(40);

  private static EngineFixture subject(boolean announcesNames, Endpoint... replicas) {
    return new EngineFixture(
        new DurableState(
            EngineFixture.ME,
            Epoch.ZERO,
            new DurableState.Identity("", 0, Credentials.NONE, true, announcesNames),
            List.of(
                new DurableState.Primary(
                    EngineFixture.NAME,
                    MASTER,
                    Epoch.ZERO,
                    Epoch.ZERO,
                    PrimarySettings.defaults(2).withDownAfterMillis(1_000),
                    List.of(replicas),
                    List.of()))));
  }

  private static void leads(EngineFixture subject, Endpoint name, String address) {
    subject.feed(new Event.LookedUp(name.host(), Optional.of(address)));
  }

  private static String hello(String master, int epoch) {
    return "10.0.0.9,26379," + PEER + ",1,p," + master + ",6379," + epoch;
  }

  @Test
  void aReplicaOfTheAddressIsAReplicaOfTheName() {
    EngineFixture subject = subject(false);
    leads(subject, MASTER, "10.0.0.1");
    subject.connect(MASTER);
    subject.answerInfo(MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    Endpoint replica = new Endpoint("10.0.0.2", 6379);
    subject.connect(replica);
    subject.answerInfo(replica, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379");

    assertThat(subject.master().replicas())
        .singleElement()
        .satisfies(r -> {
          assertThat(r.address()).isEqualTo(replica);
          assertThat(r.follows()).contains(subject.master().address());
        });
  }

  @Test
  void peersGetAddressesUnlessNamesAreAnnounced() {
    EngineFixture addresses = subject(false);
    leads(addresses, MASTER, "10.0.0.1");
    assertThat(addresses.master().address().host()).isEqualTo("10.0.0.1");

    EngineFixture names = subject(true);
    leads(names, MASTER, "10.0.0.1");
    assertThat(names.master().address()).isEqualTo(MASTER);
  }

  @Test
  void aMasterThatReturnsWithAnotherAddressIsTheSameAndClientsAreTold() {
    EngineFixture subject = subject(false);
    leads(subject, MASTER, "10.0.0.1");
    subject.connect(MASTER);
    leads(subject, MASTER, "10.0.0.5");

    assertThat(subject.master().node().link().connected()).isTrue();
    assertThat(subject.announced())
        .last()
        .isEqualTo("+switch-master p 10.0.0.1 6379 10.0.0.5 6379");
  }

  @Test
  void aQuestionAboutTheAddressIsAboutTheNamedMaster() {
    EngineFixture subject = subject(false).alone();
    leads(subject, MASTER, "10.0.0.1");
    subject.advance(2_000);

    for (String host : List.of("10.0.0.1", "redis-1")) {
      assertThat(subject.ask(id -> new Event.IsDownAsked(id, host, 6379, 0, "*", 0, false)))
          .contains(new EngineReply.DownState(true, "*", 0));
    }
  }

  @Test
  void aNewerConfigurationForTheSameMachineIsNoSwitch() {
    EngineFixture subject = subject(false);
    leads(subject, MASTER, "10.0.0.1");
    subject.feed(new Event.HelloTold(hello("10.0.0.1", 1)));

    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+switch-master"));
    assertThat(subject.master().configEpoch()).isEqualTo(new Epoch(1));
  }

  @Test
  void aNameInAnotherSpellingIsTheSameNodeEvenIfDnsDoesNotAnswer() {
    EngineFixture subject = subject(true).alone();
    leads(subject, MASTER, "10.0.0.1");
    subject.advance(2_000);

    subject.feed(new Event.HelloTold(hello("Redis-1.", 1)));

    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+switch-master"));
    assertThat(subject.master().configEpoch()).isEqualTo(new Epoch(1));
    assertThat(subject.master().address().host()).isEqualTo("redis-1");
    assertThat(subject.ask(id -> new Event.IsDownAsked(id, "REDIS-1", 6379, 0, "*", 0, false)))
        .contains(new EngineReply.DownState(true, "*", 0));
    assertThat(Set.of(MASTER)).contains(new Endpoint("REDIS-1.", 6379));
  }

  @Test
  void aSwitchToAnUnknownNameWaitsForTheLookup() {
    EngineFixture subject = subject(false, new Endpoint("10.0.0.2", 6379));
    leads(subject, MASTER, "10.0.0.1");
    subject.feed(new Event.HelloTold(hello("redis-2", 1)));
    assertThat(subject.effects).contains(new Effect.LookUp("redis-2"));
    assertThat(subject.master().configEpoch()).isEqualTo(Epoch.ZERO);

    leads(subject, REPLICA, "10.0.0.2");
    subject.feed(new Event.HelloTold(hello("redis-2", 1)));

    assertThat(subject.announced()).contains("+switch-master p 10.0.0.1 6379 10.0.0.2 6379");
    assertThat(subject.master().replicas())
        .singleElement()
        .satisfies(former -> assertThat(former.address().host()).isEqualTo("10.0.0.1"));
  }

  @Test
  void replicasThatGiveANameAreAddedWhenItIsFound() {
    EngineFixture subject = subject(true);
    leads(subject, MASTER, "10.0.0.1");
    subject.connect(MASTER);
    String report = "role:master\r\nslave0:ip=redis-2,port=6379,state=online";
    subject.answerInfo(MASTER, report);
    assertThat(subject.master().replicas()).isEmpty();
    int before = subject.effects.size();

    leads(subject, REPLICA, "10.0.0.2");
    assertThat(subject.effects.subList(before, subject.effects.size()))
        .anyMatch(e -> e instanceof Effect.Send s && s.request() instanceof LinkRequest.Info);
    subject.answerInfo(MASTER, report);
    assertThat(subject.master().replicas())
        .singleElement()
        .satisfies(r -> assertThat(r.address()).isEqualTo(REPLICA));
  }

  @Test
  void twoNamesOfOneNodeAreOneReplica() {
    Endpoint alias = new Endpoint("redis-2.example", 6379);
    EngineFixture subject = subject(true, REPLICA, alias);
    leads(subject, MASTER, "10.0.0.1");
    leads(subject, REPLICA, "10.0.0.2");
    leads(subject, alias, "10.0.0.2");
    subject.connect(MASTER);
    subject.answerInfo(MASTER, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");

    assertThat(subject.master().replicas())
        .singleElement()
        .satisfies(r -> assertThat(r.address()).isEqualTo(REPLICA));
    assertThat(subject.announced())
        .contains(
            "-duplicate-slave slave redis-2.example:6379 redis-2.example 6379 @ p redis-1 6379");
  }

  @Test
  void aNodeWhoseNameNeverResolvedIsNotMarkedDown() {
    EngineFixture subject = subject(false);
    Effect.Open open = subject.channel(MASTER);
    subject.feed(
        new Event.ChannelClosed(open.link(), open.kind(), open.attempt(), Event.Cause.UNRESOLVED));
    subject.advance(5_000);

    assertThat(subject.master().status()).isEqualTo("ok");
  }

  @Test
  void resolvedAddressesAreSaved() {
    EngineFixture subject = subject(false);
    leads(subject, MASTER, "10.0.0.1");
    subject.feed(new Event.LookedUp("somebody-else", Optional.of("10.0.0.7")));
    subject.advance(5_000);

    assertThat(subject.lastSave().state().addresses()).isEqualTo(Map.of("redis-1", "10.0.0.1"));
  }

  @Test
  void namesAreIgnoredWithoutResolveHostnames() {
    EngineFixture subject = EngineFixture.fresh();
    subject.feed(new Event.HelloTold(hello("redis-2", 1)));
    subject.connect(EngineFixture.MASTER);
    subject.answerInfo(
        EngineFixture.MASTER, "role:master\r\nslave0:ip=redis-2,port=6379,state=online");

    assertThat(subject.effects).noneMatch(Effect.LookUp.class::isInstance);
    assertThat(subject.master().peers()).isEmpty();
    assertThat(subject.master().replicas()).isEmpty();
  }

  private static void isGone(EngineFixture subject, Endpoint name) {
    subject.feed(new Event.LookedUp(name.host(), Optional.empty()));
  }

  @Test
  void aReplicaThatGetsTheAddressOfOneWhoseNameIsGoneKeepsItsOwnName() {
    Endpoint heir = new Endpoint("redis-3", 6379);
    EngineFixture subject = subject(true, REPLICA);
    leads(subject, MASTER, "10.0.0.1");
    leads(subject, REPLICA, "10.0.0.2");
    isGone(subject, REPLICA);
    leads(subject, heir, "10.0.0.2");
    subject.connect(MASTER);

    for (int report = 0; report < 2; report++) {
      subject.answerInfo(MASTER, "role:master\r\nslave0:ip=redis-3,port=6379,state=online");
    }

    assertThat(subject.master().replicas()).extracting(r -> r.address()).containsExactly(heir);
  }

  @Test
  void bothAddressesOfADualStackNameAreOneServer() {
    EngineFixture subject = subject(false, REPLICA).alone();
    subject.feed(
        new Event.LookedUp("redis-1", Optional.of("10.0.0.1"), List.of("fd00::1", "10.0.0.1")));
    subject.advance(2_000);

    subject.feed(new Event.HelloTold(hello("fd00::1", 1)));

    assertThat(subject.master().configEpoch()).isEqualTo(new Epoch(1));
    assertThat(subject.master().address().host()).isEqualTo("10.0.0.1");
    assertThat(subject.ask(id -> new Event.IsDownAsked(id, "fd00::1", 6379, 0, "*", 0, false)))
        .contains(new EngineReply.DownState(true, "*", 0));
  }

  @ParameterizedTest
  @CsvSource({"fd00::2 10.0.0.2, 1", "fd00::2 fd00::3 10.0.0.2 10.0.0.3, 2"})
  void aListedAddressIsAKnownReplicaOnlyIfItsNameIsOfOneMachine(String addresses, int replicas) {
    EngineFixture subject = subject(false, REPLICA);
    leads(subject, MASTER, "10.0.0.1");
    subject.feed(
        new Event.LookedUp("redis-2", Optional.of("10.0.0.2"), List.of(addresses.split(" "))));
    subject.connect(MASTER);

    subject.answerInfo(MASTER, "role:master\r\nslave0:ip=fd00::2,port=6379,state=online");

    assertThat(subject.master().replicas()).hasSize(replicas);
  }

  private static void announces(EngineFixture subject, String host) {
    subject.feed(new Event.HelloTold(host + ",26379," + PEER + ",0,p,10.0.0.1,6379,0"));
  }

  @Test
  void aPeerThatAnnouncesBothFamiliesMovesOnlyWhenItStopsAnnouncingOne() {
    EngineFixture subject = new EngineFixture(EngineFixture.state(60_000));
    for (int round = 0; round < 10; round++) {
      announces(subject, "10.0.0.9");
      announces(subject, "fd00::9");
      subject.advance(2_000);
    }
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+sentinel-address-switch"));

    subject.advance(5_000);
    announces(subject, "fd00::9");
    assertThat(subject.master().peers())
        .extracting(p -> p.address().host())
        .containsExactly("fd00::9");
  }

  @Test
  void aPeerMovesAtOnceWithinAFamilyOrFromAnAddressThatRefuses() {
    EngineFixture subject = new EngineFixture(EngineFixture.state(60_000));
    announces(subject, "10.0.0.9");
    announces(subject, "10.0.0.8");
    subject.closed(subject.channel(new Endpoint("10.0.0.8", 26379)), Event.Cause.REFUSED);
    announces(subject, "fd00::9");

    assertThat(subject.announced())
        .filteredOn(line -> line.startsWith("+sentinel-address-switch"))
        .hasSize(2);
  }
}
