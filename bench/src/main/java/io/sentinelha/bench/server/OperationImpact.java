package io.sentinelha.bench.server;

import io.sentinelha.bench.support.CpuSteal;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.util.Locale;

/**
 * The effect of a background operation, such as a save, on write latency and memory. "Quiet" values
 * are from before the operation and "busy" values from during it. Latencies are in milliseconds;
 * growth and steal are shares from 0 to 1.
 */
record OperationImpact(
    double seconds,
    int writes,
    double quiet999,
    double quietMax,
    double busy999,
    double busyMax,
    int slowestWrite,
    long kibBefore,
    double growth,
    double quietSteal,
    double busySteal) {

  /** Runs the operation to its end, and returns the server's peak resident memory in KiB. */
  interface Operation {
    long run() throws IOException, InterruptedException;
  }

  static OperationImpact measure(
      ServerProcess server, SteadyWriter writer, int quietSeconds, Operation operation)
      throws IOException, InterruptedException {
    int first = writer.answered();
    CpuSteal quietStart = CpuSteal.now();
    Thread.sleep(1000L * quietSeconds);
    int quiet = writer.answered();
    double quietSteal = quietStart.share();
    long before = server.residentKib();
    int begin = writer.answered();
    long beginNanos = System.nanoTime();
    CpuSteal busyStart = CpuSteal.now();
    long peak = operation.run();
    double seconds = (System.nanoTime() - beginNanos) / 1e9;
    int end = writer.answered();
    double busySteal = busyStart.share();
    return new OperationImpact(
        seconds,
        end - begin,
        writer.percentile(first, quiet, 0.999),
        writer.percentile(first, quiet, 1),
        writer.percentile(begin, end, 0.999),
        writer.percentile(begin, end, 1),
        writer.longest(begin, end) - begin,
        before,
        Math.max(0, (double) (peak - before) / before),
        quietSteal,
        busySteal);
  }

  boolean isCalm() {
    return Math.max(quietSteal, busySteal) <= CpuSteal.MAX_SHARE;
  }

  String stealNote(String operation) {
    return isCalm()
        ? ""
        : String.format(
            Locale.ROOT,
            "; not counted: the host took %.1f %% without a %s, %.1f %% during it",
            100 * quietSteal,
            operation,
            100 * busySteal);
  }
}
