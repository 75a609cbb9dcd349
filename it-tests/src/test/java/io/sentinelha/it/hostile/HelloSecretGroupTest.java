package io.sentinelha.it.hostile;

import static io.sentinelha.group.LocalGroup.NAME;
import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Waits;
import io.sentinelha.testkit.SharesCores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Authenticated hellos with real processes. */
@SharesCores
final class HelloSecretGroupTest {

  /** The launcher that the unprotected group runs, such as that of the last release. */
  private static final String OLD = System.getProperty("hello.old", Product.launcher());

  private static final String CHANNEL = "__sentinel__:hello";
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final String REQUIRED = "sentinel hello-secret " + SECRET;
  private static final String OPTIONAL = REQUIRED + "\nsentinel hello-auth optional";
  private static final long FORGERY_PAUSE_NANOS = 500_000_000;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  void aRunningGroupTurnsItOnAndFailsOverHalfwayThroughEachStep() throws Exception {
    try (ProcessGroup group =
            Product.patientGroup()
                .supervisors(ProcessGroup.alike(List.of(OLD, "{conf}")))
                .start(directory);
        SentinelWriter writer =
            new SentinelWriter(group, "key", Duration.ofMillis(20), Duration.ofMillis(100))) {
      for (String step : List.of(OPTIONAL, REQUIRED)) {
        restart(group, 0, step);
        killMaster(group, writer);
        restart(group, 1, step);
        restart(group, 2, step);
      }

      forgeriesChangeNothing(group);

      int written = writer.count();
      Waits.until("the client writes", () -> writer.count() > written);
    }
  }

  @Test
  void aBundledMasterHandsOverWhenItStopsButNotWhenAClientSaysSo() throws Exception {
    try (ProcessGroup group =
        Product.group(Product.PATIENT_MILLIS)
            .servers(List.of(Product.SERVER, Product.SERVER))
            .lines(REQUIRED)
            .start(directory)) {
      forgeriesChangeNothing(group);

      ServerProcess master = group.primary();
      Query.ok(master.port, "CONFIG", "SET", "shutdown-timeout", "60");
      assertThat(master.terminate(WAIT_MILLIS / 1_000)).isZero();

      assertThat(master.output()).contains("Another server is the master now");
      group.awaitSwitch(WAIT_MILLIS);
    }
  }

  private void restart(ProcessGroup group, int index, String lines) throws Exception {
    group.supervisors().get(index).terminate(WAIT_MILLIS / 1_000);
    Path conf = directory.resolve("supervisor" + index).resolve("sentinel.conf");
    List<String> edited = new ArrayList<>(Files.readAllLines(conf));
    edited.removeIf(line -> line.startsWith("sentinel hello-"));
    edited.add(lines);
    Files.write(conf, edited);
    group.replaceSupervisor(index, Product.SUPERVISOR);
    int port = group.supervisors().get(index).port;
    Waits.until("it runs", () -> Query.text(port, "PING").equals("PONG"));
    // After a stall on a shared machine, it would refuse failovers for 30 s.
    Query.ok(port, "SENTINEL", "DEBUG", "tilt-period", "1", "tilt-trigger", "" + WAIT_MILLIS);
    Waits.until(
        "it has a quorum", () -> Query.text(port, "SENTINEL", "CKQUORUM", NAME).startsWith("OK 3"));
  }

  /** Replication is asynchronous, so only writes that a replica had received must survive. */
  private static void killMaster(ProcessGroup group, SentinelWriter writer) throws Exception {
    ServerProcess old = group.primary();
    Waits.until("the client writes", () -> writer.count() > 0);
    SentinelWriter.Acknowledged last = writer.latest().orElseThrow();
    String key = writer.key(last.sequence());
    for (ServerProcess server : group.servers()) {
      if (server.isAlive() && !server.equals(old)) {
        Waits.until("it is replicated", () -> Query.text(server.port, "EXISTS", key).equals("1"));
      }
    }
    long killedAt = System.nanoTime();
    old.kill();

    int next = group.awaitSwitch(WAIT_MILLIS);

    // The leader gives clients the new address before it has ended the failover.
    for (ServerProcess supervisor : group.supervisors()) {
      Waits.until(
          "the failover has ended",
          () -> String.valueOf(next).equals(Query.master(supervisor.port).get("port")));
    }
    Waits.until("writes resume", () -> writer.firstElsewhere(old.port, killedAt).isPresent());
    assertThat(writer.missingOn(next))
        .noneMatch(write -> write.port() == old.port && write.sequence() <= last.sequence());
  }

  /** Publishes until every supervisor reports the sender, which shows that all have read it. */
  private static void forgeriesChangeNothing(ProcessGroup group) throws IOException {
    int master = group.primary().port;
    int other =
        group.servers().stream().filter(s -> s.port != master).findFirst().orElseThrow().port;
    List<List<String>> before = states(group);
    try (ServerSocketChannel listener = ServerSocketChannel.open()) {
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      listener.configureBlocking(false);
      int port = listener.socket().getLocalPort();
      String hello =
          "127.0.0.1,%d,%s,99,%s,127.0.0.1,%d,99".formatted(port, "e".repeat(40), NAME, other);

      Waits.until(
          "every supervisor reports the sender",
          () -> {
            LockSupport.parkNanos(FORGERY_PAUSE_NANOS); // A status is costly.
            Query.call(master, "PUBLISH", CHANNEL, hello);
            boolean isReported = true;
            for (ServerProcess supervisor : group.supervisors()) {
              String id = Query.text(supervisor.port, "SENTINEL", "MYID");
              Query.call(master, "PUBLISH", CHANNEL, "handover,1," + id + "," + NAME);
              isReported &=
                  Query.text(supervisor.port, "SENTINEL", "STATUS")
                      .contains("the hellos of 127.0.0.1:" + port + " are not signed");
            }
            return isReported;
          });

      assertThat(listener.accept()).isNull();
    }
    assertThat(states(group)).isEqualTo(before);
    for (ServerProcess supervisor : group.supervisors()) {
      assertThat(supervisor.output()).doesNotContain("+switchover", "+new-epoch 99", SECRET);
    }
  }

  private static List<List<String>> states(ProcessGroup group) throws IOException {
    List<List<String>> all = new ArrayList<>();
    for (ServerProcess supervisor : group.supervisors()) {
      Map<String, String> master = Query.master(supervisor.port);
      all.add(
          Stream.of("port", "config-epoch", "num-other-sentinels")
              .map(key -> master.getOrDefault(key, ""))
              .toList());
    }
    return all;
  }
}
