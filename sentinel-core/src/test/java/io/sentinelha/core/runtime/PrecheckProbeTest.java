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
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The checks before a switchover, right after a replica has restarted with a newer version. */
final class PrecheckProbeTest {

  private static final Endpoint MASTER = new Endpoint("10.0.0.1", 6379);
  private static final Endpoint REPLICA = new Endpoint("10.0.0.2", 6379);

  @Test
  void aReplicaIsReadAsSoonAsItsConnectionIsReplaced() {
    Set<List<String>> asked = ConcurrentHashMap.newKeySet();

    assertThat(findings(asked::add))
        .anyMatch(text -> text.contains("cannot load the dump of " + REPLICA + " (Redis 8.2.1)"))
        .noneMatch(text -> text.contains("not checked"));
  }

  @Test
  void aReplicaThatStaysAwayIsReportedAsNotChecked() {
    assertThat(findings(query -> true))
        .anyMatch(text -> text.contains("logins on " + REPLICA + " were not checked"));
  }

  private static List<String> findings(Predicate<List<String>> findsNoConnection) {
    PrecheckProbe probe =
        new PrecheckProbe(
            (node, words) -> {
              if (node.address().equals(MASTER)) {
                return completedFuture(answer(words, "7.0.15"));
              }
              return completedFuture(
                  findsNoConnection.test(words) ? Answer.none() : answer(words, "8.2.1"));
            });
    return probe.precheck(group(), Observations.NONE).join().stream()
        .map(item -> item.finding().text())
        .toList();
  }

  private static Answer<List<String>> answer(List<String> query, String version) {
    List<String> value =
        switch (query.get(0)) {
          case "INFO" -> List.of("redis_version:" + version + "\r\n");
          case "ACL" -> List.of("user default on nopass ~* &* +@all");
          case "CONFIG" -> List.of(query.get(query.size() - 1), "");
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
