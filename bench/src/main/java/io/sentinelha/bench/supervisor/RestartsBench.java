package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.RoundResult;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks lost writes and client pauses during a rolling restart of all data nodes. */
@Command(
    name = "restarts",
    description = {
      "Restarts the data nodes one at a time while clients write at a steady rate:"
          + " first the replicas, then, after a planned failover, the old master. Counts lost"
          + " writes and measures the longest pause in each step. Prints one JSON line per"
          + " round and a summary."
    })
public final class RestartsBench implements Callable<Integer> {

  private static final int DOWN_AFTER_MILLIS = 5_000;
  private static final int WRITERS = 4;
  private static final int END_SECONDS = 60;
  private static final int LONGEST_MILLIS = 60_000;

  /** The steps in order, named as in the JSON output. */
  private static final List<String> STEPS =
      List.of("replica_1", "replica_2", "failover", "former_primary");

  @Mixin private GroupHarness groups = new GroupHarness(DOWN_AFTER_MILLIS);

  @Mixin private TimedFailover planned = new TimedFailover();

  @Option(
      names = "--rate",
      converter = PositiveIntConverter.class,
      description = "Writes per second.")
  private int rate = 500;

  @Option(
      names = "--signal-only",
      description =
          "Stop the master with SIGTERM only; the bundled server then requests a switchover itself.")
  private boolean signalOnly;

  /**
   * One rolling restart: the longest pause in milliseconds during each of {@link #STEPS}, the
   * acknowledged and lost writes, and the clients' errors.
   */
  record Round(List<Double> pauses, long written, long lost, Map<String, Long> errors)
      implements RoundResult {

    @Override
    public Map<String, Object> figures() {
      Map<String, Object> line = new LinkedHashMap<>();
      for (int i = 0; i < pauses.size(); i++) {
        line.put(STEPS.get(i) + "_ms", pauses.get(i));
      }
      line.put("written", written);
      line.put("lost", lost);
      line.put("errors", errors);
      return line;
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Map<Contender, Series<Round>> all = groups.runRounds(List.of(), this::round);
    all.forEach(this::summarize);
    return all.containsKey(Contender.OURS) && all.get(Contender.OURS).sum(Round::lost) > 0 ? 1 : 0;
  }

  private Round round(Contender contender, ProcessGroup group, int number)
      throws IOException, InterruptedException {
    ServerProcess former = group.primary();
    List<Long> marks = new ArrayList<>();
    try (WriterPool writers = new WriterPool(group, WRITERS, "round" + number, rate)) {
      marks.add(steady(writers));
      for (ServerProcess server : group.servers()) {
        if (server.port != former.port) {
          restart(group, server);
          marks.add(steady(writers));
        }
      }
      if (signalOnly) {
        former.terminate(END_SECONDS);
        writers.awaitAt(group.awaitSwitch(LONGEST_MILLIS));
      } else {
        requestFailover(contender, group, former);
        writers.awaitAt(group.primary().port);
      }
      marks.add(steady(writers));
      restart(group, former);
      marks.add(steady(writers));
      writers.finish();
      List<Double> pauses = new ArrayList<>();
      for (int i = 0; i < STEPS.size(); i++) {
        pauses.add(writers.longestPause(marks.get(i), marks.get(i + 1)));
      }
      long lost = writers.missingOn(group.primary().port);
      return new Round(List.copyOf(pauses), writers.written(), lost, writers.errors());
    }
  }

  /** Lets the clients write for a second, so that each pause falls within its step. */
  private long steady(WriterPool writers) {
    writers.awaitMore(rate);
    return System.nanoTime();
  }

  private void requestFailover(Contender contender, ProcessGroup group, ServerProcess former)
      throws IOException {
    TimedFailover.Outcome outcome = planned.execute(contender, group);
    if (!outcome.hasMoved()) {
      throw new IllegalStateException("no planned failover: " + outcome.answer());
    }
    OldMasterRejoin.awaitRejoin(former.port, outcome.master());
  }

  /** Also works for a server that has already exited. */
  private static void restart(ProcessGroup group, ServerProcess server)
      throws IOException, InterruptedException {
    server.terminate(END_SECONDS);
    server.restart();
    group.awaitHealthy(LONGEST_MILLIS);
  }

  private void summarize(Contender contender, Series<Round> all) {
    String how = signalOnly ? "SIGTERM alone" : planned.command(contender);
    groups.printTitle(contender, all, how + ", " + rate + " writes a second");
    for (String step : STEPS) {
      Report.row(
          "longest pause, " + step.replace('_', ' '),
          all.summary(round -> round.pauses.get(STEPS.indexOf(step))));
    }
    Report.row("acknowledged writes lost", all.sum(Round::lost) + " of " + all.sum(Round::written));
    Report.row(
        "errors that clients saw",
        WriterPool.sum(all.rounds().stream().map(Round::errors).toList()));
  }
}
