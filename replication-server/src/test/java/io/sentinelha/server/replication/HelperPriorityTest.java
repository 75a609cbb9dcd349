package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any busy process can starve a low-priority thread, so no write may wait for one. */
final class HelperPriorityTest {

  @Test
  void noThreadOfAFullSyncHasLowPriority(@TempDir Path first, @TempDir Path second)
      throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (TestServer master = new TestServer(first, "--appendonly", "yes");
        TestServer replica =
            new TestServer(second, "--appendonly", "yes", "--sync-replicas", "1")) {
      master.line("CONFIG SET sync-replicas 1");
      replica.line("REPLICAOF 127.0.0.1 " + master.port());
      TestServer.eventually(() -> master.line("SET k v").equals("+OK\r\n"));

      Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
      started.removeAll(before);
      assertThat(started).extracting(Thread::getName).contains("snapshot", "transfer");
      assertThat(started)
          .filteredOn(thread -> thread.getPriority() < Thread.NORM_PRIORITY)
          .isEmpty();
    }
  }
}
