package io.sentinelha.core.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.ChannelKind;
import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new process answers at the last address of a name: the group's own, or another group's. */
final class AddressReuseTest {

  private static final Endpoint MASTER = new Endpoint("redis-1", 6379);
  private static final Endpoint REPLICA = new Endpoint("redis-2", 6379);
  private static final Endpoint OTHER = new Endpoint("other-1", 6379);
  private static final String NEW_MASTER = "run_id:new\r\nrole:master";
  private static final String FOLLOWS_BY_ADDRESS =
      "run_id:d\r\nrole:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379";
  private static final String FOLLOWS_BY_NAME =
      "run_id:b\r\nrole:slave\r\nmaster_host:redis-1\r\nmaster_port:6379";
  private static final String REPLICA_WITH_DATA = FOLLOWS_BY_NAME + data("group");
  private static final String WITH_OTHER_REPLICA =
      NEW_MASTER + "\r\nslave0:ip=other-2,port=6379,state=online";

  private final EngineFixture subject =
      new EngineFixture(
          new DurableState(
              EngineFixture.ME,
              Epoch.ZERO,
              new DurableState.Identity("", 0, Credentials.NONE, true, true),
              List.of(
                  new DurableState.Primary(
                      EngineFixture.NAME,
                      MASTER,
                      Epoch.ZERO,
                      Epoch.ZERO,
                      PrimarySettings.defaults(2).withDownAfterMillis(1_000),
                      List.of(REPLICA),
                      List.of()))));

  @BeforeEach
  void monitorHealthyGroup() {
    resolve(MASTER, "10.0.0.1");
    resolve(REPLICA, "10.0.0.2");
    resolve(new Endpoint("other-2", 6379), "10.0.0.7");
    subject.connect(MASTER);
    subject.connect(REPLICA);
    subject.answerInfo(
        MASTER, "run_id:a\r\nrole:master\r\nslave0:ip=redis-2,port=6379,state=online");
    subject.answerInfo(
        REPLICA, "run_id:b\r\nrole:slave\r\nmaster_host:redis-1\r\nmaster_port:6379");
  }

  @Test
  void serversThatRestartWhileDnsIsDownAreStillTheGroups() {
    failLookup(MASTER);
    failLookup(REPLICA);

    keepReporting(NEW_MASTER, "run_id:d\r\nrole:master\r\n# Keyspace");

    assertThat(subject.master().node().isDown()).isFalse();
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+convert-to-slave"));
  }

  @Test
  void aRestartedMasterMayListItsReplicaByAddress() {
    failLookup(MASTER);
    failLookup(REPLICA);

    subject.answerInfo(MASTER, NEW_MASTER + "\r\nslave0:ip=10.0.0.2,port=6379,state=online");

    assertThat(subject.master().node().isDown()).isFalse();
    assertThat(subject.master().replicas()).map(NodeView::address).containsExactly(REPLICA);
  }

