package io.sentinelha.bench.supervisor;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.group.Ports;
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
import java.util.concurrent.atomic.LongAdder;

/** Emulates many idle masters in this process, so that one small machine can host hundreds. */
final class FakeMasters implements AutoCloseable {

  private final IoEventLoopGroup loops = EventLoops.create(1, "fake");
  private final List<StandIn> servers = new ArrayList<>();
  private final LongAdder requests = new LongAdder();

  /** Starts the masters; if one cannot listen, stops all of them. */
  static FakeMasters start(int count) throws ListenException {
    FakeMasters all = new FakeMasters();
    try {
      for (int port : Ports.free(count)) {
        all.add(port);
      }
      return all;
    } catch (ListenException e) {
      all.close();
      throw e;
    }
  }

  private void add(int port) throws ListenException {
    ServerIdentity identity = new ServerIdentity("7.0.15", "standalone", Optional.of("master"));
    servers.add(
        StandIn.start(loops, identity, port, Map.of(), List.of(registry -> add(registry, port))));
  }

  private void add(CommandRegistry registry, int port) {
    registry
        .line("info|-1||0 0 0||||server|1.0.0||Describes the server")
        .line("publish|3|pubsub|0 0 0||||pubsub|2.0.0||Sends a message")
        .on("ping", this::ping)
        .on("info", call -> info(port, call.reply()))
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
    String id = String.format("%040x", port);
    reply.verbatim(
        "txt",
        String.join(
            "\r\n",
            "# Server",
            "redis_version:7.0.15",
            "run_id:" + id,
            "tcp_port:" + port,
            "# Replication",
            "role:master",
            "connected_slaves:0",
            "master_replid:" + id,
            "master_replid2:" + "0".repeat(40),
            "master_repl_offset:0",
            "second_repl_offset:-1",
            ""));
  }

  /** In ascending order. */
  List<Integer> ports() {
    return servers.stream().map(StandIn::port).sorted().toList();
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
