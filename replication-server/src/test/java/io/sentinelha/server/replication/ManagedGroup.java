package io.sentinelha.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Position;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Report;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewChange;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** In-process servers, and the commands that a supervisor sends them in a view change. */
final class ManagedGroup implements AutoCloseable {

  static final String OK = "+OK\r\n";
  static final String DURABLE = "--sync-replicas 1 --appendonly yes";

  private final Path root;
  private final List<ReplicationTestNode> running = new ArrayList<>();
  private long epoch = 10;

  ManagedGroup(Path root) {
    this.root = root;
  }

  /** Starts a server with an append-only file, in the master role. */
  ReplicationTestNode start() throws Exception {
    return start(FreePorts.next(), DURABLE);
  }

  ReplicationTestNode start(int port, String directives) throws Exception {
    return start(port, directory(port), directives);
  }

  ReplicationTestNode start(int port, Path directory, String directives) throws Exception {
    String all = "--repl-ping-replica-period 3600 " + directives;
    ReplicationTestNode node =
        ReplicationTestNode.bundled(port, directory, all.strip().split(" ", -1));
    running.add(node);
    until(() -> node.info("loading").equals("0"));
    return node;
  }

  Path directory(int port) {
    return root.resolve(Integer.toString(port));
  }

  Path viewFile(ReplicationTestNode node) {
    return directory(node.port()).resolve("replication.view");
  }

  void stop(ReplicationTestNode node) throws IOException {
    if (running.remove(node)) {
      node.close();
    }
  }

  ReplicationTestNode restart(ReplicationTestNode node, String directives) throws Exception {
    stop(node);
    return start(node.port(), directives);
  }

  /** Directives of a server that starts as a replica. */
  static String replicaOf(ReplicationTestNode master) {
    return DURABLE + " --replicaof 127.0.0.1 " + master.port();
  }

  static void delete(Path tree) throws IOException {
    try (Stream<Path> files = Files.walk(tree)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  long epoch() {
    return epoch;
  }

  /** Collects promises for the next epoch. */
  ViewChange promise(ReplicationTestNode... servers) throws IOException {
    epoch++;
    Term term = new Term(epoch, servers[0].port());
    Map<String, Report> reports = new LinkedHashMap<>();
    List<Member> members = new ArrayList<>();
    for (ReplicationTestNode server : servers) {
      assertThat(server.line("REPLICATION PROMISE " + term)).isEqualTo(OK);
      reports.put(member(server).address(), report(server));
      members.add(member(server));
    }
    return new ViewChange(term, reports, new ReplicaSet(1, members), Set.of());
  }

  /** A whole view change, which the first server must be entitled to win. */
  void elect(ReplicationTestNode master, ReplicationTestNode... replicas) throws IOException {
    ViewChange change =
        promise(
            Stream.concat(Stream.of(master), Stream.of(replicas))
                .toArray(ReplicationTestNode[]::new));
    assertThat(change.setWithoutQuorum()).isEmpty();
    assertThat(change.isUpToDate(report(master))).isTrue();
    lead(change, master, replicas);
  }

  void lead(ViewChange change, ReplicationTestNode master, ReplicationTestNode... replicas)
      throws IOException {
    reconfigure(master, "NO ONE");
    assertThat(master.line("REPLICATION LEAD " + change.nextView() + " " + master.info("run_id")))
        .isEqualTo(OK);
    attach(master, replicas);
  }

  /** Points servers at the master, and waits until they have stored its view. */
  void attach(ReplicationTestNode master, ReplicationTestNode... replicas) throws IOException {
    for (ReplicationTestNode replica : replicas) {
      pointAt(master, replica);
    }
    for (ReplicationTestNode replica : replicas) {
      until(() -> isCaughtUp(replica, master));
    }
  }

  static boolean isCaughtUp(ReplicationTestNode replica, ReplicationTestNode master)
      throws IOException {
    return replica.info("replication_view").equals(master.info("replication_view"))
        && replica.info("replication_witness").equals("1")
        && replica.info("master_link_status").equals("up")
        && position(replica).equals(position(master));
  }

  void pointAt(ReplicationTestNode master, ReplicationTestNode replica) throws IOException {
    assertThat(whenLoaded(() -> reconfigure(replica, "127.0.0.1 " + master.port())))
        .contains("+OK");
    assertThat(whenLoaded(() -> replica.line("REPLICATION UNFENCE " + epoch))).isEqualTo(OK);
  }

  /** A replica that already has this master reconnects by itself, and may be loading its data. */
  private static String whenLoaded(Callable<String> request) {
    return polling().until(request, reply -> !reply.startsWith("-LOADING"));
  }

  String reconfigure(ReplicationTestNode server, String target) throws IOException {
    server.line("REPLICATION EPOCH " + epoch);
    server.line("MULTI");
    String queued = server.line("SLAVEOF " + target);
    String result = server.line("EXEC");
    return queued.startsWith("-LOADING") ? queued : result;
  }

  String fetch(ReplicationTestNode server, ReplicationTestNode source, Position wanted)
      throws IOException {
    return server.line(
        "REPLICATION FETCH %d 127.0.0.1 %d %d %s"
            .formatted(epoch, source.port(), wanted.offset(), wanted.history()));
  }

  static Member member(ReplicationTestNode server) throws IOException {
    return new Member(server.info("replication_member"), "127.0.0.1:" + server.port());
  }

  static View view(ReplicationTestNode server) throws IOException {
    return ViewText.view(server.info("replication_view")).orElseThrow();
  }

  static Position position(ReplicationTestNode server) throws IOException {
    return new Position(server.info("master_replid"), server.number("master_repl_offset"));
  }

  static Report report(ReplicationTestNode server) throws IOException {
    return new Report(
        server.info("replication_member"),
        ViewText.term(server.info("replication_promised")).orElseThrow(),
        ViewText.view(server.info("replication_view")),
        ViewText.rank(server.info("replication_rank")).orElseThrow(),
        position(server),
        server.number("replication_witness") == 1,
        server.number("replication_leading") == 1);
  }

  static void assertConfirms(ReplicationTestNode master) throws IOException {
    assertThat(master.line("INCR confirmed")).startsWith(":");
  }

  static void assertUnconfirmed(ReplicationTestNode master, String request) throws IOException {
    master.line("CONFIG SET sync-replicas-timeout 100");
    assertThat(master.line(request)).startsWith("-UNCONFIRMED");
    master.line("CONFIG SET sync-replicas-timeout 10000");
  }

  /** Like {@link ReplicationTestNode#until}, without a delay before the first attempt. */
  static void until(Callable<Boolean> condition) {
    polling().until(condition);
  }

  private static ConditionFactory polling() {
    return await()
        .atMost(ReplicationTestNode.PATIENCE)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10));
  }

  @Override
  public void close() throws IOException {
    for (ReplicationTestNode node : List.copyOf(running)) {
      stop(node);
    }
  }
}
