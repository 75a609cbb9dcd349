package io.sentinelha.bench.supervisor;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.RequestEncoder;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Benchmarks {@code sentinel restore} against the same commands, prepared beforehand. */
@Command(
    name = "restore",
    description =
        "Restores a backup into a master with two replicas, with a heap of 256 MB. Compares the"
            + " time until all nodes have it with redis-cli --pipe, and the command's peak memory"
            + " with that for a tenth of the data.")
public final class RestoreBench implements Callable<Integer> {

  private static final int PATIENCE_MILLIS = 600_000;
  private static final int PIPELINE = 1_000;

  private static final String DUMP_ALL =
      "local all = {} for i, key in ipairs(KEYS) do all[i] = redis.call('DUMP', key) end return all";

  private record Usage(double cpuSeconds, double peakMib) {}

  private record Run(double seconds, Usage command, double serverCpuSeconds) {}

  @Option(names = "--megabytes", converter = PositiveIntConverter.class, description = "Data size.")
  private int megabytes = 1_024;

  @Option(
      names = "--value-bytes",
      converter = PositiveIntConverter.class,
      description = "Size of each value, which does not compress.")
  private int valueBytes = 1_024;

  @Option(names = "--rounds", converter = PositiveIntConverter.class, description = "Runs of each.")
  private int rounds = 3;

  @Option(names = "--launcher", description = "The sentinel program.")
  private String launcher = "bin/sentinel";

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path folder = RunDirectories.create("restore-bench");
    String sentinel = RunDirectories.program(launcher);
    ProcessGroup.Setup setup =
        new ProcessGroup.Setup(
            ProcessGroup.alike(List.of(sentinel, "{conf}")),
            // Nothing slows redis-cli down for the replicas, so they need unlimited buffers.
            ProcessGroup.alike(
                List.of("redis-server", "{conf}", "--client-output-buffer-limit", "replica 0 0 0")),
            30_000,
            60_000,
            List.of());
    try (ProcessGroup group = ProcessGroup.start(setup, folder);
        RespClient master = new RespClient(group.primary().port, PATIENCE_MILLIS)) {
      // The values do not compress, and trying would double the time of the preparation.
      for (ServerProcess server : group.servers()) {
        try (RespClient client = group.serverAt(server.port)) {
          client.call("CONFIG", "SET", "rdbcompression", "no");
        }
      }
      String port = Integer.toString(group.supervisors().get(0).port);
      long keys = ((long) megabytes << 20) / valueBytes;
      Path commands = folder.resolve("commands.resp");
      for (String file : List.of("tenth.rdb", "all.rdb")) {
        System.err.println("preparing " + file);
        prepare(master, file.equals("all.rdb") ? keys : keys / 10, commands);
        run(new ProcessBuilder(sentinel, "backup", LocalGroup.NAME, file, "-p", port), folder);
      }
      List<ProcessBuilder> contenders =
          List.of(
              new ProcessBuilder(sentinel, "restore", LocalGroup.NAME, "all.rdb", "-p", port),
              new ProcessBuilder("redis-cli", "-p", "" + master.port, "--pipe")
                  .redirectInput(commands.toFile()),
              new ProcessBuilder(sentinel, "restore", LocalGroup.NAME, "tenth.rdb", "-p", port));
      List<Series<Run>> all =
          Rounds.alternate(
              rounds, contenders, (command, round) -> load(command, group, master, folder));
      Report.heading("medians, " + megabytes + " MB", "redis-cli");
      Report.compare("seconds", all.get(0), all.get(1), Run::seconds);
      Report.compare("CPU of the command, s", all.get(0), all.get(1), r -> r.command.cpuSeconds);
      Report.compare("CPU of the servers, s", all.get(0), all.get(1), Run::serverCpuSeconds);
      Report.heading("medians", "a tenth");
      Report.compare("peak resident, MiB", all.get(0), all.get(2), r -> r.command.peakMib);
    }
    return 0;
  }

  /** Fills the master, and writes the RESTORE commands for its keys. */
  private void prepare(RespClient master, long keys, Path commands) throws IOException {
    Random random = new Random(1);
    byte[] noise = new byte[valueBytes * 3 / 4];
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(commands))) {
      for (long first = 0; first < keys; first += PIPELINE) {
        List<String> names = new ArrayList<>();
        List<String> set = new ArrayList<>(List.of("MSET"));
        for (long key = first; key < Math.min(keys, first + PIPELINE); key++) {
          random.nextBytes(noise);
          names.add("key:" + key);
          set.addAll(List.of("key:" + key, Base64.getEncoder().encodeToString(noise)));
        }
        master.call(set.toArray(String[]::new));
        List<String> dump = new ArrayList<>(List.of("EVAL", DUMP_ALL, "" + names.size()));
        dump.addAll(names);
        List<RespValue> payloads = RespClient.elements(master.call(dump.toArray(String[]::new)));
        for (int i = 0; i < names.size(); i++) {
          RequestEncoder command = new RequestEncoder().array(5);
          List.of("RESTORE", names.get(i), "0").forEach(a -> command.bulk(a.getBytes(US_ASCII)));
          command.bulk(((RespValue.Bulk) payloads.get(i)).bytes().toArray());
          command.bulk("REPLACE".getBytes(US_ASCII));
          out.write(command.array(), 0, command.length());
        }
      }
    }
    awaitReplicas(master);
  }

  private static Run load(
      ProcessBuilder command, ProcessGroup group, RespClient master, Path folder)
      throws IOException, InterruptedException {
    System.err.println(String.join(" ", command.command()));
    master.call("FLUSHALL");
    awaitReplicas(master);
    double cpuBefore = serverCpuSeconds(group);
    long began = System.nanoTime();
    Usage usage = run(command, folder);
    awaitReplicas(master);
    double seconds = SummaryStatistics.millis(began, System.nanoTime()) / 1_000;
    return new Run(seconds, usage, serverCpuSeconds(group) - cpuBefore);
  }

  private static double serverCpuSeconds(ProcessGroup group) throws IOException {
    double seconds = 0;
    for (ServerProcess server : group.servers()) {
      try (RespClient client = new RespClient(server.port, PATIENCE_MILLIS)) {
        Map<String, String> info = RespClient.info(client.call("INFO", "cpu"));
        for (String field : List.of("used_cpu_user", "used_cpu_sys")) {
          seconds += Double.parseDouble(info.getOrDefault(field, "0"));
        }
      }
    }
    return seconds;
  }

  /** WAIT covers only what precedes a write of its own connection. */
  private static void awaitReplicas(RespClient master) throws IOException {
    master.call("PUBLISH", "bench", "");
    master.call("WAIT", "2", "0");
  }

  /** The usage is that of the last sample before the process ends. */
  private static Usage run(ProcessBuilder command, Path folder)
      throws IOException, InterruptedException {
    Path log = folder.resolve("command.log");
    command.environment().put("SENTINEL_JAVA_OPTS", "-Xmx256m");
    command.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    Process process = command.start();
    long peakKib = 0;
    Duration cpu = Duration.ZERO;
    while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
      cpu = process.info().totalCpuDuration().orElse(cpu);
      peakKib = Math.max(peakKib, peakKib(process));
    }
    if (process.exitValue() != 0) {
      throw new IOException(command.command() + " failed: " + Files.readString(log));
    }
    return new Usage(cpu.toMillis() / 1e3, peakKib / 1024.0);
  }

  private static long peakKib(Process process) {
    try {
      return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    } catch (IOException e) {
      return 0; // It has just ended.
    }
  }
}
