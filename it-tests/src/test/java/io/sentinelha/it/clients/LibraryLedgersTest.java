package io.sentinelha.it.clients;

import static io.sentinelha.group.LocalGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.DataServers;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Resources;
import io.sentinelha.it.proxy.Switchovers;
import io.sentinelha.testkit.SharesCores;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Libraries write plainly, in pipelines and in transactions, with Sentinel support and through the
 * proxy, while the group has faults. In a lossless group, no call that returns normally is lost.
 *
 * <p>CI runs PHP and Go through one fault of three kinds. {@code make libraries-check} runs all
 * libraries at both levels. What each one has shown is in {@code target/libraries-LEVEL.txt}.
 */
@SharesCores
final class LibraryLedgersTest {

  private static final int ROUNDS = Soak.count("libraries.rounds", 1, 5);
  private static final int STARTING_AT_ONCE = 8;
  private static final int WAIT_MILLIS = 120_000;
  private static final int FROZEN_DOWN_AFTER_MILLIS = 5_000;

  /** A library that retries may not return until a fault is over. */
  private static final int RETRYING_MILLIS = 3_000;

  private static final List<LedgerLibrary> LIBRARIES =
      Soak.choose(
          List.of(
              LedgerLibrary.PHPREDIS,
              LedgerLibrary.PREDIS,
              LedgerLibrary.LARAVEL,
              LedgerLibrary.GO_REDIS_5),
          LedgerLibrary.installed());

  /** As from {@code sentinel init}, without the cost of syncing each write to the disk. */
  private static final String LOSSLESS_SERVER =
      "--appendonly yes --sync-replicas 1 --sync-requires-term yes --sync-replicas-timeout 2000"
          + " --sync-reads-timeout 10000";

  @RegisterExtension final Resources resources = new Resources();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<LedgerWriter> writers = new ArrayList<>();

  private interface Fault {
    void run(ProcessGroup group) throws IOException, InterruptedException;
  }

  static List<String> levels() {
    List<String> all =
        List.of(System.getProperty("libraries.levels", "lossless,guarded").split(","));
    return Soak.choose(List.of("lossless"), all);
  }

  @ParameterizedTest
  @MethodSource("levels")
  void librariesResumeAfterEachFaultAndLoseOnlyWhatTheLevelAllows(String level) throws Exception {
    boolean lossless = level.equals("lossless");
    LedgerLibrary.buildGoProgram();
    ProcessGroup group =
        resources.add(
            Product.patientGroup()
                .failoverTimeout(WAIT_MILLIS)
                .servers(
                    lossless
                        ? DataServers.BUNDLED.commands(LOSSLESS_SERVER.split(" "))
                        : ProcessGroup.REDIS_SERVERS)
                .start(directory));
    // Not in the files: on a busy machine, a lossless group's first election can move the master.
    set(group, "write-safety", level);
    startWriters(group);
    heal(group);

    run(group, "switchover", ROUNDS, LibraryLedgersTest::switchOver);
    run(group, "stall", 1, this::stallReplicas);
    run(group, "crash", ROUNDS, this::crash);
    run(group, "freeze", Soak.choose(0, 1), LibraryLedgersTest::freeze);

    List<String> report = new ArrayList<>();
    List<String> losses = new ArrayList<>();
    for (LedgerWriter writer : writers) {
      writer
          .audit(group.primary().port)
          .forEach((fault, tally) -> {
            report.add(writer.name + ", " + fault + ": " + tally);
            if (!tally.lost().isEmpty() && (lossless || fault.equals("switchover"))) {
              losses.add(writer.name + ", " + fault + ": " + tally.lost());
            }
          });
    }
    Files.write(Path.of("target", "libraries-" + level + ".txt"), report);
    assertThat(losses).as("calls that have returned normally, and are lost").isEmpty();
  }

  private void startWriters(ProcessGroup group) throws Exception {
    int port = group.startProxyProcess(List.of(Product.launcher())).port;
    ClientSetup direct = ClientSetup.of(group, ReadFrom.PRIMARY);
    ClientSetup proxied = ClientSetup.of(port, ReadFrom.PRIMARY);
    List<Callable<LedgerWriter>> starts = new ArrayList<>();
    for (LedgerLibrary library : LIBRARIES) {
      for (LedgerLibrary.Shape shape : library.shapes()) {
        if (library.hasSentinelSupport()) {
          starts.add(() -> register(new LedgerWriter(library, shape, direct, false)));
        }
        starts.add(() -> register(new LedgerWriter(library, shape, proxied, true)));
      }
    }
    ExecutorService threads = Executors.newFixedThreadPool(STARTING_AT_ONCE);
    try {
      for (Future<LedgerWriter> started : threads.invokeAll(starts)) {
        writers.add(started.get());
      }
    } finally {
      threads.shutdown();
    }
    writers.forEach(LedgerWriter::start);
    awaitWrites();
  }

