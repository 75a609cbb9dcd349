package io.sentinelha.core.status.health;

import static io.sentinelha.core.status.health.GroupOfThree.FIRST;
import static io.sentinelha.core.status.health.GroupOfThree.MASTER;
import static io.sentinelha.core.status.health.GroupOfThree.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.lifecycle.NodeAddress;
import io.sentinelha.core.lifecycle.NodeAnswer;
import io.sentinelha.core.lifecycle.NodeAnswer.Kind;
import io.sentinelha.core.lifecycle.NodeLifecycle;
import io.sentinelha.core.lifecycle.NodeStop;
import io.sentinelha.core.lifecycle.StopRequests;
import io.sentinelha.core.whatif.StopVerdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers to a running node's probe and stop hook. */
final class RunningNodeTest {

  private static NodeAnswer ready(GroupOfThree group, Endpoint node, int runId) {
    return new NodeLifecycle(group.facts().confirmations(), new NodeAddress(node))
        .ready(Integer.toString(runId).repeat(40));
  }

  private StopRequests requests = StopRequests.NONE;

  private NodeStop question(MasterFacts facts, Endpoint address) {
    return new NodeStop(
        facts.confirmations(), new NodeAddress(address).in(facts.master()).orElseThrow(), requests);
  }

  /** A question that the supervisor does not remember. */
  private Kind stop(GroupOfThree group, Endpoint address, long waitedMillis) {
    return answer(group.facts(), address, waitedMillis).kind();
  }

  private NodeAnswer answer(MasterFacts facts, Endpoint address, long waitedMillis) {
    NodeStop stop = question(facts, address);
    return stop.answer(StopVerdict.of(facts.view(), stop.group(), stop.self()), waitedMillis);
  }

  /** A question that the later ones meet. */
  private Kind ask(GroupOfThree group, Endpoint address) {
    MasterFacts facts = group.facts();
    NodeAnswer answer = answer(facts, address, 0);
    requests = question(facts, address).requestsAfter(answer);
    return answer.kind();
  }

  @Test
  void aNodeIsReadyOnceTheSupervisorReachesItsProcess() {
    GroupOfThree group = new GroupOfThree("guarded");

    assertThat(ready(group, MASTER, 1).kind()).isEqualTo(Kind.MASTER);
    assertThat(ready(group, FIRST, 2).kind()).isEqualTo(Kind.REPLICA);
    assertThat(ready(group, FIRST, 9).reason()).contains("does not reach this process");
    assertThat(ready(group.with(MASTER, "loading:1"), MASTER, 1).reason()).contains("loading");
  }

  @Test
  void aReplicaIsNotReadyUntilItsMasterCountsIt() {
    GroupOfThree group = new GroupOfThree("guarded").listing(FIRST, "wait_bgsave,offset=0,lag=0");

    assertThat(ready(group, FIRST, 2).reason()).contains("is in a full sync");
  }

  @ParameterizedTest
  @CsvSource({"guarded", "lossless"})
  void aMasterSwitchesOverAndAReplicaStops(String level) {
    assertThat(stop(new GroupOfThree(level), MASTER, 0)).isEqualTo(Kind.SWITCHOVER);
    assertThat(stop(new GroupOfThree(level), FIRST, 0)).isEqualTo(Kind.STOP);
  }

  @Test
  void nodesWaitForAReplicaThatIsLoadingButAMasterNotForEver() {
    GroupOfThree group = new GroupOfThree("guarded").with(FIRST, "loading:1");

    assertThat(stop(group, FIRST, 0)).isEqualTo(Kind.STOP);
    assertThat(stop(group, SECOND, 50_000)).isEqualTo(Kind.TRY_AGAIN);
    assertThat(stop(group, MASTER, 50_000)).as("just promoted").isEqualTo(Kind.TRY_AGAIN);
    group.set("down-after-milliseconds", "600000").engine.advance(20_000);
    assertThat(stop(group, MASTER, 19_000)).isEqualTo(Kind.TRY_AGAIN);
    assertThat(stop(group, MASTER, 20_000)).isEqualTo(Kind.SWITCHOVER);
  }

  @Test
  void noNodeWaitsIfTheGuardNeedsEveryReplica() {
    GroupOfThree group = new GroupOfThree("guarded").set("min-replicas-to-write", "2");

    assertThat(stop(group, FIRST, 0)).isEqualTo(Kind.STOP);
    assertThat(stop(group, MASTER, 0)).isEqualTo(Kind.SWITCHOVER);
  }

