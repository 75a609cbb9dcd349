package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Reply;
import io.sentinelha.core.engine.WriteSafety;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A group that promises to lose no acknowledged write promotes nobody who may lack one. */
final class LosslessTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(10_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  private World world = World.of(7, 3, 2, SETTINGS);

  private void settle() {
    world.until("everybody knows everybody", world::isAcquainted, 15_000);
    world.run(3_000);
  }

  private List<String> events() {
    return world.supervisors().stream()
        .flatMap(s -> s.notices.stream())
        .map(Notice::event)
        .toList();
  }

  @Test
  void thePrimaryIsGivenTheSettingsOfTheLevel() {
    settle();

    assertThat(world.data(1).guard()).isEqualTo(SETTINGS.enforcedGuard());
    assertThat(world.data(1).guard().syncReplicas()).isEqualTo(1);
  }

  @Test
  void oneReplicaIsNotEnoughWhileTheOtherMayHaveMore() {
    settle();
    world.data(2).powerOff();
    world.data(1).powerOff();
    world.run(20_000);

    assertThat(world.data(3).isPrimary()).isFalse();
    assertThat(events()).contains("-failover-abort-unsafe");

    world.data(2).restart();
    world.until(
        "one took over", () -> world.data(2).isPrimary() || world.data(3).isPrimary(), 60_000);
  }

  @Test
  void anOperatorsOrderIsCarriedOutAllTheSameAndSaysSo() {
    settle();
    world.data(2).powerOff();
    world.data(1).powerOff();
    world.run(5_000);
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, PRIMARY), reply -> {});

    world.until("it took over", () -> world.data(3).isPrimary(), 15_000);
    assertThat(events()).contains("+failover-unsafe");
  }

  @Test
  void aSwitchoverThatCannotBeSureDoesNotTakePlace() {
    settle();
    world.data(2).powerOff();
    List<Reply> replies = new ArrayList<>();
    world
        .supervisor(1)
        .ask(id -> new Event.Switchover(id, PRIMARY, Optional.empty(), 10_000), replies::add);
    world.run(15_000);

    assertThat(replies).singleElement().isInstanceOf(Reply.Refused.class);
    assertThat(world.data(1).isPrimary()).isTrue();
    world.until("the other follows again", () -> world.data(3).isLinked(), 10_000);
  }

  @Test
  void whoeverWasCutOffByALeaderThatDiedFollowsAgain() {
    settle();
    world.data(1).pause();
    world.until("somebody leads", () -> events().contains("+elected-leader"), 10_000);
    world.until("a replica is cut off", () -> world.data(2).fence.isUp(), 1_000);
    world.supervisors().stream()
        .filter(s -> s.notices.stream().anyMatch(n -> n.event().equals("+elected-leader")))
        .findFirst()
        .orElseThrow()
        .kill();
    world.data(1).resume();

    world.until(
        "both are linked to one primary",
        () -> world.servers().stream().filter(DataServer::isLinked).count() == 2,
        30_000);
  }

  @Test
  void aPromotionWhoseLeaderDiedIsCompletedWithoutTheFormerPrimary() {
    settle();
    world.data(1).kill();
    for (int millis = 0;
        millis < 10_000 && !world.data(2).isPrimary() && !world.data(3).isPrimary();
        millis++) {
      world.run(1);
    }
    DataServer promoted = world.data(world.data(2).isPrimary() ? 2 : 3);
    world.supervisors().stream()
        .filter(s -> s.notices.stream().anyMatch(n -> n.event().equals("+elected-leader")))
        .forEach(Supervisor::kill);

    world.until(
        "the other follows it",
        () -> world.servers().stream().anyMatch(DataServer::isLinked),
        60_000);

    assertThat(promoted.isPrimary()).isTrue();
  }

  /** The other replica misses the end of the stream, and the primary dies. */
  private void onlyOneOfPriorityZeroHasTheEnd() {
    world.data(2).setPriority(0);
    settle();
    theEndIsWrittenAndThePrimaryDies();
  }

  private void theEndIsWrittenAndThePrimaryDies() {
    world.network.cut(world.data(1), world.data(3));
    world.data(1).append(4711);
    world.run(100);
    assertThat(world.data(3).data().contains(4711)).isFalse();
    world.data(1).kill();
  }

  @Test
  void whatOnlyAReplicaOfPriorityZeroHasIsFetchedBeforeAnotherTakesOver() {
    onlyOneOfPriorityZeroHasTheEnd();

    world.until("the other took over", () -> world.data(3).isPrimary(), 3_000);

    assertThat(world.data(3).data().contains(4711)).isTrue();
    assertThat(events()).containsOnlyOnce("+slave-catch-up").doesNotContain("+failover-unsafe");
    world.until("the first follows it", () -> world.data(2).isLinked(), 3_000);
  }

  @Test
  void nobodyTakesOverAsLongAsThatCannotBeFetched() {
    world.network.cut(world.data(2), world.data(3));
    onlyOneOfPriorityZeroHasTheEnd();
    world.run(30_000);

    assertThat(world.data(3).isPrimary()).isFalse();
    assertThat(events()).contains("+slave-catch-up", "-failover-abort-unsafe");

    world.network.mend(world.data(2), world.data(3));
    world.until("the other took over", () -> world.data(3).isPrimary(), 60_000);
    assertThat(world.data(3).data().contains(4711)).isTrue();
  }

  @Test
  void anotherFetchesWhenTheBestOneCannot() {
    world = World.of(7, 3, 3, SETTINGS);
    world.data(3).setPriority(1);
    world.data(2).setPriority(0);
    settle();
    world.network.cut(world.data(2), world.data(3));
    world.network.cut(world.data(1), world.data(4));
    theEndIsWrittenAndThePrimaryDies();

    world.until("the third took over", () -> world.data(4).isPrimary(), 5_000);
    assertThat(world.data(4).data().contains(4711)).isTrue();
  }

  @Test
  void anOrderedFailoverThatGoesWithoutThemSaysSo() {
    world.network.cut(world.data(2), world.data(3));
    onlyOneOfPriorityZeroHasTheEnd();
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, PRIMARY), reply -> {});

    world.until("it took over", () -> world.data(3).isPrimary(), 15_000);
    assertThat(events()).contains("+slave-catch-up", "+failover-unsafe");
  }

  @Test
  void anOrderedFailoverWaitsForALongCopy() {
    onlyOneOfPriorityZeroHasTheEnd();
    world.data(3).fetchMillis = 6_000;
    world.supervisor(1).ask(id -> new Event.ForceFailover(id, PRIMARY), reply -> {});

    world.until("it took over", () -> world.data(3).isPrimary(), 15_000);
    assertThat(world.data(3).data().contains(4711)).isTrue();
  }
}
