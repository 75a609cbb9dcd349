package io.sentinelha.core.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.link.Answer;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The checks before a switchover, right after a replica has restarted with a newer version. */
final class PrecheckProbeTest {

  private static final Endpoint MASTER = new Endpoint("10.0.0.1", 6379);
  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  @Test
  void aReplicaIsReadAsSoonAsItsConnectionIsReplaced() {
    Set<List<String>> asked = ConcurrentHashMap.newKeySet();

    assertThat(check(query -> asked.add(query) ? Answer.none() : answer(query, "8.2.1")))
        .extracting(Precheck.Item::text)
        .anyMatch(text -> text.contains("cannot load the dump of " + REPLICA + " (Redis 8.2.1)"))
        .noneMatch(text -> text.contains("not checked"));
  }

  @Test
  void aReplicaThatStaysAwayIsRefusedAsTheTarget() {
    List<Precheck.Item> items = check(query -> Answer.none());

    assertThat(items)
        .filteredOn(Precheck.Item::blocks)
        .singleElement()
        .matches(item -> item.master().equals(Optional.of(REPLICA)));
    assertThat(items)
        .extracting(Precheck.Item::text)
        .contains("logins on " + REPLICA + " were not checked: it did not answer");
    assertThat(items).extracting(Precheck.Item::remedy).noneMatch(text -> text.contains("+acl"));
  }

  @Test
  void aReplicaThatDeniesAQueryRemainsATarget() {
    Answer<List<String>> denied = new Answer<>(Optional.empty(), Optional.of("NOPERM"));

    assertThat(check(query -> query.get(0).equals("ACL") ? denied : answer(query, "7.0.15")))
        .noneMatch(Precheck.Item::blocks)
        .anyMatch(item -> item.text().endsWith("it refused ACL LIST"));
  }

  private static List<Precheck.Item> check(Function<List<String>, Answer<List<String>>> replica) {
    PrecheckProbe probe =
        new PrecheckProbe((node, words) ->
            completedFuture(
                node.address().equals(MASTER) ? answer(words, "7.0.15") : replica.apply(words)));
    return probe.precheck(group(), Observations.NONE).join();
  }

  private static Answer<List<String>> answer(List<String> query, String version) {
    List<String> value =
        switch (query.get(0)) {
          case "INFO" -> List.of("redis_version:" + version + "\r\n");
          case "ACL" -> List.of("user default on nopass ~* &* +@all");
          case "CONFIG" -> List.of(query.getLast(), "");
          default -> List.of();
        };
    return new Answer<>(Optional.of(value), Optional.empty());
  }

  private static PrimaryView group() {
    DurableState.Primary saved =
        new DurableState.Primary(
            EngineFixture.NAME,
            MASTER,
            Epoch.ZERO,
            Epoch.ZERO,
            PrimarySettings.defaults(2),
            List.of(REPLICA),
            List.of());
    DurableState state =
        new DurableState(
            EngineFixture.ME, Epoch.ZERO, DurableState.Identity.DEFAULT, List.of(saved));
    return new EngineFixture(state).view().primaries().values().iterator().next();
  }
}
