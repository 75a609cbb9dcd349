package io.sentinelha.cli;

import io.netty.channel.IoEventLoopGroup;
import io.sentinelha.resp.Args;
import io.sentinelha.resp.ReplyBuffer;
import io.sentinelha.resp.net.EventLoops;
import io.sentinelha.resp.server.CommandRegistry;
import io.sentinelha.resp.server.ListenException;
import io.sentinelha.resp.server.ServerIdentity;
import io.sentinelha.resp.standin.StandIn;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A stub supervisor on a real socket that monitors one master, {@code orders}. */
final class FakeSupervisor implements AutoCloseable {

  /** A master that does not report again after a switchover. */
  static final String HANGING = "hanging";

  /** A master that is failed over right after the first request for its address. */
  static final String MOVING = "moving";

  /** A master that begins to refuse the supervisor while a manual failover replaces it. */
  static final String REFUSING = "refusing";

  /** A replica without which writes would stop. */
  static final String NEEDED_REPLICA = "127.0.0.1:6381";

  private static final String STATUS =
      """
      {"masters":[{"name":"orders","address":"127.0.0.1:6379","nodes":[
        {"address":"127.0.0.1:6379","role":"master","canStop":"yes"},
        {"address":"127.0.0.1:6381","role":"replica","canStop":"no"}]}]}
      """;

  private static final List<String> MASTER =
      List.of(
          "name",
          "orders",
          "ip",
          "127.0.0.1",
          "port",
          "6379",
          "flags",
          "master",
          "num-slaves",
          "2",
          "num-other-sentinels",
          "2",
          "quorum",
          "2",
          "config-epoch",
          "7");
  private static final List<String> REPLICA =
      List.of(
          "name",
          "127.0.0.1:6380",
          "flags",
          "slave",
          "master-link-status",
          "ok",
          "slave-priority",
          "100",
          "slave-repl-offset",
          "4711",
          "master-host",
          "127.0.0.1",
          "master-port",
          "6379");
  private static final List<String> REFUSING_REPLICA =
      List.of(
          "ip", "127.0.0.1", "port", "6379", "last-ping-reply", "40", "last-ok-ping-reply", "900");
  private static final List<String> FAILOVER =
      List.of(
          "id",
          "orders:7",
          "began",
          "2026-01-02T03:04:05.006Z",
          "outcome",
          "aborted",
          "cause",
          "silence",
          "reason",
          "no replica is fit to be promoted");

  private static List<String> peer(String port) {
    return List.of(
        "name",
        "abc",
        "ip",
        "127.0.0.1",
        "port",
        port,
        "runid",
        "abc",
        "flags",
        "sentinel",
        "last-hello-message",
        "100");
  }

  /**
   * The failover history that the stub reports.
   *
   * @param account the record of its one failover, as JSON; null for none
   * @param peers the ports of the others
   * @param failovers what it lists
   */
  record Past(
      @Nullable String account,
      List<String> peers,
      List<List<String>> failovers,
      Map<String, String> earlierById) {
    Past(@Nullable String account, List<String> peers, List<List<String>> failovers) {
      this(account, peers, failovers, Map.of());
    }

    Past(@Nullable String account, List<String> peers) {
      this(account, peers, List.of(FAILOVER));
    }
  }

  static final Past NO_PAST = new Past(null, List.of("26380", "26380"));

  private final IoEventLoopGroup group;
  private final StandIn server;

  private FakeSupervisor(IoEventLoopGroup group, StandIn server) {
    this.group = group;
    this.server = server;
  }

  static FakeSupervisor start() throws ListenException {
    return start("", NO_PAST);
  }

  /**
   * Starts one.
   *
   * @param password empty for none
   */
  static FakeSupervisor start(String password, Past past) throws ListenException {
    IoEventLoopGroup group = EventLoops.create(1, "fake");
    ServerIdentity identity = new ServerIdentity("7.0.15", "sentinel", Optional.empty());
    return new FakeSupervisor(
        group,
        new StandIn(
            group,
            identity,
            Map.of("requirepass", password),
            registry -> register(registry, past)));
  }

  private static void register(CommandRegistry registry, Past past) {
    AtomicBoolean hasMoved = new AtomicBoolean();
    registry
        .line("sentinel|-2|admin|0 0 0||||sentinel|2.8.4||Answers")
        .on("sentinel", call -> answer(past, hasMoved, call.args(), call.reply()));
  }

  String port() {
    return Integer.toString(server.port());
  }