  @Test
  void twoNewServersThatNameOnlyEachOthersAddressesWaitForDns() {
    String follower = "run_id:d\r\nrole:slave\r\nmaster_host:10.0.0.2\r\nmaster_port:6379";
    failLookup(MASTER);
    failLookup(REPLICA);
    subject.answerInfo(REPLICA, NEW_MASTER);

    subject.answerInfo(MASTER, follower);
    assertThat(subject.master().node().isDown()).isTrue();
    subject.answerInfo(REPLICA, NEW_MASTER + "\r\nslave0:ip=10.0.0.1,port=6379,state=online");
    assertThat(subject.master().replicas()).singleElement().matches(NodeView::isDown);

    resolve(MASTER, "10.0.0.1");
    subject.advance(1_000);
    subject.connect(MASTER);
    subject.answerInfo(MASTER, follower);
    assertThat(subject.master().node().reportedRole()).isEqualTo(Role.REPLICA);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newServersInTheirKnownRolesAreTheGroupsUnlessOtherHellosArrive(boolean hasOtherHellos) {
    failLookup(MASTER);
    failLookup(REPLICA);

    keepReporting(NEW_MASTER + "\r\nslave0:ip=10.0.0.2,port=6379,state=online", FOLLOWS_BY_ADDRESS);
    assertThat(subject.master().nodes()).noneMatch(NodeView::isDown);
    if (hasOtherHellos) {
      carriesHelloOfOtherGroup(REPLICA);
    }
    // A failover changes the roles before this supervisor learns of it.
    subject.answerInfo(
        REPLICA, "run_id:d\r\nrole:master\r\nslave0:ip=10.0.0.1,port=6379,state=online");

    assertThat(subject.master().replicas())
        .singleElement()
        .matches(n -> n.isDown() == hasOtherHellos);
  }

  @Test
  void aNewServerGetsNoCommandBeforeAnotherGroupsHellosCanHaveArrived() {
    failLookup(REPLICA);

    subject.answerInfo(REPLICA, NEW_MASTER);

    assertThat(subject.announced()).noneMatch(line -> line.matches("\\+(reboot|fence) .*"));
    assertThat(subject.master().replicas()).singleElement().matches(node -> !node.isDown());
  }

  @Test
  void aMasterThatKeepsRunningMayGetANewReplicaWhileDnsIsDown() {
    failLookup(MASTER);

    subject.answerInfo(
        MASTER, "run_id:a\r\nrole:master\r\nslave0:ip=10.0.0.9,port=6379,state=online");

    assertThat(subject.master().node().isDown()).isFalse();
    assertThat(subject.master().replicas()).hasSize(2);
  }

  @Test
  void aLoneServerWithOtherKeysAtTheMastersAddressIsDownUntilTheNameResolves() {
    subject.answerInfo(REPLICA, REPLICA_WITH_DATA);
    failLookup(MASTER);
    reportUntilDown(MASTER, loneServer("other"), REPLICA, REPLICA_WITH_DATA);

    subject.advance(500);
    subject.connect(MASTER);
    subject.answerInfo(MASTER, loneServer("other"));
    assertThat(subject.announced()).noneMatch(line -> line.matches("(\\+reboot|-sdown) .*"));

    resolve(MASTER, "10.0.0.1");
    subject.advance(500);
    subject.connect(MASTER);
    subject.answerInfo(MASTER, loneServer("other"));
    assertThat(subject.announced()).anyMatch(line -> line.startsWith("+reboot"));
  }

  @Test
  void aLoneServerWithOtherKeysAtAReplicasAddressGetsNoCommand() {
    failLookup(REPLICA);
    String master = "run_id:a\r\nrole:master" + data("group");
    reportUntilDown(REPLICA, loneServer("other"), MASTER, master);

    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+convert-to-slave"));
  }

  /** Clients write to it while its INFO is set aside, so only the first reply shows its start. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoneServerIsDemotedOnceItsNameResolvesIfItWasSeenToStartEmpty(boolean wasSeenEmpty) {
    String master = "run_id:a\r\nrole:master" + data("group");
    String started = NEW_MASTER + "\r\nrdb_last_load_keys_loaded:0\r\n# Keyspace";
    String written = started + "\r\ndb0:keys=5,expires=0";
    failLookup(REPLICA);
    subject.answerInfo(REPLICA, wasSeenEmpty ? started : written);
    reportUntilDown(REPLICA, written, MASTER, master);

    resolve(REPLICA, "10.0.0.2");
    subject.advance(500);
    subject.connect(REPLICA);
    keepReporting(master, written);

    assertThat(subject.announced().stream().anyMatch(line -> line.startsWith("+slave-left-alone")))
        .isNotEqualTo(wasSeenEmpty);
    assertThat(subject.announced().stream().anyMatch(line -> line.startsWith("+convert-to-slave")))
        .isEqualTo(wasSeenEmpty);
  }

  /** It has loaded a snapshot, or no replica has data that could replace its own. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoneMasterWithKeysIsTheGroupsUnlessAMemberKnowsBetter(boolean sharesHistory) {
    failLookup(MASTER);
    String replica = sharesHistory ? REPLICA_WITH_DATA : FOLLOWS_BY_NAME;
    keepReporting(loneServer("group"), replica);

    assertThat(subject.master().node().isDown()).isFalse();
  }

  @Test
  void aServerWithUnknownReplicasOnlyIsDownAndAdoptsNothing() {
    failLookup(MASTER);

    subject.answerInfo(MASTER, WITH_OTHER_REPLICA);

    assertThat(subject.master().node().isDown()).isTrue();
    assertThat(subject.master().replicas()).map(NodeView::address).containsExactly(REPLICA);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServerWithTheHellosOfAnotherGroupIsLeftAlone(boolean isCached) {
    if (!isCached) {
      failLookup(REPLICA);
    }
    subject.answerInfo(REPLICA, NEW_MASTER);
    carriesHelloOfOtherGroup(REPLICA);
    subject.answerInfo(REPLICA, NEW_MASTER);
    if (isCached) {
      assertThat(subject.effects).contains(new Effect.LookUp(REPLICA.host()));
      failLookup(REPLICA);
      subject.answerInfo(REPLICA, NEW_MASTER);
    }

    assertThat(subject.master().replicas()).singleElement().matches(NodeView::isDown);
  }

  @Test
  void aSecondNameOfTheGroupIsNoOtherGroup() {
    carriesHelloOfOtherGroup(MASTER);
    subject.ask(id -> new Event.Monitor(id, "other", new Endpoint("10.0.0.1", 6379), 2));
    failLookup(MASTER);

    subject.answerInfo(MASTER, NEW_MASTER);
    carriesHelloOfOtherGroup(MASTER);
    subject.answerInfo(MASTER, NEW_MASTER);

    assertThat(subject.master().node().isDown()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theMasterOfAnotherMonitoredGroupIsDownOnlyInThisOne(boolean isCached) {
    subject.ask(id -> new Event.Monitor(id, "other", OTHER, 2));
    resolve(OTHER, "10.0.0.1");
    if (!isCached) {
      failLookup(MASTER);
    }

    subject.answerInfo(MASTER, isCached ? WITH_OTHER_REPLICA : NEW_MASTER);
    subject.connect(OTHER);
    subject.answerInfo(OTHER, WITH_OTHER_REPLICA);

    assertThat(subject.master().replicas()).map(NodeView::address).containsExactly(REPLICA);
    assertThat(subject.master().node().isDown()).isTrue();
    assertThat(subject.ask(id -> new Event.IsDownAsked(id, OTHER.host(), 6379, 0, "*", 0, false)))
        .contains(new EngineReply.DownState(false, "*", 0));
  }

  private static String data(String history) {
    return "\r\nmaster_replid:%s\r\nmaster_repl_offset:100\r\nrdb_last_load_keys_loaded:5\r\n# Keyspace\r\ndb0:keys=5,expires=0"
        .formatted(history);
  }

  private static String loneServer(String history) {
    return NEW_MASTER + data(history);
  }

  private void reportUntilDown(Endpoint lone, String info, Endpoint member, String memberInfo) {
    for (int look = 0; look < 40 && subject.master().nodes().noneMatch(NodeView::isDown); look++) {
      subject.advance(300);
      report(member, memberInfo);
      report(lone, info);
    }
    assertThat(subject.master().nodes().filter(NodeView::isDown))
        .map(NodeView::address)
        .containsExactly(lone);
  }

  private void report(Endpoint node, String info) {
    Effect.Open channel = subject.channel(node);
    subject.feed(new Event.PingAnswered(channel.link(), channel.attempt(), Event.PingReply.PONG));
    subject.answerInfo(node, info);
  }

  private void resolve(Endpoint name, String address) {
    subject.feed(new Event.LookedUp(name.host(), Optional.of(address)));
  }

  private void failLookup(Endpoint name) {
    subject.feed(new Event.LookedUp(name.host(), Optional.empty()));
  }

  private void carriesHelloOfOtherGroup(Endpoint node) {
    Effect.Open subscription =
        subject.effects.stream()
            .filter(Effect.Open.class::isInstance)
            .map(Effect.Open.class::cast)
            .filter(open -> open.kind() == ChannelKind.PUBSUB && open.address().equals(node))
            .reduce((earlier, later) -> later)
            .orElseThrow();
    subject.opened(subscription);
    String hello = "10.0.0.9,26379," + "b".repeat(40) + ",1,other,10.0.0.1,6379,1";
    subject.feed(new Event.HelloHeard(subscription.link(), subscription.attempt(), hello));
  }

  private void keepReporting(String master, String replica) {
    for (int look = 0; look < 40; look++) {
      report(MASTER, master);
      report(REPLICA, replica);
      subject.advance(300);
    }
  }
}
