package io.sentinelha.bench.supervisor;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.server.CommandCall;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.standin.StandIn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Emulates many idle masters in this process, so that one small machine can host hundreds. */
public final class FakeMasters implements AutoCloseable {

  private static final int ZONES = 3;

  private final IoEventLoopGroup loops = EventLoops.create(1, "fake");
  private final List<StandIn> masters = new ArrayList<>();
  private final LongAdder requests = new LongAdder();

  /** The INFO reply by port, which is known only once the server listens. */
  private final Map<Integer, String> infos = new ConcurrentHashMap<>();

  /** Starts masters without replicas; if one cannot listen, stops all of them. */
  static FakeMasters start(int count) throws ListenException {
    return start(count, 0);
  }

  /** Starts masters with this many replicas each, in different zones. They reject REPLICAOF. */
  public static FakeMasters start(int count, int replicas) throws ListenException {
    FakeMasters all = new FakeMasters();
    try {
      for (int i = 0; i < count; i++) {
        all.addGroup(i, replicas);
      }
      return all;
    } catch (ListenException e) {
      all.close();
      throw e;
    }
  }

  private void addGroup(int index, int replicas) throws ListenException {
    StandIn master = listen("master");
    masters.add(master);
    StringBuilder role = new StringBuilder("role:master\nconnected_slaves:" + replicas);
    for (int i = 0; i < replicas; i++) {
      int port = listen("replica").port();
      role.append("\nslave" + i + ":ip=127.0.0.1,port=" + port + ",state=online,offset=0,lag=0");
      String link =
          "role:slave\nmaster_host:127.0.0.1\nmaster_port:"
              + master.port()
              + "\nmaster_link_status:up\nslave_repl_offset:0\nslave_priority:100";
      infos.put(port, info(port, index + i + 1, link, master.port()));
    }
    infos.put(master.port(), info(master.port(), index, role.toString(), master.port()));
  }

  private StandIn listen(String role) throws ListenException {
    ServerIdentity identity = new ServerIdentity("7.0.15", "standalone", Optional.of(role));
    AtomicInteger port = new AtomicInteger();
    StandIn server = new StandIn(loops, identity, Map.of(), registry -> add(registry, port));
    port.set(server.port());
    return server;
  }

  private void add(CommandRegistry registry, AtomicInteger port) {
    registry
        .line("info|-1||0 0 0||||server|1.0.0||Describes the server")
        .line("publish|3|pubsub|0 0 0||||pubsub|2.0.0||Sends a message")
        .line("config|-2||0 0 0||||server|2.0.0||Lists no settings")
        .line("acl|-2||0 0 0||||server|6.0.0||Lists no users")
        .on("config", call -> call.reply().array(0))
        .on("acl", call -> call.reply().array(0))
        .on("ping", this::ping)
        .on("info", call -> info(port.get(), call.reply()))
        .on("publish", this::publish);
  }

  private void ping(CommandCall call) {
    requests.increment();
    call.reply().simple("PONG");
  }

  private void publish(CommandCall call) {
    requests.increment();
    call.reply()
        .integer(call.server().pubSub().publish(call.args().value(1), call.args().bytes(2)));
  }

  private void info(int port, ReplyBuffer reply) {
    requests.increment();
    reply.verbatim("txt", infos.getOrDefault(port, ""));
  }

  private static String info(int port, int zone, String role, int masterPort) {
    return String.join(
            "\n",
            "# Server",
            "redis_version:7.0.15",
            String.format("run_id:%040x", port),
            "tcp_port:" + port,
            "availability_zone:zone-" + (char) ('a' + zone % ZONES),
            "# Replication",
            role,
            String.format("master_replid:%040x", masterPort),
            "master_replid2:" + "0".repeat(40),
            "master_repl_offset:0",
            "second_repl_offset:-1",
            "")
        .replace("\n", "\r\n");
  }

  /** The masters' ports, in ascending order. */
  public List<Integer> ports() {
    return masters.stream().map(StandIn::port).sorted().toList();
  }

  /** Counts the PING, INFO and PUBLISH requests served. */
  long requests() {
    return requests.sum();
  }

  @Override
  public void close() {
    // All listeners share one event loop, so stopping it closes every connection.
    loops
        .shutdownGracefully(0, 300, java.util.concurrent.TimeUnit.MILLISECONDS)
        .awaitUninterruptibly();
  }
}
