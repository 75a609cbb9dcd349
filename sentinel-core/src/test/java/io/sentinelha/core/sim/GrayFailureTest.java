package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Account;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.Restraint;
import io.sentinelha.core.engine.WriteSafety;
import io.sentinelha.core.status.StatusJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master that has failed for only a part of its group. */
final class GrayFailureTest {

  private static final long TIMEOUT_MILLIS = 20_000;
  private static final PrimarySettings PLAIN =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(TIMEOUT_MILLIS);
  private static final PrimarySettings GUARDED = PLAIN.withWriteSafety(WriteSafety.GUARDED);

  /** One ping period, down-after-milliseconds, and an election. */
  private static final long USUAL_FAILOVER_MILLIS = 1_500;

  private static World group(int replicas, PrimarySettings settings) {
    World world = World.of(5, 3, replicas, settings);
    world.addClient(PRIMARY, true, 50);
    world.run(15_000);
    return world;
  }

  private static void cutSupervisors(World world) {
    world.members().forEach(member -> world.network.cut(member, world.data(1)));
  }

  private static void cutReplicas(World world) {
    world.servers().stream().skip(1).forEach(replica -> world.network.cut(replica, world.data(1)));
  }

  private static int promotions(World world) {
    return world.servers().stream().mapToInt(server -> server.promotions).sum();
  }

  private static void awaitPromotion(World world, long millis) {
    world.until("a replica is promoted", () -> promotions(world) > 0, millis);
  }

  private static void awaitWrite(World world, long millis) {
    long since = world.scheduler.now();
    world.until("a write succeeds", () -> world.clients().get(0).servedAt() > since, millis);
  }

  private static List<String> events(World world) {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(Notice::event)
        .toList();
  }

  private static void command(World world, LongFunction<Event> command) {
    List<Reply> replies = new ArrayList<>();
    world.supervisor(1).ask(command, replies::add);
    world.until("the supervisor replies", () -> !replies.isEmpty(), 5_000);
    assertThat(replies).containsExactly(Reply.OK);
  }

  private static Event switchover(long id) {
    return new Event.Switchover(id, PRIMARY, Optional.empty(), 2_000);
  }

  // The supervisors lose the master.

  @Test
  void theFailoverIsPostponedUntilFailoverTimeoutWhileReplicasReceiveWrites() {
    World world = group(2, PLAIN);
    cutSupervisors(world);
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).doesNotContain("+try-failover");
    Supervisor supervisor = world.supervisor(1);
    assertThat(supervisor.notices)
        .filteredOn(notice -> notice.event().equals("+failover-held-back"))
        .singleElement()
        .matches(notice -> notice.details().contains(Restraint.REPLICAS_RECEIVE_WRITES));
    assertThat(supervisor.primary(PRIMARY).outage())
        .extracting(Account.Moment::details)
        .contains(Restraint.REPLICAS_RECEIVE_WRITES);
    String status =
        StatusJson.of(
            supervisor.view(),
            List.of(supervisor.primary(PRIMARY)),
            supervisor.localNow(),
            new StatusJson.Surroundings("", 0, List.of()));
    assertThat(status).contains("postponed for at most another 1 s", "sentinel failover p");
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void aPartitionThatHealsInTimeCausesNoFailover() {
    World world = group(2, PLAIN);
    cutSupervisors(world);
    world.run(TIMEOUT_MILLIS / 2);
    world.network.heal();
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+odown").doesNotContain("+try-failover");
  }

