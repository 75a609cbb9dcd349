package io.sentinelha.core.sim;

import static io.sentinelha.core.sim.World.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Notice;
import io.sentinelha.core.engine.Period;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.sim.DataServer.Start;
import io.sentinelha.core.sim.check.Ledger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the effects that a former master can have after a failover, at write-safety none. */
final class FormerMasterTest {

  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(2).withDownAfterMillis(1_000).withFailoverTimeoutMillis(10_000);

  private final World world = World.of(7, 3, 3, SETTINGS);
  private final DataServer former = world.data(1);
  private final DataServer successor = world.data(2);

  @BeforeEach
  void start() {
    successor.setPriority(1);
    world.addClient(PRIMARY, true, 100);
    world.run(15_000);
  }

  private void failOver() {
    former.kill();
    world.until("the successor is master", () -> world.allName(successor), 15_000);
  }

  @Test
  void aDelayedReplyThatTheFormerMasterIsDownDoesNotCountAgainstItsSuccessor() {
    Supervisor asker = world.supervisor(1);
    Supervisor peer = world.supervisor(2);
    Map<Period, Long> keepLinks = Map.of(Period.MIN_LINK_RECONNECT_PERIOD, 60_000L);
    asker.ask(id -> new Event.Retune(id, keepLinks), reply -> {});
    world.network.cut(peer, former);
    world.run(2_000);
    world.network.cutWay(peer, asker);
    world.network.cut(asker, former);
    world.run(2_000);
    failOver();
    asker.notices.clear();
    world.network.cut(asker, successor);
    world.until("it marks the successor down", () -> asker.primary(PRIMARY).node().isDown(), 3_000);

    world.network.mendWay(peer, asker);
    world.run(3_000);

    assertThat(asker.notices).extracting(Notice::event).doesNotContain("+odown");
  }

  @Test
  void aReplicaOfPriorityZeroWithMoreDataDoesNotPutAStaleReplicaBeforeTheFormerMaster() {
    DataServer stale = world.data(4);
    world.data(3).setPriority(0);
    stale.kill();
    world.run(5_000);
    failOver();
    world.run(5_000);
    world.supervisors().forEach(Supervisor::kill);
    successor.kill();
    world.network.cut(stale, former);

    former.restart();
    stale.restart(Start.OLD);
    world.supervisors().forEach(Supervisor::restart);

    world.until("the former master is master again", () -> world.allName(former), 90_000);
    assertThat(stale.promotions).isZero();
  }

  @Test
  void aWriteToAFormerMasterThatAnOperatorPromotedIsCountedAsLostToASplitBrain() {
    Ledger ledger = new Ledger(world);
    world.clients().forEach(Client::kill);
    world.run(100);
    world.observe(ledger);
    failOver();
    former.restart();
    world.until("it is a replica", former::isLinked, 30_000);

    former.stray();
    int write = world.newWrite();
    former.write(write);
    ledger.acknowledged(write);
    world.until("it is a replica again", former::isLinked, 30_000);

    assertThat(ledger.close())
        .extracting(Ledger.Lost::cause)
        .isEqualTo(List.of(Ledger.Cause.SPLIT_BRAIN));
  }
}
