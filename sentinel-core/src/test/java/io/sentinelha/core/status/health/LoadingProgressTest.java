package io.sentinelha.core.status.health;

import static io.sentinelha.core.status.health.GroupOfThree.FIRST;
import static io.sentinelha.core.status.health.GroupOfThree.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.status.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoadingProgressTest {

  private static final String LOADING =
      "loading:1 loading_total_bytes:1000 loading_loaded_bytes:425 loading_loaded_perc:42.50"
          + " loading_eta_seconds:7";
  private static final String SYNCING = "master_sync_in_progress:1 master_sync_read_bytes:5300000";

  @Test
  void aLoadingMasterShowsItsProgress() {
    MasterFacts facts = new GroupOfThree("none").with(MASTER, LOADING).facts();

    assertThat(WriteFindings.of(facts))
        .extracting(Finding::text)
        .containsExactly(
            "the master refuses writes: it is loading its data from disk (42%, about 7 s left)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        LOADING + "|is loading its data from disk (42%, about 7 s left)",
        "loading:1|is loading its data from disk",
        SYNCING + " master_sync_total_bytes:-1|is in a full sync (5 MB received)",
        SYNCING + " master_sync_total_bytes:21000000|is in a full sync (5 of 20 MB received)"
      })
  void aReplicaShowsItsProgress(String fields, String progress) {
    MasterFacts facts =
        new GroupOfThree("none").with(FIRST, "master_link_status:down " + fields).facts();

    assertThat(facts.master().replicas())
        .flatMap(replica -> ReplicaFindings.of(facts, replica).stream().map(Finding::text).toList())
        .containsExactly("replica " + FIRST + " " + progress);
  }
}
