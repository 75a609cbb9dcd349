package io.sentinelha.server.warmup;

import static io.sentinelha.server.replication.ReplicationTestNode.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.ScratchServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicaWarmUpTest {

  /** Enough for every command of the workload, and for a second scratch server. */
  private static final int STEPS = 16;

  private static final ReplicaWarmUp.Pace SHORT =
      new ReplicaWarmUp.Pace(Duration.ZERO, STEPS, false);
  private static final ReplicaWarmUp.Pace ENDLESS =
      new ReplicaWarmUp.Pace(Duration.ZERO, Integer.MAX_VALUE, true);

  @TempDir Path directory;

  private final AtomicInteger openTargets = new AtomicInteger();

  @Test
  void theReplicaKeepsItsDataStatisticsFilesAndOffset() throws Exception {
    try (DataServer master = start("master", "--repl-ping-replica-period", "3600");
        RawClient writer = new RawClient(master.listen());
        DataServer replica = start("replica", "--replicaof", "127.0.0.1", "" + master.port());
        RawClient reader = new RawClient(replica.listen())) {
      until(() -> reader.info("master_link_status").equals("up"));
      writer.call("SET", "key", "real");
      until(() -> reader.call("GET", "key").contains("real"));
      reader.expect("+OK\r\n", "SAVE");
      Map<String, String> before = observe(reader);

      try (ReplicaWarmUp warmUp = new ReplicaWarmUp(replica::needsWarmUp, this::scratch, SHORT)) {
        warmUp.start();
        until(() -> !warmUp.isRunning());
        assertThat(warmUp.steps()).isEqualTo(STEPS);
      }

      assertThat(observe(reader)).isEqualTo(before);
      assertThat(reader.call("GET", "key")).contains("real");
      assertThat(openTargets).hasValue(0);
    }
  }

  private Map<String, String> observe(RawClient server) throws IOException {
    Map<String, String> seen = new TreeMap<>();
    List<String> info = server.call("INFO", "everything").lines().toList();
    for (String field :
        List.of(
            "db0",
            "master_repl_offset",
            "total_connections_received",
            "keyspace_hits",
            "keyspace_misses",
            "rdb_changes_since_last_save",
            "number_of_cached_scripts",
            "cmdstat_set",
            "cmdstat_get")) {
      seen.put(
          field,
          info.stream().filter(line -> line.startsWith(field + ":")).findAny().orElseThrow());
    }
    try (Stream<Path> files = Files.walk(directory.resolve("replica"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        seen.put(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return seen;
  }

  @Test
  void theScratchServerNeedsItsPasswordAndCannotWriteFiles() throws Exception {
    try (ScratchServer scratch = ScratchServer.start();
        RawClient client = new RawClient(scratch.port())) {
      assertThat(client.call("DBSIZE")).startsWith("-NOAUTH");
      client.expect("+OK\r\n", "AUTH", scratch.password());
      assertThat(client.call("CONFIG", "GET", "bind")).containsPattern("\n(127|0:0|::1)");
      assertThat(client.info("repl_backlog_active")).isEqualTo("1");
      assertThat(client.call("SAVE")).startsWith("-ERR");
    }
  }

  @Test
  void aPromotionClosesTheScratchServerAndADemotionResumes() throws Exception {
    AtomicBoolean isReplica = new AtomicBoolean(true);
    try (ReplicaWarmUp warmUp = new ReplicaWarmUp(isReplica::get, this::scratch, ENDLESS)) {
      warmUp.start();
      until(() -> warmUp.steps() > 0);

      isReplica.set(false);
      until(() -> openTargets.get() == 0);
      int steps = warmUp.steps();

      isReplica.set(true);
      until(() -> warmUp.steps() > steps);
    }
    until(() -> openTargets.get() == 0);
  }

  @Test
  void neitherAStartNorAStopWaitsForIt() {
    CompletableFuture<Boolean> asked = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    ReplicaWarmUp.TargetFactory stuck =
        () -> {
          asked.complete(true);
          released.join();
          throw new IOException("no port");
        };
    ReplicaWarmUp warmUp = new ReplicaWarmUp(() -> true, stuck, SHORT);

    warmUp.start();
    until(asked::isDone);
    warmUp.close();

    assertThat(warmUp.isRunning()).isTrue();
    released.complete(true);
    until(() -> !warmUp.isRunning());
  }

  private DataServer start(String name, String... options) throws Exception {
    String home = Files.createDirectory(directory.resolve(name)).toString();
    List<String> all =
        new ArrayList<>(List.of("--port", "0", "--dir", home, "--repl-diskless-sync-delay", "0"));
    all.addAll(List.of(options));
    return DataServer.start(ServerConfig.of(all), status -> {});
  }

  private ReplicaWarmUp.Target scratch() throws IOException {
    ScratchServer server = ScratchServer.start();
    openTargets.incrementAndGet();
    return new ReplicaWarmUp.Target() {
      @Override
      public int port() {
        return server.port();
      }

      @Override
      public String password() {
        return server.password();
      }

      @Override
      public void close() {
        server.close();
        openTargets.decrementAndGet();
      }
    };
  }
}
