package io.sentinelha.bench.supervisor;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.server.ListenException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Benchmarks the cost of monitoring many healthy masters, against redis-sentinel. */
@Command(
    name = "scale",
    mixinStandardHelpOptions = true,
    description = {
      "Lets one supervisor of each contender monitor many idle masters, and measures"
          + " its CPU, memory and request rate in steady state. Any down or tilt event is a"
          + " false alarm, and makes the exit status 1."
    })
public final class ScaleBench implements Callable<Integer> {

  private static final int READY_MILLIS = 120_000;
  private static final List<String> ALARMS = List.of("+sdown", "+odown", "+tilt");

  @Spec private CommandSpec spec;

  @Option(names = "--primaries", defaultValue = "300", description = "Masters (${DEFAULT-VALUE}).")
  private int masters;

  @Option(
      names = "--seconds",
      defaultValue = "60",
      description = "Duration of the measurement (${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--down-after",
      defaultValue = "5000",
      description = "Milliseconds (${DEFAULT-VALUE}).")
  private int downAfter;

  @Option(
      names = "--contender",
      split = ",",
      defaultValue = "ours,redis",
      description =
          "ours, redis, recorded (ours with the flight recorder), or a list, which may"
              + " repeat entries (${DEFAULT-VALUE}).")
  private List<String> contenders;

  @Option(
      names = "--ours",
      defaultValue = "bin/sentinel {conf}",
      description = "Command line of our supervisor (${DEFAULT-VALUE}).")
  private String ours;

  @Override
  public Integer call() throws IOException, ListenException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    if (!List.of("ours", "redis", ContenderCommands.RECORDED).containsAll(contenders)) {
      throw new ParameterException(
          spec.commandLine(), "--contender must be ours, redis or recorded: got " + contenders);
    }
    Path folder = RunDirectories.create("scale-bench");
    boolean calm = true;
    int round = 0;
    try (FakeMasters fakes = FakeMasters.start(masters)) {
      for (String contender : contenders) {
        round++;
        ObjectNode cost = measure(contender, fakes, folder.resolve(contender + round));
        out.println(cost);
        out.flush();
        calm &= cost.path("false_alarms").asInt() == 0;
      }
    }
    return calm ? 0 : 1;
  }

  private ObjectNode measure(String contender, FakeMasters fakes, Path folder)
      throws IOException, InterruptedException {
    int port = Ports.free(1).get(0);
    Path conf = configure(folder, port, fakes.ports());
    long start = System.nanoTime();
    try (ServerProcess supervisor =
        ServerProcess.start(
            ContenderCommands.command(contender, ours, conf), folder, contender, port)) {
      Await.until("all masters are up", READY_MILLIS, () -> areUp(port));
      long ready = (System.nanoTime() - start) / 1_000_000;
      // Skip the warm-up: JIT compilation and the first INFO replies.
      int early = alarms(port, 15_000);
      long cpu = supervisor.cpuMillis();
      long requests = fakes.requests();
      long recorded = size(ContenderCommands.recording(conf));
      long from = System.nanoTime();
      int alarms = early + alarms(port, seconds * 1_000);
      double window = (System.nanoTime() - from) / 1e9;
      ObjectNode cost = JsonNodeFactory.instance.objectNode();
      cost.put("contender", contender);
      cost.put("ready_ms", ready);
      cost.put("cpu_percent_of_a_core", hundredths((supervisor.cpuMillis() - cpu) / 10.0 / window));
      cost.put("resident_kib", supervisor.residentKib());
      cost.put("requests_per_second", hundredths((fakes.requests() - requests) / window));
      long written = size(ContenderCommands.recording(conf)) - recorded;
      cost.put("recorded_bytes_per_second", Math.round(written / window));
      return cost.put("false_alarms", alarms);
    }
  }

  private static double hundredths(double value) {
    return Math.round(value * 100) / 100.0;
  }

  /** Returns the total size of a directory's files, or 0 if it does not exist. */
  private static long size(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return 0;
    }
    long size = 0;
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        size += Files.size(file);
      }
    }
    return size;
  }

  private Path configure(Path folder, int port, List<Integer> ports) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("port " + port);
    lines.add("bind 127.0.0.1");
    lines.add("dir " + Files.createDirectories(folder));
    for (int master : ports) {
      String name = "p" + master;
      lines.add("sentinel monitor " + name + " 127.0.0.1 " + master + " 1");
      lines.add("sentinel down-after-milliseconds " + name + " " + downAfter);
    }
    Path conf = folder.resolve("sentinel.conf");
    Files.write(conf, lines);
    return conf;
  }

  private boolean areUp(int port) throws IOException {
    try (RespClient client = new RespClient(port, 1_000)) {
      client.send("SENTINEL", "MASTERS");
      List<RespValue> all = RespClient.elements(client.receive(10_000));
      return all.size() == masters && all.stream().allMatch(ScaleBench::isUp);
    }
  }

  private static boolean isUp(RespValue master) {
    Map<String, String> fields = RespClient.toMap(master);
    return "master".equals(fields.get("flags")) && !"".equals(fields.get("runid"));
  }

  /** Counts down and tilt events for the given time. */
  private static int alarms(int port, int millis) throws IOException {
    long end = System.nanoTime() + millis * 1_000_000L;
    try (RespClient client = new RespClient(port, 1_000)) {
      List<String> words = new ArrayList<>(List.of("SUBSCRIBE"));
      words.addAll(ALARMS);
      client.send(words.toArray(String[]::new));
      for (int i = 0; i < ALARMS.size(); i++) {
        client.receive(5_000);
      }
      int count = 0;
      while (true) {
        int left = (int) ((end - System.nanoTime()) / 1_000_000);
        if (left <= 0) {
          return count;
        }
        try {
          client.receive(left);
          count++;
        } catch (SocketTimeoutException e) {
          return count;
        }
      }
    }
  }
}
