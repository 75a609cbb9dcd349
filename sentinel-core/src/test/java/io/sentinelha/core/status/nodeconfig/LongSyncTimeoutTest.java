package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.health.GroupOfThree;
import io.sentinelha.core.status.health.SwitchoverObjections;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LongSyncTimeoutTest {

  private static List<Precheck.Item> check(String pairs) {
    Map<String, String> settings = new HashMap<>();
    for (String pair : pairs.split(" ")) {
      settings.put(pair.split("=")[0], pair.split("=")[1]);
    }
    var master =
        new NodeReplies(
            GroupOfThree.MASTER, true, new NodeSettings(settings, NodeInfo.NONE), List.of());
    return new DriftFindings(new GroupOfThree("none").commands(), false, AcceptedDifferences.NONE)
        .precheck(master, List.of());
  }

  @Test
  void theDefaultGetsANoteWhoseRemedyKeepsTheWaitOfReads() {
    assertThat(check("sync-replicas=1 sync-replicas-timeout=10000 sync-reads-timeout=0"))
        .singleElement()
        .satisfies(note -> {
          assertThat(note.code()).isEqualTo("long-sync-timeout");
          assertThat(SwitchoverObjections.ofCheck(note)).isEmpty();
          assertThat(note.remedy())
              .containsSubsequence(
                  "set-server p sync-reads-timeout 10000",
                  "set-server p sync-replicas-timeout 2000");
        });
  }

  @Test
  void anOlderServerIsNotGivenADirectiveThatItLacks() {
    assertThat(check("sync-replicas=1 sync-replicas-timeout=3000"))
        .singleElement()
        .satisfies(note -> assertThat(note.remedy()).doesNotContain("sync-reads-timeout"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sync-replicas=1 sync-replicas-timeout=2000",
        "sync-replicas=0 sync-replicas-timeout=10000",
        "appendonly=yes"
      })
  void aShortOrUnusedTimeoutGetsNone(String settings) {
    assertThat(check(settings)).isEmpty();
  }
}