  private synchronized LedgerWriter register(LedgerWriter writer) {
    return resources.add(writer);
  }

  private void run(ProcessGroup group, String name, int rounds, Fault fault)
      throws IOException, InterruptedException {
    for (int round = 0; round < rounds; round++) {
      writers.forEach(writer -> writer.during(name));
      System.out.println(name + " " + (round + 1) + " of " + rounds);
      fault.run(group);
      awaitWrites();
      if (Soak.isOn() || !name.equals("crash")) { // In CI, the crash is the last fault.
        heal(group);
      }
    }
  }

  /** On a small machine, the writers would starve a server that starts. */
  private void heal(ProcessGroup group) throws IOException, InterruptedException {
    writers.forEach(writer -> writer.setPaused(true));
    for (ServerProcess server : group.servers()) {
      if (!server.isAlive()) {
        server.restart();
        Await.until(
            server.name() + " has started",
            WAIT_MILLIS,
            () -> Query.text(server.port, "PING").equals("PONG"));
      }
    }
    group.heal();
    writers.forEach(writer -> writer.setPaused(false));
    awaitWrites();
  }

  private Map<LedgerWriter, Integer> nextCalls() {
    return writers.stream().collect(Collectors.toMap(writer -> writer, LedgerWriter::next));
  }

  private void awaitWrites() {
    nextCalls()
        .forEach((writer, id) ->
            Await.until(writer.name + " writes", WAIT_MILLIS, () -> writer.hasWrittenSince(id)));
  }

  private static void switchOver(ProcessGroup group) throws IOException {
    Switchovers.perform(group.supervisors().get(0), 1, "TIMEOUT", "50000");
    group.awaitSwitch(WAIT_MILLIS);
  }

  private static List<ServerProcess> pauseReplicas(ProcessGroup group)
      throws IOException, InterruptedException {
    List<ServerProcess> replicas = new ArrayList<>(group.servers());
    replicas.remove(group.primary());
    for (ServerProcess replica : replicas) {
      replica.pause();
    }
    return replicas;
  }

  /** A lossless master first leaves writes unconfirmed. At both levels, it then refuses them. */
  private void stallReplicas(ProcessGroup group) throws IOException, InterruptedException {
    List<ServerProcess> replicas = pauseReplicas(group);
    Await.until(
        "the master refuses writes",
        WAIT_MILLIS,
        () -> "0".equals(Query.info(group.primary().port).get("min_slaves_good_slaves")));
    nextCalls()
        .forEach((writer, id) ->
            Await.until(
                writer.name + " is refused",
                WAIT_MILLIS,
                () -> writer.hasEnded(id) || writer.hasBeenCallingFor(RETRYING_MILLIS)));
    for (ServerProcess replica : replicas) {
      replica.resume();
    }
  }

  /**
   * The worst moment: the replicas will find writes in their sockets for which a lossless master
   * has sent no reply.
   */
  private void crash(ProcessGroup group) throws IOException, InterruptedException {
    List<ServerProcess> replicas = pauseReplicas(group);
    nextCalls()
        .forEach((writer, id) ->
            Await.until(
                writer.name + " calls",
                WAIT_MILLIS,
                () -> writer.hasEnded(id) || writer.hasBeenCallingFor(100)));
    group.primary().kill();
    for (ServerProcess replica : replicas) {
      replica.resume();
    }
    group.awaitSwitch(WAIT_MILLIS);
  }

  /** The master wakes up after it has been replaced, with requests in its sockets. */
  private static void freeze(ProcessGroup group) throws IOException, InterruptedException {
    ServerProcess master = group.primary();
    master.pause();
    set(group, "down-after-milliseconds", FROZEN_DOWN_AFTER_MILLIS);
    group.awaitSwitch(WAIT_MILLIS);
    set(group, "down-after-milliseconds", Product.PATIENT_MILLIS);
    master.resume();
    group.heal();
  }

  private static void set(ProcessGroup group, String name, Object value) throws IOException {
    for (ServerProcess supervisor : group.supervisors()) {
      Query.ok(supervisor.port, "SENTINEL", "SET", NAME, name, value.toString());
    }
  }
}
