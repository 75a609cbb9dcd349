package io.sentinelha.bench.server;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.LoadGenerator;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks the first seconds of a promoted replica, which has never served a client. */
@Command(
    name = "promoted",
    description = {
      "Starts a master and a replica for each round, fills them, leaves them idle and promotes"
          + " the replica. Then clients connect and send INFO, SET, GET and a short script, in"
          + " that order. Prints median rates for each pass over these steps, and the ratio of ours"
          + " to each server. The first pass is the cold one."
    })
public final class PromotedBench implements Callable<Integer> {

  private static final int KEYS = 100_000;
  private static final int VALUE_BYTES = 64;
  private static final int CLIENTS = 50;
  private static final int PIPELINE = 16;
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int SETTLE_MILLIS = 5_000;
  private static final LoadGenerator LOAD = new LoadGenerator(CLIENTS, VALUE_BYTES, KEYS);

  /** A rate limiter. */
  private static final String SCRIPT =
      """
      local count = redis.call('incr', KEYS[1])
      if count == 1 then redis.call('expire', KEYS[1], 600) end
      return count
      """;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Promotions of each server.")
  private int rounds = 3;

  @Option(
      names = "--passes",
      converter = PositiveIntConverter.class,
      description = "Passes after each promotion.")
  private int passes = 3;

  @Option(
      names = "--idle",
      converter = PositiveIntConverter.class,
      description = "The most seconds to wait for the warm-up of the bundled replicas.")
  private int idleSeconds = 140;

  @Option(
      names = "--connections",
      converter = PositiveIntConverter.class,
      description = "New connections in a pass.")
  private int connections = 1_000;

  @Option(
      names = "--requests",
      converter = PositiveIntConverter.class,
      description = "Requests in each other step, from 50 clients with a pipeline of 16.")
  private int requests = 100_000;

  @Mixin private ServerKind.Bundled ours = new ServerKind.Bundled();

  @Mixin private ServerKind.Peers peers = new ServerKind.Peers();

  /** One promotion: the server's label, and its rate per second in each step of each pass. */
  private record Round(String server, Map<String, Double> rates) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path directory = RunDirectories.create("promoted-bench");
    List<ServerKind> kinds = peers.after(ours.kind());
    Map<String, ReplicatedServer> pairs = new LinkedHashMap<>();
    try {
      // All pairs wait at the same time, or the waits would take most of the run.
      for (int round = 1; round <= rounds; round++) {
        for (ServerKind kind : kinds) {
          ReplicatedServer pair =
              ReplicatedServer.start(kind, 1, directory.resolve("round" + round));
          pairs.put(kind.name() + " " + round, pair);
          LOAD.run(pair.port(), "set", PIPELINE, KEYS);
          pair.awaitReplicas();
          connectRate(pair.port()); // Warms this JVM, or the first contender would pay for that.
        }
      }
      awaitWarmUps(
          IntStream.rangeClosed(1, rounds)
              .mapToObj(n -> pairs.get(kinds.get(0).name() + " " + n))
              .toList());
      print(
          Rounds.alternate(
              rounds,
              kinds,
              (kind, n) -> promote(Objects.requireNonNull(pairs.remove(kind.name() + " " + n)))));
    } finally {
      pairs.values().forEach(ReplicatedServer::close);
    }
    return 0;
  }

  private void awaitWarmUps(List<ReplicatedServer> bundled)
      throws IOException, InterruptedException {
    printf("waiting up to %d s for the replicas' warm-up%n", idleSeconds);
    int seconds = 0;
    int finished = 0;
    for (; seconds < idleSeconds && finished < bundled.size(); seconds++) {
      Thread.sleep(1_000);
      finished = 0;
      for (ReplicatedServer pair : bundled) {
        finished += pair.replicaLog().contains("Warm-up finished") ? 1 : 0;
      }
    }
    printf("%d of %d have finished it after %d s%n", finished, bundled.size(), seconds);
    Thread.sleep(SETTLE_MILLIS);
  }

  private Round promote(ReplicatedServer pair) throws IOException {
    try (pair;
        ControlConnection replica = new ControlConnection(pair.replicaPort())) {
      replica.call("REPLICAOF", "NO", "ONE");
      int port = pair.replicaPort();
      Map<String, Double> rates = new LinkedHashMap<>();
      for (int pass = 1; pass <= passes; pass++) {
        rates.put(pass + " connect", connectRate(port));
        rates.put(pass + " set", LOAD.run(port, "set", PIPELINE, requests).rate());
        rates.put(pass + " get", LOAD.run(port, "get", PIPELINE, requests).rate());
        List<String> script =
            List.of("EVALSHA", replica.call("SCRIPT", "LOAD", SCRIPT), "1", "limit:__rand_int__");
        rates.put(pass + " script", LOAD.run(port, script, PIPELINE, requests).rate());
      }
      return new Round(ServerKind.label(port), rates);
    }
  }

  /** Clients arrive in waves that fit the listen backlog, so that no SYN is sent twice. */
  private double connectRate(int port) throws IOException {
    List<RespClient> clients = new ArrayList<>();
    long start = System.nanoTime();
    try {
      for (int first = 0; first < connections; first += CLIENTS) {
        for (int i = first; i < Math.min(connections, first + CLIENTS); i++) {
          clients.add(new RespClient(port, TIMEOUT_MILLIS));
          clients.get(i).send("INFO");
        }
        for (RespClient client : clients.subList(first, clients.size())) {
          if (!RespClient.text(client.receive(TIMEOUT_MILLIS)).contains("role:master")) {
            throw new IOException("server " + port + " does not answer INFO as a master");
          }
        }
      }
      return connections * 1e9 / (System.nanoTime() - start);
    } finally {
      clients.forEach(RespClient::close);
    }
  }

  /** The first series is that of the bundled server. */
  private static void print(List<Series<Round>> all) {
    printf("pass, step server         | per second  ratio%n");
    for (String step : all.get(0).rounds().get(0).rates.keySet()) {
      ToDoubleFunction<Round> figure = round -> round.rates.getOrDefault(step, Double.NaN);
      for (Series<Round> series : all) {
        String server = series.rounds().get(0).server;
        double rate = series.median(figure);
        printf(
            "%-10s %-14s | %10.0f %6.2f%n", step, server, rate, all.get(0).median(figure) / rate);
      }
    }
  }
}
