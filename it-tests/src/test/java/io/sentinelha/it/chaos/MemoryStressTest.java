package io.sentinelha.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/**
 * Loads a master and a replica in containers with a memory limit. Only {@code make memory-stress}
 * checks the time of PING, which needs an idle machine. The seed reproduces the requests and the
 * incidents, but not their timing.
 */
@SharesCores
final class MemoryStressTest {

  private static final long SEED = Long.getLong("stress.seed", 1);
  private static final long LIMIT_BYTES = Long.getLong("stress.mb", 256) << 20;

  /** In CI, about one incident of each kind. */
  private static final Duration LENGTH = Duration.ofSeconds(Soak.count("stress.seconds", 24, 600));

  private static final boolean IS_TIMED = System.getProperty("stress.seconds") != null;
  private static final String IMAGE = System.getProperty("stress.image", "");

  /** A replica must hold two such data sets in a full sync. */
  private static final long DATA_BYTES = LIMIT_BYTES / 8;

  /** Beside other tests, one burst at a time leaves them a core. */
  private static final int THREADS = IS_TIMED ? 4 : 1;

  private static final int CLIENTS = 2_000;
  private static final int SUBSCRIBERS = 50;
  private static final int SLOW_READERS = 5;
  private static final int MAX_STALLED = 4 * SUBSCRIBERS;
  private static final int INCIDENT_MILLIS = 3_000;
  private static final int PING_MILLIS = 50;
  private static final int SLOW_PING_MILLIS = 400;
  private static final int PATIENCE_MILLIS = 120_000;

  private enum Incident {
    WRITE_PAUSE,
    SNAPSHOTS,
    FULL_SYNC,
    AOF_ON_OR_OFF,
    STALLED_SUBSCRIBERS,
    SLOW_READERS
  }

  private final Map<String, Long> outcomes = new ConcurrentSkipListMap<>();
  private final Map<String, Long> slowestPingMillis = new ConcurrentSkipListMap<>();
  private final Queue<RespClient> stalled = new ArrayDeque<>();
  private long endNanos;

  @Test
  void bothServersStayInsideTheirLimitAndAnswer() throws Exception {
    String image = IMAGE.isEmpty() ? Images.make().supervisor() : IMAGE;
    try (LimitedServer master = new LimitedServer("master", image, LIMIT_BYTES);
        LimitedServer replica = new LimitedServer("replica", image, LIMIT_BYTES)) {
      master.start();
      replica.start();
      try {
        replicate(master, replica);
        load(master, replica);
        awaitEqualData(master, replica);
      } finally {
        for (LimitedServer server : List.of(master, replica)) {
          Files.writeString(Path.of("target", "stress-" + server.name + ".log"), server.output());
          System.out.printf("stress: the %s is %s%n", server.name, server.state());
        }
        System.out.printf(
            "stress: seed %d, %d MB, requests %s, slowest PING in ms %s%n",
            SEED, LIMIT_BYTES >> 20, outcomes, slowestPingMillis);
      }
    }
    assertThat(outcomes).containsKey("ok").doesNotContainKey("ERR");
    if (IS_TIMED) {
      assertThat(slowestPingMillis.values()).as("the slowest PINGs").allMatch(ms -> ms < 1_000);
    }
  }

  private static void replicate(LimitedServer master, LimitedServer replica) throws IOException {
    assertThat(replica.text("REPLICAOF " + master.address() + " " + LimitedServer.PORT))
        .startsWith("OK");
  }

