package io.sentinelha.core.config;

import static io.sentinelha.core.engine.machine.EngineFixture.MASTER;
import static io.sentinelha.core.engine.machine.EngineFixture.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.LineChange;
import io.sentinelha.core.engine.LinkRequest;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The monitor line was changed to a host name whose record is created only after the start. */
final class UnresolvedLineTest {

  private static final Endpoint NAMED = new Endpoint("new-name", MASTER.port());
  private static final Endpoint REPLICA = new Endpoint("old-name", MASTER.port());
  private static final PrimarySettings SETTINGS =
      PrimarySettings.defaults(1).withDownAfterMillis(777);

  private final EngineFixture subject =
      new EngineFixture(
          StateChanges.changeLine(
              new DurableState(
                  EngineFixture.ME,
                  new Epoch(5),
                  new DurableState.Identity("", 0, Credentials.NONE, true, true),
                  List.of(
                      new DurableState.Primary(
                          NAME,
                          MASTER,
                          new Epoch(4),
                          new Epoch(5),
                          SETTINGS,
                          List.of(REPLICA),
                          List.of()))),
              NAME,
              new LineChange(LineChange.Stage.UNRESOLVED, NAMED)));

  @Test
  void theGroupIsHeldBackAndTheNameIsLookedUpAgain() {
    subject.connect(MASTER);
    subject.feed(new Event.LookedUp(NAMED.host(), Optional.empty()));
    subject.advance(5_000);

    assertThat(subject.master().heldBackBy()).isPresent();
    assertThat(subject.effects).filteredOn(new Effect.LookUp(NAMED.host())::equals).hasSize(2);
    assertThat(subject.effects)
        .noneMatch(e -> e instanceof Effect.Send s && s.request() instanceof LinkRequest.Hello);
    assertThat(subject.announced()).noneMatch(line -> line.startsWith("+try-failover"));
    assertThat(subject.ask(id -> new Event.ForceFailover(id, NAME)).orElseThrow())
        .asString()
        .contains("new-name:6379, whose name does not resolve");
  }

  @Test
  void aNameOfTheSavedMasterKeepsTheState() {
    subject.feed(new Event.LookedUp(NAMED.host(), Optional.of(MASTER.host())));

    assertThat(subject.master().heldBackBy()).isEmpty();
    assertThat(subject.master().address()).isEqualTo(MASTER);
    assertThat(subject.master().replicas()).hasSize(1);
  }

  @Test
  void aNewNameOfAReplicaWhoseOldNameIsDeletedKeepsTheState() {
    subject.feed(new Event.LookedUp(REPLICA.host(), Optional.of("10.0.0.2")));
    subject.feed(new Event.LookedUp(REPLICA.host(), Optional.empty()));
    subject.feed(new Event.LookedUp(NAMED.host(), Optional.of("10.0.0.2")));

    assertThat(subject.master().address()).isEqualTo(MASTER);
    assertThat(subject.master().replicas()).hasSize(1);
  }

  @Test
  void aNameOfAnotherServerDropsTheSavedNodesAndKeepsTheVoteAndTheSettings() {
    subject.feed(new Event.LookedUp(NAMED.host(), Optional.of("10.9.9.9")));

    assertThat(subject.lastSave().state().primaries())
        .containsExactly(
            new DurableState.Primary(
                NAME, NAMED, Epoch.ZERO, new Epoch(5), SETTINGS, List.of(), List.of()));
  }
}