  @Test
  void thePostponementEndsWhenTheMasterHangs() {
    World world = group(2, PLAIN);
    cutSupervisors(world);
    world.run(5_000);
    assertThat(promotions(world)).isZero();

    world.data(1).pause();
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theLastWritesOfAMasterThatHangsOrDiesPostponeNothing(boolean hangs) {
    World world = group(2, PLAIN);
    if (hangs) {
      world.data(1).pause();
    } else {
      world.data(1).powerOff();
    }
    awaitPromotion(world, USUAL_FAILOVER_MILLIS);

    assertThat(events(world)).doesNotContain("+failover-held-back");
  }

  @Test
  void replicationPingsPostponeNothing() {
    World world = group(2, PLAIN.withDownAfterMillis(10_000));
    world.isolate(world.clients().get(0));
    cutSupervisors(world);
    awaitPromotion(world, 10_000 + USUAL_FAILOVER_MILLIS);

    assertThat(events(world)).doesNotContain("+failover-held-back");
  }

  @Test
  void theDirectiveTurnsThePostponementOff() {
    World world = group(2, PLAIN);
    List<String> option = List.of("postpone-failover-on-writes", "no");
    world.supervisors().forEach(s -> s.ask(id -> new Event.Set(id, PRIMARY, option), reply -> {}));
    cutSupervisors(world);

    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void aLosslessGroupDoesNotPostpone() {
    World world = group(2, PLAIN.withWriteSafety(WriteSafety.LOSSLESS));
    cutSupervisors(world);

    awaitPromotion(world, USUAL_FAILOVER_MILLIS);
  }

  @Test
  void supervisorsThatPostponeVoteForASwitchover() {
    World world = group(2, PLAIN);
    world.supervisors().stream().skip(1).forEach(s -> world.network.cut(s, world.data(1)));
    world.run(5_000);
    assertThat(promotions(world)).isZero();

    command(world, GrayFailureTest::switchover);
    assertThat(promotions(world)).isOne();
  }

  // A guarded master loses its replicas.

  @ParameterizedTest
  @ValueSource(longs = {200, 1_000})
  void aGuardedMasterThatIsCutOffFromItsReplicasIsReplaced(long downAfter) {
    World world = group(2, GUARDED.withDownAfterMillis(downAfter));
    world.replicate(3_000, 300, 1_000);
    cutReplicas(world);
    awaitPromotion(world, 10_000);
    awaitWrite(world, 2_000);
    world.run(5 * TIMEOUT_MILLIS);

    assertThat(promotions(world)).isOne();
    assertThat(world.data(1).isPrimary()).isFalse();
    assertThat(events(world)).contains("+master-isolated");
    assertThat(world.supervisor(1).accounts)
        .last()
        .extracting(Account::cause)
        .isEqualTo(Account.Cause.ISOLATED);
  }

  @Test
  void theRoleMovesOnlyOnceIfNoServerReachesAnother() {
    World world = group(3, GUARDED);
    world.servers().forEach(a -> world.servers().forEach(b -> world.network.cut(a, b)));
    world.run(5 * TIMEOUT_MILLIS);

    assertThat(promotions(world)).isOne();
  }

  @Test
  void theNextIsolatedMasterIsReplacedOnlyAfterFailoverTimeout() {
    World world = group(2, GUARDED);
    world.data(2).setPriority(1);
    cutReplicas(world);
    awaitPromotion(world, 10_000);
    world.network.heal();
    world.run(3_000);
    world.servers().forEach(server -> world.network.cut(server, world.data(2)));

    world.run(TIMEOUT_MILLIS - 4_000);
    assertThat(promotions(world)).isOne();
    world.run(4_000);
    assertThat(promotions(world)).isEqualTo(2);
  }

  @Test
  void theOnlyReplicaIsNotPromotedBecauseItWouldRefuseWritesToo() {
    World world = group(1, GUARDED);
    cutReplicas(world);
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+sdown");
  }

  @Test
  void replicasThatHangAndWakeAreNoReasonToFailOver() {
    World world = group(2, GUARDED);
    world.servers().stream().skip(1).forEach(Host::pause);
    world.run(TIMEOUT_MILLIS);
    world.servers().forEach(Host::resume);
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+odown");
  }

  @Test
  void writesThatNoGuardHasBoundedAreNotGivenUp() {
    World world = group(2, PLAIN.withGuard(new Guard(0, 3)));
    world.replicate(60_000, 300, 1_000);
    cutReplicas(world);
    world.run(TIMEOUT_MILLIS);
    List<String> option = List.of("write-safety", "guarded");
    world.supervisors().forEach(s -> s.ask(id -> new Event.Set(id, PRIMARY, option), reply -> {}));
    world.run(TIMEOUT_MILLIS);

    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+sdown");
  }

  @Test
  void duringAPauseAnIsolatedMasterIsReplacedByAFailoverButNeverByASwitchover() {
    World world = group(2, GUARDED);
    world
        .supervisor(1)
        .ask(id -> new Event.PauseFailovers(id, PRIMARY, 600_000, 0, 0, ""), reply -> {});
    cutReplicas(world);
    world.run(60_000);
    assertThat(events(world)).contains("+guard-unsatisfied").doesNotContain("+sdown");

    List<Reply> replies = new ArrayList<>();
    world.supervisor(1).ask(GrayFailureTest::switchover, replies::add);
    world.run(3_000);
    assertThat(replies).singleElement().asString().contains("'sentinel failover' replaces it");
    assertThat(promotions(world)).isZero();

    command(world, id -> new Event.ForceFailover(id, PRIMARY));
    awaitWrite(world, 3_000);
  }

  // A master is left in its own FAILOVER command.

  @Test
  void aPendingFailoverIsAbortedBeforeTheDemotion() {
    World world = group(2, PLAIN);
    world.data(2).pause();
    world.data(1).beginFailover();

    world.until("the former master replicates", () -> world.data(1).isLinked(), 30_000);
    assertThat(world.data(1).follows()).contains(world.data(3).address);
    assertThat(events(world)).contains("+abort-pending-failover");
  }
}
