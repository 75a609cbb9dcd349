package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.RoundResult;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks lost writes and client pauses in a planned failover, against redis-sentinel. */
@Command(
    name = "switchover",
    description = {
      "Runs planned failovers in one group per contender (a master, two replicas, three"
          + " supervisors) while clients write at full speed. Counts lost writes and measures"
          + " the longest pause. Prints one JSON line per round and a summary."
    })
public final class SwitchoverBench implements Callable<Integer> {

  /** Longer than any pause of a healthy server. */
  private static final int DOWN_AFTER_MILLIS = 5_000;

  @Mixin private GroupHarness groups = new GroupHarness(DOWN_AFTER_MILLIS);

  @Mixin private TimedFailover planned = new TimedFailover();

  @Option(
      names = "--writers",
      converter = PositiveIntConverter.class,
      description = "Clients that write at once.")
  private int writers = 4;

  @Option(
      names = "--writes",
      converter = PositiveIntConverter.class,
      description =
          "Minimum acknowledged writes per round, half before the command and half after"
              + " the last client has moved.")
  private int writes = 50_000;

  @Option(names = "--proxy", description = "The clients write through the contender's own proxy.")
  private boolean usesProxy;

  private final Map<ProcessGroup, ServerProcess> proxies = new HashMap<>();

  /**
   * One planned failover. Times are in milliseconds.
   *
   * @param moved from the command until every client wrote to the new master
   * @param follows from the command until the old master replicated; negative if it needed help
   * @param quiet the longest pause before the command, as a baseline
   * @param pause the longest pause after the command
   * @param lost acknowledged writes that are missing on the new master
   */
  record Round(
      TimedFailover.Outcome outcome,
      double moved,
      double follows,
      double quiet,
      double pause,
      long written,
      long lost,
      Map<String, Long> errors)
      implements RoundResult {

    @Override
    public Map<String, Object> figures() {
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("answer", outcome.answer());
      line.put("told_ms", outcome.announcedMillis());
      line.put("all_moved_ms", moved);
      line.put("former_follows_ms", follows);
      line.put("pause_before_ms", quiet);
      line.put("pause_ms", pause);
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
    boolean moved = all.values().stream().allMatch(series -> series.all(r -> r.outcome.hasMoved()));
    boolean lost = all.containsKey(Contender.OURS) && all.get(Contender.OURS).sum(Round::lost) > 0;
    return moved && !lost ? 0 : 1;
  }

  private Round round(Contender contender, ProcessGroup group, int number) throws IOException {
    int former = group.primary().port;
    try (WriterPool crew = startWriters(contender, group, "round" + number)) {
      long start = System.nanoTime();
      crew.awaitMore(writes - writes / 2);
      long ordered = System.nanoTime();
      TimedFailover.Outcome outcome = planned.execute(contender, group);
      double follows = -1;
      if (outcome.hasMoved()) {
        if (OldMasterRejoin.awaitRejoin(former, outcome.master())) {
          follows = SummaryStatistics.millis(ordered, System.nanoTime());
        }
        if (!usesProxy) {
          crew.awaitAt(outcome.master());
        }
      }
      crew.awaitMore(writes / 2);
      crew.finish();
      return new Round(
          outcome,
          outcome.hasMoved() && !usesProxy
              ? SummaryStatistics.millis(ordered, crew.movedFrom(former, ordered))
              : -1,
          follows,
          crew.longestPause(start, ordered),
          crew.longestPause(ordered, System.nanoTime()),
          crew.written(),
          crew.missingOn(outcome.master()),
          crew.errors());
    }
  }

  private WriterPool startWriters(Contender contender, ProcessGroup group, String prefix)
      throws IOException {
    if (!usesProxy) {
      return new WriterPool(group, writers, prefix, 0);
    }
    ServerProcess proxy = proxies.get(group);
    if (proxy == null) {
      proxy = group.startProxyProcess(groups.launcher(contender));
      proxies.put(group, proxy);
    }
    return new WriterPool(proxy, writers, prefix);
  }

  private void summarize(Contender contender, Series<Round> all) {
    Series<Round> moved = all.where(r -> r.outcome.hasMoved());
    Series<Round> followed = moved.where(r -> r.follows >= 0);
    groups.printTitle(contender, all, planned.command(contender) + ", " + writers + " writers");
    Report.row("longest pause of writes", moved.summary(Round::pause));
    Report.row("the same before the command", all.summary(Round::quiet));
    if (!usesProxy) {
      Report.row("command to last client moved", moved.summary(Round::moved));
    }
    Report.row("until old master replicates", followed.summary(Round::follows));
    Report.row("never rejoined", moved.size() - followed.size());
    Report.row("acknowledged writes lost", all.sum(Round::lost) + " of " + all.sum(Round::written));
    Report.row(
        "errors that clients saw",
        WriterPool.sum(all.rounds().stream().map(Round::errors).toList()));
    Report.row("rounds without a new master", all.size() - moved.size());
  }
}
