package io.sentinelha.bench.supervisor;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.resp.server.ListenException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Benchmarks the cost of monitoring many healthy masters, against redis-sentinel. */
@Command(
    name = "scale",
    description = {
      "Lets the supervisors of each contender monitor many idle masters, and measures"
          + " CPU, memory and request rate per supervisor in steady state. Any down or tilt event is a"
          + " false alarm, and makes the exit status 1."
    })
public final class ScaleBench implements Callable<Integer> {

  private static final int READY_MILLIS = 300_000;
  private static final long POLL_NANOS = 250_000_000;
  private static final int WARM_UP_SECONDS = 15;
  private static final List<String> ALARMS = List.of("+sdown", "+odown", "+tilt");

  @Spec private CommandSpec spec;

  @Option(names = "--primaries", description = "Masters.")
  private int masters = 300;

  @Option(
      names = "--supervisors",
      converter = PositiveIntConverter.class,
      description = "Supervisors of each contender.")
  private int supervisorCount = 1;

  @Option(names = "--seconds", description = "Duration of the measurement.")
  private int seconds = 60;

  @Option(names = "--down-after", description = "Milliseconds.")
  private int downAfter = 5_000;

  @Option(
      names = "--contender",
      split = ",",
      defaultValue = "ours,redis",
      description =
          "ours, redis, recorded (ours with the flight recorder), or a list, which may"
              + " repeat entries.")
  private List<String> contenders;

  @Option(names = "--ours", description = "Command line of our supervisor.")
  private String ours = "bin/sentinel {conf}";

  @Override
  public Integer call() throws IOException, ListenException, InterruptedException {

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
        printf("%s%n", cost);
        calm &= cost.path("false_alarms").asInt(0) == 0;
      }
    }
    return calm ? 0 : 1;
  }

  private ObjectNode measure(String contender, FakeMasters fakes, Path folder)
      throws IOException, InterruptedException {
    List<ServerProcess> supervisors = new ArrayList<>();
    List<Path> recordings = new ArrayList<>();
    long start = System.nanoTime();
    try {
      for (int port : Ports.free(supervisorCount)) {
        Path home = folder.resolve(Integer.toString(port));
        Path conf = configure(home, port, fakes.ports());
        recordings.add(ContenderCommands.recording(conf));
        supervisors.add(
            ServerProcess.start(
                ContenderCommands.command(contender, ours, conf), home, contender, port));
      }
      for (ServerProcess supervisor : supervisors) {
        Await.until(
            "all masters and peers are known", READY_MILLIS, () -> isReady(supervisor.port));
      }
      ObjectNode cost = JsonNodeFactory.instance.objectNode();
      cost.put("contender", contender);
      cost.put("ready_ms", (System.nanoTime() - start) / 1_000_000);
      return measureSteadyState(cost, supervisors, fakes, recordings.get(0));
    } finally {
      supervisors.forEach(ServerProcess::close);
    }
  }

  private ObjectNode measureSteadyState(
      ObjectNode cost, List<ServerProcess> supervisors, FakeMasters fakes, Path recording)
      throws IOException, InterruptedException {
    long earlyAlarms = sum(supervisors, ScaleBench::alarms);
    TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
    long cpu = sum(supervisors, ServerProcess::cpuMillis);
    long requests = fakes.requests();
    long recorded = size(recording);
    long from = System.nanoTime();
    TimeUnit.SECONDS.sleep(seconds);
    double window = (System.nanoTime() - from) / 1e9;
    long used = sum(supervisors, ServerProcess::cpuMillis) - cpu;
    cost.put("cpu_percent_of_a_core", hundredths(used / 10.0 / window / supervisorCount));
    cost.put("resident_kib", sum(supervisors, ServerProcess::residentKib) / supervisorCount);
    cost.put(
        "requests_per_second",
        hundredths((fakes.requests() - requests) / window / supervisorCount));
    cost.put("recorded_bytes_per_second", Math.round((size(recording) - recorded) / window));
    return cost.put("false_alarms", sum(supervisors, ScaleBench::alarms) - earlyAlarms);
  }

  private interface Reading {
    long of(ServerProcess supervisor) throws IOException;
  }

  private static long sum(List<ServerProcess> supervisors, Reading reading) throws IOException {
    long sum = 0;
    for (ServerProcess supervisor : supervisors) {
      sum += reading.of(supervisor);
    }
    return sum;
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

  private boolean isReady(int port) throws IOException {
    // The reply is large, so frequent polling would delay the start that is being measured.
    LockSupport.parkNanos(POLL_NANOS);
    try (RespClient client = new RespClient(port, 1_000)) {
      client.send("SENTINEL", "MASTERS");
      List<RespValue> all = RespClient.elements(client.receive(10_000));
      return all.size() == masters && all.stream().allMatch(this::isUp);
    }
  }

  private boolean isUp(RespValue master) {
    Map<String, String> fields = RespClient.toMap(master);
    return "master".equals(fields.get("flags"))
        && !"".equals(fields.get("runid"))
        && Integer.toString(supervisorCount - 1).equals(fields.get("num-other-sentinels"));
  }

  /** Counts the down and tilt events in a supervisor's log. */
  private static long alarms(ServerProcess supervisor) throws IOException {
    return supervisor
        .output()
        .lines()
        .filter(line -> ALARMS.stream().anyMatch(line::contains))
        .count();
  }
}