  private static void answer(Past past, AtomicBoolean hasMoved, Args request, ReplyBuffer reply) {
    String word = request.text(1).toLowerCase(Locale.ROOT);
    boolean known =
        request.count() < 3
            || List.of("orders", HANGING, MOVING, REFUSING).contains(request.text(2));
    boolean isRefusing = request.count() > 2 && request.text(2).equals(REFUSING);
    if (word.equals("get-master-addr-by-name")) {
      if (known) {
        boolean isElsewhere =
            isRefusing
                ? hasMoved.get()
                : request.text(2).equals(MOVING) && hasMoved.getAndSet(true);
        reply.array(2).bulk("127.0.0.1").bulk(isElsewhere ? "6380" : "6379");
      } else {
        reply.nilArray();
      }
    } else if (!known) {
      reply.error("ERR No such master with that name");
    } else if (word.equals("explain")) {
      boolean matches = request.count() < 4 || "orders:7".endsWith(request.text(3));
      if (request.count() > 3 && past.earlierById().containsKey(request.text(3))) {
        reply.bulk(past.earlierById().get(request.text(3)));
      } else if (past.account() == null || !matches) {
        reply.nil();
      } else {
        reply.bulk(past.account());
      }
    } else if (word.equals("sentinels")) {
      list(reply, past.peers().stream().map(FakeSupervisor::peer).toList());
    } else if (word.equals("status")) {
      reply.bulk(STATUS);
    } else if (word.equals("can-stop")) {
      boolean isNeeded = request.count() > 3 && request.text(3).equals(NEEDED_REPLICA);
      reply.map(2).bulk("verdict").bulk(isNeeded ? "no" : "yes");
      reply.bulk("reason").bulk(isNeeded ? "the other replica is down" : "");
    } else if (word.equals("whatif")) {
      forecast(reply);
    } else if (List.of("pause", "resume", "set").contains(word)) {
      StringBuilder heard = new StringBuilder(word);
      for (int i = 2; i < request.count(); i++) {
        heard.append('|').append(request.text(i));
      }
      reply.simple(heard.toString());
    } else if (word.equals("master")) {
      reply.map(1).bulk("runid").bulk("former");
    } else if (word.equals("info-cache")) {
      String role = isRefusing || request.text(2).equals(HANGING) ? "master" : "slave";
      reply.array(2).bulk(request.text(2)).array(2);
      reply.array(2).integer(5).bulk("run_id:other\r\nrole:slave\r\n");
      reply.array(2).integer(5).bulk("run_id:former\r\nrole:" + role + "\r\n");
    } else if (word.equals("failover") && isRefusing) {
      hasMoved.set(true);
      reply.ok();
    } else if (word.equals("replicas") && isRefusing && hasMoved.get()) {
      list(reply, List.of(REFUSING_REPLICA));
    } else if (word.equals("failover")) {
      reply.error("NOGOODSLAVE No suitable replica to promote");
    } else if (word.equals("switchover")) {
      if (request.is(request.count() - 1, "1")) {
        reply.error("ABORTED no majority agreed in time; writes go on as before");
      } else {
        reply.ok();
      }
    } else {
      list(
          reply,
          Map.of(
                  "masters", List.of(MASTER),
                  "replicas", List.of(REPLICA, REPLICA),
                  "slaves", List.of(REPLICA, REPLICA),
                  "history", past.failovers())
              .getOrDefault(word, List.of()));
    }
  }

  private static void forecast(ReplyBuffer reply) {
    List<String> fields =
        List.of(
            "name",
            "orders",
            "ip",
            "127.0.0.1",
            "port",
            "6379",
            "outcome",
            "no-agreement",
            "headline",
            "would NOT be failed over: 1 of 2 supervisors would agree, the quorum is 2",
            "promoted",
            "",
            "agreeing",
            "1",
            "quorum",
            "2",
            "votes",
            "0",
            "votes-needed",
            "2",
            "voters",
            "2",
            "down-after-milliseconds",
            "5000",
            "connection-refused-down-after-milliseconds",
            "300",
            "tilt-milliseconds",
            "0");
    reply.map(fields.size() / 2 + 2);
    fields.forEach(reply::bulk);
    reply.bulk("sentinels");
    list(reply, List.of(List.of("ip", "127.0.0.1", "port", "26380", "text", "unreachable")));
    reply.bulk("replicas");
    list(
        reply,
        List.of(
            List.of(
                "ip", "127.0.0.1", "port", "6380", "verdict", "chosen", "text", "priority 100")));
  }

  private static void list(ReplyBuffer reply, List<List<String>> items) {
    reply.array(items.size());
    for (List<String> fields : items) {
      reply.map(fields.size() / 2);
      fields.forEach(reply::bulk);
    }
  }

  @Override
  public void close() {
    server.close();
    group.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
