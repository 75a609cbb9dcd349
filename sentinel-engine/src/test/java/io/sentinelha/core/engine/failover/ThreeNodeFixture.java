package io.sentinelha.core.engine.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.core.engine.Effect;
import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.EngineReply;
import io.sentinelha.core.engine.Event;
import io.sentinelha.core.engine.Event.PingReply;
import io.sentinelha.core.engine.machine.EngineFixture;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A single supervisor with a master and two replicas whose replies the test scripts. */
final class ThreeNodeFixture {

  static final Endpoint FIRST = new Endpoint("10.0.0.2", 6379);
  static final Endpoint SECOND = new Endpoint("10.0.0.3", 6379);
  static final List<Endpoint> REPLICAS = List.of(FIRST, SECOND);
  static final String LINKED = "master_link_status:up";
  static final String UNLINKED = "master_link_status:down\r\nmaster_link_down_since_seconds:1";

  static final String STREAM =
      "\r\nmaster_replid:" + "b".repeat(40) + "\r\nmaster_repl_offset:1000";

  final EngineFixture subject = EngineFixture.fresh();
  private final Set<Effect.Open> connected = new HashSet<>();

  ThreeNodeFixture(String writeSafety) {
    List<String> options = List.of("quorum", "1", "write-safety", writeSafety);
    assertThat(subject.ask(id -> new Event.Set(id, EngineFixture.NAME, options)))
        .contains(EngineReply.OK);
    pong(EngineFixture.MASTER, PingReply.PONG);
    subject.answerInfo(
        EngineFixture.MASTER,
        "run_id:"
            + "a".repeat(40)
            + "\r\nrole:master\r\nslave0:ip=10.0.0.2,port=6379,state=online,offset=1,lag=0"
            + "\r\nslave1:ip=10.0.0.3,port=6379,state=online,offset=1,lag=0"
            + STREAM);
    REPLICAS.forEach(replica -> report(replica, LINKED));
  }

  /** The node answers a ping, on a new connection if the last one was closed. */
  void pong(Endpoint node, PingReply reply) {
    Effect.Open open = subject.channel(node);
    if (connected.add(open)) {
      subject.connect(node);
    }
    subject.feed(new Event.PingAnswered(open.link(), open.attempt(), reply));
  }

  void report(Endpoint replica, String lines) {
    pong(replica, PingReply.PONG);
    subject.answerInfo(
        replica,
        "run_id:"
            + (replica.equals(FIRST) ? "1" : "2").repeat(40)
            + "\r\nrole:slave\r\nmaster_host:10.0.0.1\r\nmaster_port:6379"
            + "\r\nslave_repl_offset:1000\r\n"
            + lines
            + STREAM);
  }

  /** Advances time while the replicas repeat the same INFO. */
  void advance(long millis, String lines, Runnable meanwhile) {
    for (long left = millis; left > 0; left -= 100) {
      subject.advance(100);
      REPLICAS.forEach(replica -> report(replica, lines));
      meanwhile.run();
    }
  }

  List<String> events() {
    return subject.announced().stream().map(line -> line.split(" ", 2)[0]).toList();
  }
}
