package io.sentinelha.core.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.quorum.view.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A promise holds against a command of an earlier epoch that arrives late. */
final class DelayedCommandTest {

  private final LosslessGroup group = LosslessGroup.of(3).start();
  private final SimulationRun world = group.world;
  private final SimulatedDataServer first = group.server(1);
  private final SimulatedDataServer second = group.server(2);
  private final SimulatedDataServer astray = group.server(3);

  /** Delays the first role change sent to the replica, and returns its sender. */
  private SimulatedSentinel delayRoleChange() {
    List<SimulatedSentinel> senders = new ArrayList<>();
    world.observe(
        new SimulationObserver() {
          @Override
          public void roleChangeSent(
              SimulatedSentinel who, SimulatedDataServer node, LinkRequest.ChangeRole order) {
            if (senders.isEmpty()) {
              senders.add(who);
              world.network.cutOneWay(who, astray);
            }
          }
        });
    world.runUntil("it is sent REPLICAOF", () -> !senders.isEmpty(), 30_000);
    return senders.get(0);
  }

  @Test
  void delayedReplicaofDoesNotLetTheFormerMasterAcknowledgeWrites() {
    Term before = astray.participant.state().promised();
    astray.replicaOf(Optional.of(second.address));
    SimulatedSentinel sender = delayRoleChange();
    sender.pause(); // Otherwise it would close the connection.
    world.members().forEach(member -> world.network.cut(member, first));
    world.runUntil(
        "it has promised", () -> astray.participant.state().promised().isAfter(before), 10_000);
    group.awaitEvent("+elected-leader").pause();
    astray.replicaOf(Optional.of(second.address)); // Another supervisor may have corrected it.
    int orders = astray.roleChanges;

    world.network.restoreOneWay(sender, astray);
    world.runUntil("the command arrives", () -> astray.roleChanges > orders, 1_000);

    assertThat(astray.follows()).contains(second.address);
    group.writes.assertNoneIsAcknowledgedFor(2_000);
    group.assertRecovers();
  }

  @Test
  void fenceFromAnUnknownEpochIsSupersededAtOnce() {
    PrimarySettings settings = LosslessGroup.SETTINGS.withFailoverTimeoutMillis(180_000);
    SimulationRun patient = new LosslessGroup(SimulationRun.of(7, 3, 2, settings)).world;
    patient.servers().forEach(server -> server.participant.isOldRelease = true);
    patient.runUntil("all supervisors know the group", patient::isDiscoveryComplete, 15_000);
    SimulatedDataServer fenced = patient.data(3);
    fenced.replicaOf(Optional.of(patient.data(2).address));
    fenced.fence.apply(new LinkRequest.FenceReplica(500, true));

    patient.runUntil("it is linked", fenced::isLinked, 40_000);

    assertThat(fenced.follows()).contains(patient.data(1).address);
    assertThat(patient.data(1).isMaster()).isTrue();
  }
}
