package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.machine.Subject;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes that are known by host name while peers and INFO use their address, and the reverse. */
final class HostNamesTest {

  private static final Endpoint PRIMARY = new Endpoint("redis-1", 6379);
  private static final Endpoint REPLICA = new Endpoint("redis-2", 6379);
  private static final String PEER = "b".repeat(40);

  private static Subject subject(boolean announcesNames, Endpoint... replicas) {
    return new Subject(
        new DurableState(
            Subject.ME,
            Epoch.ZERO,
            new DurableState.Identity("", 0, Credentials.NONE, true, announcesNames),
            List.of(
                new DurableState.Primary(
                    Subject.NAME,
                    PRIMARY,
                    Epoch.ZERO,
                    Epoch.ZERO,
                    PrimarySettings.defaults(2).withDownAfterMillis(1_000),
                    List.of(replicas),
                    List.of()))));
  }

  private static void leads(Subject subject, Endpoint name, String address) {
    subject.feed(new Event.LookedUp(name.host(), Optional.of(address)));
  }

  private static String hello(String primary, int epoch) {
    return "10.0.0.9,26379," + PEER + ",1,p," + primary + ",6379," + epoch;
  }

  @Test
  void aReplicaOfTheAddressIsAReplicaOfTheName() {
    Subject subject = subject(false);
    leads(subject, PRIMARY, "10.0.0.1");
    subject.connect(PRIMARY);
    subject.tell(PRIMARY, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");
    Endpoint replica = new Endpoint("10.0.0.2", 6379);
    subject.connect(replica);
    subject.tell(replica, "role:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379");

    assertThat(subject.primary().replicas())
        .singleElement()
        .satisfies(
            r -> {
              assertThat(r.address()).isEqualTo(replica);
              assertThat(r.follows()).contains(subject.primary().address());
            });
  }

  @Test
  void peersGetAddressesUnlessNamesAreAnnounced() {
    Subject addresses = subject(false);
    leads(addresses, PRIMARY, "10.0.0.1");
    assertThat(addresses.primary().address().host()).isEqualTo("10.0.0.1");

    Subject names = subject(true);
    leads(names, PRIMARY, "10.0.0.1");
    assertThat(names.primary().address()).isEqualTo(PRIMARY);
  }

  @Test
  void aMasterThatReturnsWithAnotherAddressIsTheSameAndClientsAreTold() {
    Subject subject = subject(false);
    leads(subject, PRIMARY, "10.0.0.1");
    subject.connect(PRIMARY);
    leads(subject, PRIMARY, "10.0.0.5");

    assertThat(subject.primary().node().link().connected()).isTrue();
    assertThat(subject.announced())
        .last()
        .isEqualTo("+switch-master p 10.0.0.1 6379 10.0.0.5 6379");
  }

  @Test
  void aQuestionAboutTheAddressIsAboutTheNamedMaster() {
    Subject subject = subject(false).alone();
    leads(subject, PRIMARY, "10.0.0.1");
    subject.pass(2_000);

    for (String host : List.of("10.0.0.1", "redis-1")) {
      assertThat(subject.ask(id -> new Event.IsDownAsked(id, host, 6379, 0, "*")))
          .contains(new Reply.DownState(true, "*", 0));
    }
  }

  @Test
  void aNewerConfigurationForTheSameMachineIsNoSwitch() {
    Subject subject = subject(false);
    leads(subject, PRIMARY, "10.0.0.1");
    subject.feed(new Event.HelloTold(hello("10.0.0.1", 1)));

    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+switch-master"));
    assertThat(subject.primary().configEpoch()).isEqualTo(new Epoch(1));
  }

  @Test
  void aNameInAnotherSpellingIsTheSameNodeEvenIfDnsDoesNotAnswer() {
    Subject subject = subject(true).alone();
    leads(subject, PRIMARY, "10.0.0.1");
    subject.pass(2_000);

    subject.feed(new Event.HelloTold(hello("Redis-1.", 1)));

    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+switch-master"));
    assertThat(subject.primary().configEpoch()).isEqualTo(new Epoch(1));
    assertThat(subject.primary().address().host()).isEqualTo("redis-1");
    assertThat(subject.ask(id -> new Event.IsDownAsked(id, "REDIS-1", 6379, 0, "*")))
        .contains(new Reply.DownState(true, "*", 0));
    assertThat(Set.of(PRIMARY)).contains(new Endpoint("REDIS-1.", 6379));
  }

  @Test
  void aSwitchToAnUnknownNameWaitsForTheLookup() {
    Subject subject = subject(false, new Endpoint("10.0.0.2", 6379));
    leads(subject, PRIMARY, "10.0.0.1");
    subject.feed(new Event.HelloTold(hello("redis-2", 1)));
    assertThat(subject.effects).contains(new Effect.LookUp("redis-2"));
    assertThat(subject.primary().configEpoch()).isEqualTo(Epoch.ZERO);

    leads(subject, REPLICA, "10.0.0.2");
    subject.feed(new Event.HelloTold(hello("redis-2", 1)));

    assertThat(subject.announced()).contains("+switch-master p 10.0.0.1 6379 10.0.0.2 6379");
    assertThat(subject.primary().replicas())
        .singleElement()
        .satisfies(former -> assertThat(former.address().host()).isEqualTo("10.0.0.1"));
  }

  @Test
  void replicasThatGiveANameAreAddedWhenItIsFound() {
    Subject subject = subject(true);
    leads(subject, PRIMARY, "10.0.0.1");
    subject.connect(PRIMARY);
    String report = "role:master\r\nslave0:ip=redis-2,port=6379,state=online";
    subject.tell(PRIMARY, report);
    assertThat(subject.primary().replicas()).isEmpty();
    int before = subject.effects.size();

    leads(subject, REPLICA, "10.0.0.2");
    assertThat(subject.effects.subList(before, subject.effects.size()))
        .anyMatch(e -> e instanceof Effect.Send s && s.request() instanceof Request.Info);
    subject.tell(PRIMARY, report);
    assertThat(subject.primary().replicas())
        .singleElement()
        .satisfies(r -> assertThat(r.address()).isEqualTo(REPLICA));
  }

  @Test
  void twoNamesOfOneNodeAreOneReplica() {
    Endpoint alias = new Endpoint("redis-2.example", 6379);
    Subject subject = subject(true, REPLICA, alias);
    leads(subject, PRIMARY, "10.0.0.1");
    leads(subject, REPLICA, "10.0.0.2");
    leads(subject, alias, "10.0.0.2");
    subject.connect(PRIMARY);
    subject.tell(PRIMARY, "role:master\r\nslave0:ip=10.0.0.2,port=6379,state=online");

    assertThat(subject.primary().replicas())
        .singleElement()
        .satisfies(r -> assertThat(r.address()).isEqualTo(REPLICA));
    assertThat(subject.announced())
        .contains(
            "-duplicate-slave slave redis-2.example:6379 redis-2.example 6379 @ p redis-1 6379");
  }

  @Test
  void aNodeWhoseNameNeverResolvedIsNotMarkedDown() {
    Subject subject = subject(false);
    Effect.Open open = subject.channel(PRIMARY);
    subject.feed(
        new Event.ChannelClosed(open.link(), open.kind(), open.attempt(), Event.Cause.UNRESOLVED));
    subject.pass(5_000);

    assertThat(subject.primary().status()).isEqualTo("ok");
  }

  @Test
  void resolvedAddressesAreSaved() {
    Subject subject = subject(false);
    leads(subject, PRIMARY, "10.0.0.1");
    subject.feed(new Event.LookedUp("somebody-else", Optional.of("10.0.0.7")));
    subject.pass(5_000);

    assertThat(subject.lastSave().state().addresses()).isEqualTo(Map.of("redis-1", "10.0.0.1"));
  }

  @Test
  void namesAreIgnoredWithoutResolveHostnames() {
    Subject subject = Subject.fresh();
    subject.feed(new Event.HelloTold(hello("redis-2", 1)));
    subject.connect(Subject.PRIMARY);
    subject.tell(Subject.PRIMARY, "role:master\r\nslave0:ip=redis-2,port=6379,state=online");

    assertThat(subject.effects).noneMatch(Effect.LookUp.class::isInstance);
    assertThat(subject.primary().peers()).isEmpty();
    assertThat(subject.primary().replicas()).isEmpty();
  }

  private static void isGone(Subject subject, Endpoint name) {
    subject.feed(new Event.LookedUp(name.host(), Optional.empty()));
  }

  @Test
  void aReplicaThatGetsTheAddressOfOneWhoseNameIsGoneKeepsItsOwnName() {
    Endpoint heir = new Endpoint("redis-3", 6379);
    Subject subject = subject(true, REPLICA);
    leads(subject, PRIMARY, "10.0.0.1");
    leads(subject, REPLICA, "10.0.0.2");
    isGone(subject, REPLICA);
    leads(subject, heir, "10.0.0.2");
    subject.connect(PRIMARY);

    for (int report = 0; report < 2; report++) {
      subject.tell(PRIMARY, "role:master\r\nslave0:ip=redis-3,port=6379,state=online");
    }

    assertThat(subject.primary().replicas()).extracting(r -> r.address()).containsExactly(heir);
  }

  @Test
  void aServerAtTheAddressOfAnUnresolvableNameIsNotReconfigured() {
    Subject subject = subject(true, REPLICA);
    leads(subject, PRIMARY, "10.0.0.1");
    leads(subject, REPLICA, "10.0.0.2");
    isGone(subject, REPLICA);
    subject.connect(PRIMARY);
    subject.connect(REPLICA);

    bothReportTheMasterRole(subject);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+convert-to-slave"));
    assertThat(subject.effects).contains(new Effect.LookUp("redis-2"));

    leads(subject, REPLICA, "10.0.0.2");
    bothReportTheMasterRole(subject);
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+convert-to-slave"));
  }

  private static void bothReportTheMasterRole(Subject subject) {
    for (int look = 0; look < 40; look++) {
      for (Endpoint node : List.of(PRIMARY, REPLICA)) {
        Effect.Open channel = subject.channel(node);
        subject.feed(
            new Event.PingAnswered(channel.link(), channel.attempt(), Event.PingReply.PONG));
        subject.tell(node, "role:master");
      }
      subject.pass(300);
    }
  }
}
