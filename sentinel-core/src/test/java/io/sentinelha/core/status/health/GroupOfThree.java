package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.machine.EngineFixture;
import io.sentinelha.core.engine.model.OffsetLog;
import io.sentinelha.core.status.Observations;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.whatif.Confirmations;
import io.sentinelha.quorum.view.Member;
import io.sentinelha.quorum.view.Rank;
import io.sentinelha.quorum.view.ReplicaSet;
import io.sentinelha.quorum.view.Term;
import io.sentinelha.quorum.view.View;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One supervisor's view of a master and two replicas, from INFO replies that a test can amend. */
public final class GroupOfThree {

  public static final Endpoint MASTER = EngineFixture.MASTER;
  public static final Endpoint FIRST = new Endpoint("10.0.0.2", 6379);
  public static final Endpoint SECOND = new Endpoint("10.0.0.3", 6379);

  private static final String STREAM = "a".repeat(40);
  private static final long OFFSET = 1_000;
  private static final List<Endpoint> NODES = List.of(MASTER, FIRST, SECOND);

  final EngineFixture engine = EngineFixture.fresh();

  private final Map<Endpoint, String> fields = new HashMap<>();
  private final Map<Endpoint, String> lines = new HashMap<>();
  private final Set<Endpoint> stopped = new HashSet<>();
  private final boolean isBundled;

  /** A lossless group has bundled servers. */
  public GroupOfThree(String writeSafety) {
    isBundled = writeSafety.equals("lossless");
    set("quorum", "1", "write-safety", writeSafety);
    engine.reach(MASTER);
    engine.answerInfo(MASTER, info(MASTER));
    engine.reach(FIRST);
    engine.reach(SECOND);
  }

  GroupOfThree set(String... options) {
    engine.ask(id -> new Event.Set(id, EngineFixture.NAME, List.of(options)));
    return this;
  }

  /** Adds fields, separated by spaces, to a node's INFO. */
  GroupOfThree with(Endpoint node, String more) {
    fields.put(node, more);
    return this;
  }

  /** Changes how the master lists a replica, from its state on. */
  GroupOfThree listing(Endpoint replica, String state) {
    lines.put(replica, state);
    return this;
  }

  /** The node's process ends, and its port refuses connections. */
  GroupOfThree without(Endpoint node) {
    polled();
    stopped.add(node);
    engine.closed(engine.channel(node), Event.Cause.REFUSED);
    // A link that has worked counts as lost only when the next attempt fails too.
    after(500);
    engine.closed(engine.channel(node), Event.Cause.REFUSED);
    return this;
  }

  GroupOfThree restarted(Endpoint node) {
    stopped.remove(node);
    engine.advance(500);
    engine.reach(node);
    return with(node, "run_id:" + "f".repeat(40));
  }

  /** Adds a connected supervisor on the node's machine, which never answers a PING. */
  GroupOfThree withSupervisorOn(Endpoint node) {
    engine.feed(
        new Event.HelloTold(
            "%s,26379,%s,0,%s,%s,6379,0"
                .formatted(node.host(), "b".repeat(40), EngineFixture.NAME, MASTER.host())));
    engine.connect(new Endpoint(node.host(), 26379));
    return this;
  }

  /** Advances time, while the running nodes answer PING. */
  GroupOfThree after(long millis) {
    for (long passed = 0; passed < millis; passed += 100) {
      engine.advance(100);
      NODES.stream()
          .filter(node -> !stopped.contains(node))
          .map(engine::channel)
          .map(open -> new Event.PingAnswered(open.link(), open.attempt(), Event.PingReply.PONG))
          .forEach(engine::feed);
    }
    return this;
  }

  /** Five seconds ago, the master had half of its present offset. */
  public RemedyCommands commands() {
    return facts().commands();
  }

  /** Lets each running node answer INFO. */
  GroupOfThree polled() {
    NODES.stream()
        .filter(node -> !stopped.contains(node))
        .forEach(node -> engine.answerInfo(node, info(node)));
    return this;
  }

  MasterFacts facts(Observations.Network network) {
    polled();
    Observations observed =
        new Observations(
            "",
            true,
            Map.of(),
            Map.of(),
            n -> Optional.empty(),
            List.of(),
            network,
            Map.of(),
            false);
    return new MasterFacts(engine.view(), engine.master(), engine.now(), observed);
  }

  MasterFacts facts() {
    polled();
    OffsetLog log =
        new OffsetLog(STREAM, List.of(new OffsetLog.Sample(engine.now() - 5_000, OFFSET / 2)));
    Observations observed =
        Observations.NONE.with(
            new Confirmations.Evidence(Map.of(EngineFixture.NAME, log), Map.of()));
    return new MasterFacts(engine.view(), engine.master(), engine.now(), observed);
  }

  private String info(Endpoint node) {
    String common =
        "run_id:%s master_replid:%s master_repl_offset:%s"
            .formatted(id(node).repeat(40), STREAM, OFFSET);
    String role =
        node.equals(MASTER)
            ? "role:master connected_slaves:2 " + line(0, FIRST) + " " + line(1, SECOND)
            : "role:slave master_host:10.0.0.1 master_port:6379 master_link_status:up slave_repl_offset:"
                + OFFSET;
    String all =
        String.join(
            " ", common, role, isBundled ? member(node) : "", fields.getOrDefault(node, ""));
    return all.replace(" ", "\r\n");
  }

  private String line(int number, Endpoint replica) {
    return "slave%s:ip=%s,port=6379,state=%s"
        .formatted(
            number,
            replica.host(),
            lines.getOrDefault(replica, "online,offset=" + OFFSET + ",lag=0"));
  }

  private static String id(Endpoint node) {
    return Integer.toString(1 + NODES.indexOf(node));
  }

  private static String member(Endpoint node) {
    Term term = new Term(3, 7);
    ReplicaSet set =
        new ReplicaSet(1, NODES.stream().map(n -> new Member(id(n), n.toString())).toList());
    return ("atomicvar_api:java hand_over_on_shutdown:1 replication_member:%s replication_promised:%s"
            + " replication_view:%s replication_rank:%s replication_witness:1 replication_leading:%s")
        .formatted(
            id(node),
            term,
            new View(1, term, 0, List.of(set)),
            new Rank(1, term, OFFSET),
            node.equals(MASTER) ? 1 : 0);
  }
}
