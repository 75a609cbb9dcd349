package io.sentinelha.bench.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sentinelha.bench.support.SummaryStatistics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One finished run of a command. Its CPU time is right only if no other child ended meanwhile. */
record CommandRun(double millis, long cpuMillis, int status, String output) {

  private static final long MILLIS_PER_TICK = 10;

  /** The index of cutime in /proc/PID/stat, after the program's name; cstime follows. */
  private static final int CHILDREN_USER_TIME = 13;

  static CommandRun of(List<String> command) throws IOException, InterruptedException {
    long cpu = childrenCpuMillis();
    long start = System.nanoTime();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    int status = process.waitFor();
    double millis = SummaryStatistics.millis(start, System.nanoTime());
    return new CommandRun(millis, childrenCpuMillis() - cpu, status, output);
  }

  CommandRun requireSuccess() throws IOException {
    if (status != 0) {
      throw new IOException("a command ended with status " + status + ": " + output);
    }
    return this;
  }

  private static long childrenCpuMillis() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return MILLIS_PER_TICK
        * (Long.parseLong(fields[CHILDREN_USER_TIME])
            + Long.parseLong(fields[CHILDREN_USER_TIME + 1]));
  }
}
