package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.Request;
import io.sentinelha.quorum.view.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A promise holds against a command of an earlier epoch that arrives late. */
final class LateOrderTest {

  private final LosslessGroup group = LosslessGroup.of(3).start();
  private final World world = group.world;
  private final DataServer first = group.server(1);
  private final DataServer second = group.server(2);
  private final DataServer astray = group.server(3);

  /** Delays the first role change sent to the replica, and returns its sender. */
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
    world.until("it is sent REPLICAOF", () -> !senders.isEmpty(), 30_000);
    return senders.get(0);
  }

  @Test
  void delayedReplicaofDoesNotLetTheFormerMasterAcknowledgeWrites() {
    Term before = astray.participant.state().promised();
    astray.follow(Optional.of(second.address));
    Member sender = holdUpTheOrder();
    sender.pause(); // Otherwise it would close the connection.
    world.members().forEach(member -> world.network.cut(member, first));
    world.until(
        "it has promised", () -> astray.participant.state().promised().isAfter(before), 10_000);
    group.awaitEvent("+elected-leader").pause();
    astray.follow(Optional.of(second.address)); // Another supervisor may have corrected it.
    int orders = astray.orders;

    world.network.mendWay(sender, astray);
    world.until("the command arrives", () -> astray.orders > orders, 1_000);

    assertThat(astray.follows()).contains(second.address);
    group.writes.assertNoneIsAcknowledgedFor(2_000);
    group.assertRecovers();
  }

  @Test
  void fenceFromAnUnknownEpochIsSupersededAtOnce() {
    PrimarySettings settings = LosslessGroup.SETTINGS.withFailoverTimeoutMillis(180_000);
    World patient = new LosslessGroup(World.of(7, 3, 2, settings)).world;
    patient.servers().forEach(server -> server.participant.isOldRelease = true);
    patient.until("all supervisors know the group", patient::isAcquainted, 15_000);
    DataServer fenced = patient.data(3);
    fenced.follow(Optional.of(patient.data(2).address));
    fenced.fence.obey(new Request.FenceReplica(500, true));

    patient.until("it is linked", fenced::isLinked, 40_000);

    assertThat(fenced.follows()).contains(patient.data(1).address);
    assertThat(patient.data(1).isPrimary()).isTrue();
  }
}
