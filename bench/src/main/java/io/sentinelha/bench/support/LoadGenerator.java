package io.sentinelha.bench.support;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Generates load with redis-benchmark, as a neutral client for all contenders. */
public record LoadGenerator(int clients, int valueBytes, int keys) {

  private static final int MIN_REQUESTS = 20_000;

  /** Requests per second, and latency percentiles in milliseconds. */
  public record Result(double rate, double p50, double p99) {}

  /** Warms a server up, and returns the number of requests that takes about so many seconds. */
  public long calibrate(int port, String test, int pipeline, double seconds) throws IOException {
    long requests = MIN_REQUESTS;
    for (int i = 0; i < 3; i++) {
      requests =
          Math.max(MIN_REQUESTS, (long) (run(port, test, pipeline, requests).rate * seconds));
    }
    return requests;
  }

  /** Runs one redis-benchmark test, such as {@code set} or {@code mset}. */
  public Result run(int port, String test, int pipeline, long requests) throws IOException {
    return run(port, List.of("-t", test), pipeline, requests);
  }

  /** Runs any command. In its arguments, {@code __rand_int__} stands for the number of a key. */
  public Result run(int port, List<String> request, int pipeline, long requests)
      throws IOException {
    String options =
        "redis-benchmark -p %s -c %s -d %s -P %s -n %s -r %s --csv"
            .formatted(port, clients, valueBytes, pipeline, requests, keys);
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.addAll(request);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.startsWith("\"") && !line.startsWith("\"test\"")) {
          return parse(line);
        }
      }
    } finally {
      process.destroy();
    }
    throw new IOException("no result from " + String.join(" ", command));
  }

  /** {@code "SET","12345.67","0.100","0.050","0.095","0.150","0.200","0.900"}. */
  static Result parse(String line) {
    String[] words = line.replace("\"", "").split(",");
    return new Result(
        Double.parseDouble(words[1]), Double.parseDouble(words[4]), Double.parseDouble(words[6]));
  }
}
