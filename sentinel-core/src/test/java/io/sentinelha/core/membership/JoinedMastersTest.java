package io.sentinelha.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.PrimarySettings;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class JoinedMastersTest {
  @Test
  void aMasterThatTheClusterAlsoMonitorsIsNotReAdded() {
    Map<String, String> own = Map.of("same", "h 1", "same\nquorum", "1", "elsewhere", "h 2");
    Map<String, String> joined = Map.of("same", "h 1", "same\nquorum", "2", "elsewhere", "h 3");
    Map<String, String> kept = SharedMasters.alike(own, joined);
    assertThat(SharedMasters.events(own, kept)).containsExactly(new Event.Remove(0, "elsewhere"));
    assertThat(SharedMasters.events(kept, joined))
        .hasSize(2)
        .contains(new Event.Set(0, "same", List.of("quorum", "2")));
  }

  @Test
  void aReAddedMasterKeepsItsScript() {
    assertThat(SharedMasters.scripts("m", PrimarySettings.defaults(1).withReconfigScript("/vip")))
        .containsExactly(new Event.Set(0, "m", List.of("client-reconfig-script", "/vip")));
  }

  @Test
  void aFormerMasterInTheListDoesNotReplaceThePresentOne() {
    SortedMap<String, String> listed = new TreeMap<>(Map.of("m", "h 1"));
    Endpoint now = new Endpoint("h", 2);

    assertThat(SharedMasters.moved(listed, "m", now, List.of(new Endpoint("h", 1))))
        .containsEntry("m", "h 2");
    assertThat(SharedMasters.moved(listed, "m", now, List.of(new Endpoint("h", 3))))
        .as("another group of the same name")
        .containsEntry("m", "h 1");
  }
}
