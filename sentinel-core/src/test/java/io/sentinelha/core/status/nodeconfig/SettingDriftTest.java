package io.sentinelha.core.status.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.NodeInfo;
import io.sentinelha.core.status.nodeconfig.SettingDrift.NodeSettings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingDriftTest {

  private static final String INFO = "used_memory:500\r\ndb5:keys=1,expires=0\r\n";

  private static NodeSettings node(String changes) {
    Map<String, String> settings = new HashMap<>();
    String defaults = "maxmemory=0;maxmemory-policy=noeviction;databases=16;appendonly=no;save=;";
    for (String pair : (defaults + changes).split(";", -1)) {
      if (!pair.isEmpty()) {
        settings.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
      }
    }
    return new NodeSettings(settings, NodeInfo.parse(INFO));
  }

  @ParameterizedTest
  @CsvSource({
    "notify-keyspace-events=gxE, notify-keyspace-events=, false, notify-keyspace-events",
    "notify-keyspace-events=gxE, notify-keyspace-events=Egx, false, ''",
    "client-output-buffer-limit=slave 1, client-output-buffer-limit=replica 1, false, ''",
    "import-mode=no, '', false, ''",
    "masterauth=a;hz=10, masterauth=b;hz=20, false, ''",
    "min-replicas-to-write=1, min-replicas-to-write=0, false, min-replicas-to-write",
    "min-replicas-to-write=1, min-replicas-to-write=0, true, ''"
  })
  void onlyRelevantDifferencesCount(String master, String replica, boolean guarded, String names) {
    assertThat(
            String.join(
                " ",
                SettingDrift.between(node(master), node(replica), guarded).stream()
                    .map(SettingDrift.Difference::name)
                    .toList()))
        .isEqualTo(names);
  }

  @ParameterizedTest
  @CsvSource({
    "'', maxmemory=400, refuse writes",
    "'', maxmemory=600, ''",
    "'', maxmemory-policy=allkeys-lru, ''",
    "'', maxmemory=600;maxmemory-policy=volatile-lru, evict",
    "maxmemory=400;maxmemory-policy=allkeys-lru, maxmemory=400;maxmemory-policy=allkeys-lfu, ''",
    "maxmemory=900;maxmemory-policy=allkeys-lru, maxmemory=400;maxmemory-policy=allkeys-lru, evict",
    "'', databases=5, lacks a database",
    "'', databases=6, ''",
    "appendonly=yes, '', nothing to disk",
    "appendonly=yes, save=60 1, ''",
    "'', appendonly=yes, ''"
  })
  void dataLossIsPredicted(String master, String replica, String reason) {
    String loss = SettingDrift.dataLoss(node(master), node(replica)).orElse("");

    assertThat(loss).contains(reason);
    assertThat(loss.isEmpty()).isEqualTo(reason.isEmpty());
  }

  @Test
  void aMissingModuleIsADifferenceAndAnExtraOneIsNot() {
    NodeSettings withJson =
        new NodeSettings(Map.of(), NodeInfo.parse("module:name=ReJSON,ver=1\r\n"));

    assertThat(SettingDrift.between(withJson, node(""), false)).hasSize(1);
    assertThat(SettingDrift.between(node(""), withJson, false)).isEmpty();
  }

  @Test
  void aNodeThatRefusedConfigGetDiffersFromNothing() {
    NodeSettings unknown = new NodeSettings(Map.of(), NodeInfo.parse(INFO));

    assertThat(SettingDrift.between(node("appendonly=yes"), unknown, false)).isEmpty();
    assertThat(SettingDrift.dataLoss(node("appendonly=yes"), unknown)).isEmpty();
  }

  @Test
  void theStopOfASourceIsNeitherSpreadNorUndone() {
    SettingDrift.NodeSettings stopped =
        new SettingDrift.NodeSettings(Map.of("min-replicas-to-write", "1000000"), NodeInfo.NONE);
    SettingDrift.NodeSettings usual =
        new SettingDrift.NodeSettings(Map.of("min-replicas-to-write", "0"), NodeInfo.NONE);

    assertThat(SettingDrift.between(stopped, usual, false)).isEmpty();
    assertThat(SettingDrift.between(usual, stopped, false)).isEmpty();
  }
}
