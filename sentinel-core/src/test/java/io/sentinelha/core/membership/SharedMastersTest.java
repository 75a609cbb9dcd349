package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Credentials;
import io.sentinelha.core.engine.DurableState;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.PrimarySettings;
import io.sentinelha.quorum.Epoch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members monitor the agreed masters with the same options. */
final class SharedMastersTest {

  private static final Endpoint AT = new Endpoint("::1", 6379);

  private static SortedMap<String, String> shared(PrimarySettings settings) {
    return SharedMasters.of(
        List.of(
            new DurableState.Primary(
                "m", AT, Epoch.ZERO, Epoch.ZERO, settings, List.of(), List.of())));
  }

  @Test
  void aNewMemberReceivesAllSettings() {
    PrimarySettings settings =
        PrimarySettings.defaults(2)
            .withDownAfterMillis(5_000)
            .withGuard(new Guard(1, 20))
            .withAuth(Credentials.NONE.withPassword("a b"))
            .withRenamedCommands(Map.of("CONFIG", "C1"));
    assertThat(SharedMasters.events(Map.of(), shared(settings)))
        .containsExactlyInAnyOrder(
            new Event.Monitor(0, "m", AT, 2),
            new Event.Set(0, "m", List.of("quorum", "2")),
            new Event.Set(0, "m", List.of("down-after-milliseconds", "5000")),
            new Event.Set(0, "m", List.of("min-replicas-to-write", "1")),
            new Event.Set(0, "m", List.of("min-replicas-max-lag", "20")),
            new Event.Set(0, "m", List.of("auth-pass", "a b")),
            new Event.Set(0, "m", List.of("rename-command", "CONFIG", "C1")))
        .first()
        .isInstanceOf(Event.Monitor.class);
  }

  @Test
  void onlyChangedSettingsAreApplied() {
    SortedMap<String, String> before = shared(PrimarySettings.defaults(2));
    SortedMap<String, String> after = new TreeMap<>(before);
    SharedMasters.set(new Event.Set(0, "m", List.of("Quorum", "3", "rename-command", "a", "b")))
        .forEach((key, text) -> after.put(key, text.orElseThrow()));
    assertThat(SharedMasters.events(before, after))
        .containsExactly(
            new Event.Set(0, "m", List.of("quorum", "3")),
            new Event.Set(0, "m", List.of("rename-command", "A", "b")));
  }

  @Test
  void whatIsRemovedGoesWithItsOptions() {
    SortedMap<String, String> before = shared(PrimarySettings.defaults(2));
    assertThat(SharedMasters.remove("m", before))
        .isEqualTo(new TreeMap<>(Map.of("m", Optional.empty(), "m\nquorum", Optional.empty())));
    assertThat(SharedMasters.events(before, Map.of())).containsExactly(new Event.Remove(0, "m"));
  }

  @Test
  void bothNamesOfAnOptionAreOneKey() {
    assertThat(
            SharedMasters.set(
                new Event.Set(0, "m", List.of("primary-reboot-down-after-period", "1"))))
        .containsOnlyKeys("m\nmaster-reboot-down-after-period");
  }
}
