package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Resources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * With the settings of docs/clients.md, no library hangs when the master's machine drops all
 * packets. Without them, a call waits for TCP to give up, which takes many minutes.
 */
final class VanishedMasterTest {

  private static final int DOWN_AFTER_MILLIS = Integer.getInteger("vanished.downAfter", 3_000);

  @RegisterExtension final Resources resources = new Resources();
  @TempDir private Path directory;

  @Test
  void everyLibraryWritesToTheNewMaster(TestReporter reporter) throws Exception {
    RemoteMaster master = new RemoteMaster(resources, directory);
    List<ServerProcess> replicas = List.of(master.startReplica());
    List<ContinuousWriter> writers =
        writers(master.startSupervisor(DOWN_AFTER_MILLIS, "none", replicas).port);
    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(ContinuousWriter::resetMeasurements);

    master.vanish();

    writers.forEach(ContinuousWriter::awaitWrite);
    writers.forEach(writer -> reporter.publishEntry(writer.toString()));
    assertThat(writers).allMatch(writer -> writer.longestCallMillis() < 30_000);
  }

  private List<ContinuousWriter> writers(int supervisor) throws IOException {
    ClientSetup setup = ClientSetup.of(supervisor, ReadFrom.PRIMARY);
    return List.of(
        writer("Jedis", Library.JEDIS.connect(setup)),
        // Reading from replicas makes the adapter use a MasterReplica connection.
        writer("Lettuce", Library.LETTUCE.connect(ClientSetup.of(supervisor, ReadFrom.REPLICAS))),
        writer("redis-py", Library.REDIS_PY.connect(setup)),
        writer("ioredis", NodeProgram.start("ioredis-timeouts.js", setup)),
        writer("node-redis", NodeProgram.start("node-redis-timeouts.js", setup)));
  }

  private ContinuousWriter writer(String name, SentinelClient client) {
    return resources.add(new ContinuousWriter(name, client));
  }
}
