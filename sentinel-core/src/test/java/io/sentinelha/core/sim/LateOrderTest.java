package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Request;
import io.sentinelha.core.engine.WriteSafety;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A fence holds against whoever does not know of its epoch, and against nobody else. */
final class LateOrderTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2)
          .withDownAfterMillis(1_000)
          .withFailoverTimeoutMillis(5_000)
          .withWriteSafety(WriteSafety.LOSSLESS);

  private final World world = World.of(7, 3, 2, SETTINGS);
  private final DataServer first = world.data(1);
  private final DataServer second = world.data(2);
  private final DataServer astray = world.data(3);

  @BeforeEach
  void oneFollowsTheWrongNode() {
    world.until("everybody knows everybody", world::isAcquainted, 15_000);
    astray.follow(Optional.of(second.address));
  }

  /** Holds up the first order that goes to the replica; returns who gave it. */
  private Member holdUpTheOrder() {
    List<Member> senders = new ArrayList<>();
    world.observe(
        new Observer() {
          @Override
          public void ordered(Member who, DataServer node, Request.ChangeRole order) {
            if (senders.isEmpty()) {
              senders.add(who);
              world.network.cutWay(who, astray);
            }
          }
        });
    world.until("it is told to follow the primary", () -> !senders.isEmpty(), 30_000);
    return senders.get(0);
  }

  @Test
  void anOrderThatWasHeldUpLetsTheFormerPrimaryConfirmNothing() {
    Member sender = holdUpTheOrder();
    sender.pause(); // Or it would hang up.
    world.members().forEach(member -> world.network.cut(member, first));
    world.until("it is fenced", astray.fence::isUp, 10_000);
    Member leader =
        world.supervisors().stream()
            .filter(s -> s.notices.stream().anyMatch(n -> n.event().equals("+elected-leader")))
            .findFirst()
            .orElseThrow();
    leader.pause();
    int orders = astray.orders;

    world.network.mendWay(sender, astray);
    world.until("the order arrives", () -> astray.orders > orders, 1_000);

    assertThat(astray.fence.isUp()).isTrue();
    assertThat(astray.follows()).contains(second.address);
  }

  @Test
  void aFenceOfAnEpochThatNobodyRemembersIsOutbidAtOnce() {
    World patient = World.of(7, 3, 2, SETTINGS.withFailoverTimeoutMillis(180_000));
    patient.until("everybody knows everybody", patient::isAcquainted, 15_000);
    DataServer fenced = patient.data(3);
    fenced.follow(Optional.of(patient.data(2).address));
    fenced.fence.obey(new Request.FenceReplica(500, true));

    patient.until("it follows somebody", fenced::isLinked, 40_000);

    assertThat(fenced.follows()).contains(patient.data(1).address);
    assertThat(patient.data(1).isPrimary()).isTrue();
  }
}