  @Test
  void ofTwoReplicasThatAskAtOnceTheSecondWaitsUntilTheFirstIsBack() {
    GroupOfThree group = new GroupOfThree("guarded");

    assertThat(ask(group, FIRST)).isEqualTo(Kind.STOP);
    assertThat(ask(group, SECOND)).isEqualTo(Kind.TRY_AGAIN);
    assertThat(ask(group.without(FIRST), SECOND)).isEqualTo(Kind.TRY_AGAIN);
    assertThat(ask(group.restarted(FIRST), SECOND)).isEqualTo(Kind.STOP);
  }

  @Test
  void noNodeWaitsForAServerThatIsNotComingBack() {
    GroupOfThree group = new GroupOfThree("guarded").without(FIRST);

    assertThat(stop(group, SECOND, 0)).isEqualTo(Kind.STOP);
    assertThat(stop(group, MASTER, 0)).isEqualTo(Kind.SWITCHOVER);
    assertThat(stop(group.without(SECOND), MASTER, 0)).isEqualTo(Kind.STOP);
  }

  /** A power cut closes no connection. */
  @Test
  void noNodeWaitsForAMachineWhoseSupervisorIsDownButStillConnected() {
    GroupOfThree group = new GroupOfThree("guarded").withSupervisorOn(FIRST);
    assertThat(ask(group, FIRST)).isEqualTo(Kind.STOP);
    assertThat(stop(group.without(FIRST), SECOND, 0)).isEqualTo(Kind.TRY_AGAIN);

    group.after(3_000);

    assertThat(group.facts().master().peers())
        .singleElement()
        .matches(peer -> peer.isDown() && peer.link().connected());
    assertThat(stop(group, SECOND, 0)).isEqualTo(Kind.STOP);
  }

  @Test
  void aReplicaDoesNotWaitForAMasterThatIsGone() {
    assertThat(stop(new GroupOfThree("guarded").without(MASTER), FIRST, 0)).isEqualTo(Kind.STOP);
  }

  @Test
  void ifAllNodesAskNoneWaits() {
    GroupOfThree group = new GroupOfThree("guarded");
    assertThat(ask(group, FIRST)).isEqualTo(Kind.STOP);
    assertThat(ask(group, SECOND)).isEqualTo(Kind.TRY_AGAIN);

    assertThat(ask(group, MASTER)).isEqualTo(Kind.STOP);
    assertThat(ask(group, SECOND)).isEqualTo(Kind.STOP);
  }

  @Test
  void aMasterHandsOverToTheReplicaThatStays() {
    GroupOfThree group = new GroupOfThree("none").with(FIRST, "slave_priority:1");
    assertThat(ask(group, FIRST)).isEqualTo(Kind.STOP);

    assertThat(ask(group, MASTER)).isEqualTo(Kind.SWITCHOVER);
    assertThat(question(group.facts(), MASTER).switchoverTarget()).contains(SECOND);
  }

  /** A restore by files depends on this. */
  @Test
  void aPausedMasterKeepsItsRole() {
    GroupOfThree group = new GroupOfThree("guarded");
    String name = group.facts().master().name();
    group.engine.ask(id -> new Event.PauseFailovers(id, name, 600_000, 1, 0, ""));

    assertThat(stop(group, MASTER, 0)).isEqualTo(Kind.STOP);
  }

  @Test
  void aMasterThatWasJustDemotedIsNotSwitchedOverAgain() {
    GroupOfThree group = new GroupOfThree("guarded").with(MASTER, "role:slave");

    assertThat(stop(group, MASTER, 50_000)).isEqualTo(Kind.TRY_AGAIN);
  }

  @ParameterizedTest
  @CsvSource({
    "pod-1:6379, pod-1.cache-headless.shop.svc:6379, true",
    "pod-1:6379, pod-10.shop.svc:6379, false",
    "pod-1:6379, pod-1.shop.svc:6380, false",
    "db.east.example:6379, db.west.example:6379, false",
    "10:6379, 10.0.0.1:6379, false"
  })
  void aShortHostNameStandsForItsFullNames(String own, String known, boolean matches) {
    NodeAddress node = new NodeAddress(Endpoint.parse(own).orElseThrow());

    assertThat(node.matches(Endpoint.parse(known).orElseThrow())).isEqualTo(matches);
  }
}
