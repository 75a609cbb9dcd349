package io.sentinelha.core.engine.model;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Removal;
import io.sentinelha.core.engine.account.FailoverRecorder;
import io.sentinelha.core.engine.context.EngineContext;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.engine.machine.Protocols;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each invariant of the model notices the state that it rules out. */
final class InvariantsTest {

  static Stream<Arguments> impossibleStates() {
    return Stream.of(
        state("only a master that is down has an outage", MonitoredMaster::beginOutage),
        state("only a master that is down has an outage", m -> m.node().health.wentDown(5)),
        state("only an agreed outage holds back a failover", m -> down(m).holdBack()),
        state("a delay begins within its outage", m -> down(m).beginDelay(4)),
        state("the master is not released", m -> m.node().releasedAt = 1),
        state("the master is no replica", m -> m.topology.addReplica(m.address(), false)),
        state("a removal is in one stage", InvariantsTest::beginBothStagesOfARemoval));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("impossibleStates")
  void isNoticed(String invariant, Consumer<MonitoredMaster> fault) {
    DurableState state = EngineFixture.state(1_000);
    MonitoredMaster master =
        new MasterRegistry(
                new EngineContext(state, 26379, new SplittableRandom(1)), new Protocols())
            .add(state.primaries().get(0), FailoverRecorder::new);
    assertThatCode(master::checkInvariants).doesNotThrowAnyException();

    fault.accept(master);

    assertThatThrownBy(master::checkInvariants).hasMessageEndingWith(invariant);
  }

  private static Arguments state(String invariant, Consumer<MonitoredMaster> fault) {
    return Arguments.of(invariant, fault);
  }

  private static Outage down(MonitoredMaster master) {
    master.node().health.wentDown(5);
    master.beginOutage();
    return master.outage();
  }

  private static void beginBothStagesOfARemoval(MonitoredMaster master) {
    Removal removal = new Removal(Removal.Kind.REPLICA, "10.0.0.2:6379", 1, Removal.State.REMOVED);
    master.requests.memberRemoval = Optional.of(new MemberRemoval(1, removal, "member", 1));
    master.requests.removalReply = Optional.of(new PendingReply(1, 1, 1));
  }
}
