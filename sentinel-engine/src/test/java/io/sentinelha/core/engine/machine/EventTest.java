package io.sentinelha.core.engine.machine;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.sentinelha.core.engine.Electorate;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.GroupSummary;
import io.sentinelha.core.engine.HandoverRequest;
import io.sentinelha.core.engine.LinkId;
import io.sentinelha.core.engine.ProxyProgress;
import io.sentinelha.core.engine.ProxyState;
import io.sentinelha.core.engine.RestoredGroup;
import io.sentinelha.core.engine.StockMemory;
import io.sentinelha.quorum.Epoch;
import io.sentinelha.quorum.standby.DiscardConsent;
import io.sentinelha.quorum.standby.GroupRole;
import io.sentinelha.quorum.standby.LinkStatus;
import io.sentinelha.quorum.standby.RoleRecord;
import io.sentinelha.quorum.view.Position;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The engine handles every event type, even for unknown links and masters. */
final class EventTest {

  private static final Map<Class<?>, Object> VALUES =
      Map.ofEntries(
          Map.entry(long.class, 77L),
          Map.entry(int.class, 2),
          Map.entry(boolean.class, true),
          Map.entry(String.class, "unknown"),
          Map.entry(Optional.class, Optional.empty()),
          Map.entry(List.class, List.of()),
          Map.entry(Map.class, Map.of()),
          Map.entry(HandoverRequest.class, new HandoverRequest("unknown", "unknown")),
          Map.entry(
              GroupSummary.class,
              new GroupSummary(
                  Endpoint.NOWHERE, List.of(), List.of(), StockMemory.NONE, Optional.empty())),
          Map.entry(LinkId.class, new LinkId(99)),
          Map.entry(DiscardConsent.class, new DiscardConsent(1, "r", new Position("a", 1))),
          Map.entry(
              RestoredGroup.class,
              new RestoredGroup(0, 1, Endpoint.NOWHERE, List.of(), GroupRole.NONE, List.of())),
          Map.entry(RoleRecord.class, RoleRecord.NONE),
          Map.entry(LinkStatus.class, LinkStatus.of(Map.of("link-state", "idle")).orElseThrow()),
          Map.entry(ProxyProgress.class, new ProxyProgress(true, 1, 1, 1)),
          Map.entry(ProxyState.Status.class, new ProxyState.Status("unknown", "p:1", "", 1, 2, 3)),
          Map.entry(
              Electorate.class, new Electorate(2, Epoch.ZERO, List.of(), List.of(), 2, false)),
          Map.entry(Endpoint.class, new Endpoint("10.0.0.9", 1)));

  private static Object value(Class<?> type) {
    return type.isEnum()
        ? type.getEnumConstants()[0]
        : Objects.requireNonNull(VALUES.get(type), type::toString);
  }

  private static Event example(Class<?> type) throws ReflectiveOperationException {
    Class<?>[] types =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    Constructor<?> constructor = type.getDeclaredConstructor(types);
    return (Event) constructor.newInstance(Arrays.stream(types).map(EventTest::value).toArray());
  }

  @TestFactory
  Stream<DynamicTest> everyEventIsHandledEvenWhenItConcernsNothingKnown() {
    return Arrays.stream(Event.class.getPermittedSubclasses())
        .map(type ->
            DynamicTest.dynamicTest(
                type.getSimpleName(),
                () -> {
                  Event event = example(type);
                  EngineFixture subject = EngineFixture.fresh();
                  assertThatCode(() -> subject.feed(event)).doesNotThrowAnyException();
                }));
  }
}