  private void load(LimitedServer master, LimitedServer replica) throws Exception {
    Random random = new Random(SEED);
    List<Callable<Boolean>> tasks = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      StressClients clients =
          new StressClients(master, CLIENTS / THREADS, random.nextLong(), DATA_BYTES, outcomes);
      tasks.add(() -> sendRequests(clients));
    }
    endNanos = System.nanoTime() + LENGTH.toNanos();
    tasks.add(() -> ping(master));
    tasks.add(() -> ping(replica));
    tasks.add(() -> causeIncidents(master, replica, random));
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      CompletionService<Boolean> ended = new ExecutorCompletionService<>(threads);
      tasks.forEach(ended::submit);
      for (int i = 0; i < tasks.size(); i++) {
        ended.take().get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private boolean isRunning() {
    return System.nanoTime() - endNanos < 0 && !Thread.currentThread().isInterrupted();
  }

  private boolean sendRequests(StressClients clients) throws IOException {
    try (clients) {
      while (isRunning()) {
        clients.burst();
      }
    }
    return true;
  }

  /** Like a supervisor, it keeps one connection, which the server must not close. */
  private boolean ping(LimitedServer server) throws IOException, InterruptedException {
    try (RespClient client = server.connect()) {
      while (isRunning()) {
        long began = System.nanoTime();
        client.send("PING");
        client.receive(PATIENCE_MILLIS);
        long millis = (System.nanoTime() - began) / 1_000_000;
        slowestPingMillis.merge(server.name, millis, Math::max);
        if (millis >= SLOW_PING_MILLIS) {
          System.out.printf(
              "stress: %tT PING took %d ms on the %s%n",
              System.currentTimeMillis(), millis, server.name);
        }
        Thread.sleep(PING_MILLIS);
      }
    }
    return true;
  }

  /** Causes every kind of incident once before repeating any. */
  private boolean causeIncidents(LimitedServer master, LimitedServer replica, Random random)
      throws IOException, InterruptedException {
    List<Incident> deck = new ArrayList<>();
    try {
      while (isRunning()) {
        Thread.sleep(INCIDENT_MILLIS);
        if (deck.isEmpty()) {
          deck.addAll(List.of(Incident.values()));
          Collections.shuffle(deck, random);
        }
        Incident incident = deck.remove(0);
        System.out.printf("stress: %tT %s%n", System.currentTimeMillis(), incident);
        cause(incident, master, replica);
      }
    } finally {
      stalled.forEach(RespClient::close);
    }
    return true;
  }

  private void cause(Incident incident, LimitedServer master, LimitedServer replica)
      throws IOException {
    switch (incident) {
      case WRITE_PAUSE -> master.call("CLIENT PAUSE 1500 WRITE");
      case SNAPSHOTS -> {
        master.call("BGSAVE");
        replica.call("BGSAVE");
      }
      case FULL_SYNC -> {
        replica.call("REPLICAOF NO ONE"); // The master does not know its new replication ID.
        replicate(master, replica);
      }
      case AOF_ON_OR_OFF ->
          master.call(
              "CONFIG SET appendonly " + (master.info("aof_enabled").equals("1") ? "no" : "yes"));
      case STALLED_SUBSCRIBERS -> stall(master, SUBSCRIBERS, 1, "SUBSCRIBE", StressClients.CHANNEL);
      case SLOW_READERS -> stall(master, SLOW_READERS, 200, "GET", "string200000:0");
    }
  }

  /** Opens connections that repeat a request and never read. */
  private void stall(LimitedServer master, int clients, int times, String... request)
      throws IOException {
    for (int i = 0; i < clients; i++) {
      RespClient client = master.connect();
      stalled.add(client);
      try {
        for (int sent = 0; sent < times; sent++) {
          client.send(request);
        }
      } catch (IOException closed) {
        outcomes.merge("disconnected", 1L, Long::sum);
      }
    }
    while (stalled.size() > MAX_STALLED) {
      stalled.remove().close();
    }
  }

  private static void awaitEqualData(LimitedServer master, LimitedServer replica)
      throws IOException {
    Await.until(
        "the replica has caught up",
        PATIENCE_MILLIS,
        () ->
            replica.info("master_link_status").equals("up")
                && replica.info("master_repl_offset").equals(master.info("master_repl_offset")));
    assertThat(replica.text("DEBUG DIGEST"))
        .matches("\\p{XDigit}{40}")
        .isEqualTo(master.text("DEBUG DIGEST"));
    System.out.printf(
        "stress: equal data of %s after %s full syncs%n",
        master.info("used_memory_human"), master.info("sync_full"));
  }
}
