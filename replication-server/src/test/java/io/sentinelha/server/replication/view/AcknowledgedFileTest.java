package io.sentinelha.server.replication.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.Term;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AcknowledgedFileTest {

  @Test
  void aRecordWrittenDuringASyncGetsTheNextOne(@TempDir Path directory) {
    Queue<Runnable> syncs = new ArrayDeque<>();
    AcknowledgedFile file = new AcknowledgedFile();
    Rank first = new Rank(1, new Term(2, 3), 10);
    file.write(directory, "a", first);
    file.sync(syncs::add);
    file.write(directory, "a", first.at(20));
    file.sync(syncs::add);
    assertThat(syncs).hasSize(1);

    syncs.remove().run();
    file.sync(syncs::add);
    assertThat(syncs).hasSize(1);

    syncs.remove().run();
    file.sync(syncs::add);
    assertThat(syncs).as("an idle server syncs nothing").isEmpty();
    file.close();
  }
}
