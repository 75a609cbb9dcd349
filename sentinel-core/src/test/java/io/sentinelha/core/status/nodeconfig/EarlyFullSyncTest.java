package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.AcceptedDifferences;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.Precheck;
import io.sentinelha.core.status.health.GroupOfThree;
import io.sentinelha.core.status.nodeconfig.DriftFindings.NodeReplies;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings with which a restarted master reaches its replicas before the supervisors do. */
final class EarlyFullSyncTest {

  private static final String REDIS = "redis_version:7.0.15";
  private static final String NO_DELAY = "repl-diskless-sync-delay=0";

  private final DriftFindings checks =
      new DriftFindings(new GroupOfThree("none").commands(), false, AcceptedDifferences.NONE);

  /** A server with the defaults of Redis 7, apart from these changes. */
  private static NodeReplies node(Endpoint at, boolean isPromotable, String info, String changes) {
    Map<String, String> settings = new HashMap<>();
    String all =
        "appendonly=no repl-diskless-sync=yes repl-diskless-sync-delay=5"
            + " repl-diskless-sync-max-replicas=0 ";
    for (String pair : (all + changes).split(" ")) {
      settings.put(pair.split("=")[0], pair.split("=")[1]);
    }
    return new NodeReplies(
        at, isPromotable, new NodeSettings(settings, NodeInfo.parse(info)), List.of());
  }

  private List<Precheck.Item> notes(NodeReplies master, NodeReplies replica) {
    return checks.precheck(master, List.of(replica)).stream()
        .filter(item -> item.code().equals("early-full-sync"))
        .toList();
  }

  private List<Precheck.Item> notesIfBothHave(String info, String changes) {
    return notes(
        node(GroupOfThree.MASTER, true, info, changes),
        node(GroupOfThree.FIRST, true, info, changes));
  }

  @ParameterizedTest
  @CsvSource({
    "repl-diskless-sync, no, yes",
    "repl-diskless-sync-delay, 0, 5",
    "repl-diskless-sync-delay, 4, 5",
    "repl-diskless-sync-max-replicas, 1, 0"
  })
  void theNoteNamesTheSettingAndChangesOnlyThat(String name, String value, String safe) {
    assertThat(notesIfBothHave(REDIS, name + "=" + value))
        .singleElement()
        .satisfies(note -> {
          assertThat(note.blocks()).isFalse();
          assertThat(note.text()).endsWith(": " + name + " " + value + " on 10.0.0.1:6379");
          assertThat(note.remedy()).endsWith(": sentinel set-server p " + name + " " + safe);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "repl-diskless-sync-delay=5",
    "repl-diskless-sync-max-replicas=2",
    "repl-diskless-sync=no appendonly=yes"
  })
  void aGroupThatIsProtectedGetsNoNote(String changes) {
    assertThat(notesIfBothHave(REDIS, changes)).isEmpty();
  }

  @Test
  void aReplicaGetsTheDelayAtItsPromotionAndSoNoNote() {
    NodeReplies master = node(GroupOfThree.MASTER, true, REDIS, "");

    assertThat(notes(master, node(GroupOfThree.FIRST, true, REDIS, NO_DELAY))).isEmpty();
  }

  @Test
  void bundledServersGetTheNoteOnlyWithSnapshots() {
    String bundled = REDIS + "\r\natomicvar_api:java";

    assertThat(notesIfBothHave(bundled, NO_DELAY)).isEmpty();
    assertThat(notesIfBothHave(bundled, NO_DELAY + " save=60")).hasSize(1);
  }

  @Test
  void aServerThatHidesItsSettingsGetsNoNote() {
    NodeReplies silent =
        new NodeReplies(
            GroupOfThree.MASTER,
            true,
            new NodeSettings(Map.of(), NodeInfo.parse(REDIS)),
            List.of());

    assertThat(notes(silent, silent)).isEmpty();
  }
}
