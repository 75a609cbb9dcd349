package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.Report;
import io.sentinelha.bench.support.RoundResult;
import io.sentinelha.bench.support.Series;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Benchmarks failover time as a writing client sees it, against redis-sentinel. */
@Command(
    name = "failover",
    description = {
      "Starts one group per contender (a master, two replicas, three supervisors) and"
          + " fails their masters in turn. Times are milliseconds since the fault. Prints one"
          + " JSON line per round and a summary.",
      "Exits with 1 if a failover does not end, or if a lossless group loses a write."
    })
public final class FailoverBench implements Callable<Integer> {

  private static final long SWITCHOVER_MILLIS = 3_000;

  private enum Fault {
    KILL9,
    /** SIGKILL, and an immediate start from the append-only file. */
    RESTART,
    STOP
  }

  @Mixin private GroupHarness groups = new GroupHarness(1_000);

  @Option(names = "--fault", defaultValue = "KILL9", description = "${COMPLETION-CANDIDATES}")
  private Fault fault;

  @Option(
      names = "--refused-down-after",
      defaultValue = "0",
      description = "connection-refused-down-after-milliseconds of our supervisors; 0 for off.")
  private int refusedDownAfter;

  @Option(
      names = "--idle-masters",
      defaultValue = "0",
      description = "Emulated masters that our supervisors monitor as well; for one contender.")
  private int idleMasters;

  @Option(
      names = "--start-without-role",
      description =
          "Restart a killed master as a replica of no server, as Redis needs at lossless.")
  private boolean startsWithoutRole;

  @Option(
      names = "--priorities",
      description = "Give the servers different priorities, so that a switchover may follow.")
  private boolean hasPriorities;

  @Option(
      names = "--load",
      defaultValue = "0",
      description = "Further clients that write at full speed; their writes are not checked.")
  private int loadWriters;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (FakeMasters idle = FakeMasters.start(idleMasters)) {
      var all =
          groups.runRounds(
              linesOfOurs(idle), (contender, group, n) -> new RoundRunner(group).run(n));
      all.forEach(this::summarize);
      return exitStatus(all);
    }
  }

  int exitStatus(Map<Contender, Series<Round>> all) {
    boolean complete = all.values().stream().allMatch(series -> series.all(Round::isComplete));
    boolean lost =
        all.entrySet().stream()
            .anyMatch(e -> groups.isLossless(e.getKey()) && !e.getValue().all(r -> r.lost <= 0));
    return complete && !lost ? 0 : 1;
  }

  private List<String> linesOfOurs(FakeMasters idle) {
    List<String> lines = new ArrayList<>();
    if (refusedDownAfter > 0) {
      String setting = "sentinel connection-refused-down-after-milliseconds " + ProcessGroup.NAME;
      lines.add(setting + " " + refusedDownAfter);
    }
    for (int port : idle.ports()) {
      lines.add("sentinel monitor idle" + port + " 127.0.0.1 " + port + " 2");
    }
    return lines;
  }

  /**
   * One failover. Times are milliseconds since the fault, negative if the step never happened.
   *
   * @param firstTold the first supervisor reported the new master
   * @param allTold all supervisors reported it
   * @param firstWrite the new master acknowledged a write
   * @param rejoined the old master replicated again, measured from its restart
   * @param lost acknowledged writes that are missing on the new master
   * @param epochs increase of the configuration epoch; 1 if the first election succeeded
   */
  record Round(
      double firstTold, double allTold, double firstWrite, double rejoined, long lost, long epochs)
      implements RoundResult {

    boolean isComplete() {
      return allTold >= 0 && firstWrite >= 0 && rejoined >= 0;
    }

    @Override
    public Map<String, Object> figures() {
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("first_told_ms", firstTold);
      line.put("all_told_ms", allTold);
      line.put("first_write_ms", firstWrite);
      line.put("rejoined_ms", rejoined);
      line.put("lost", lost);
      line.put("epochs", epochs);
      return line;
    }
  }

  private final class RoundRunner {
    private final ProcessGroup group;
    private final Random random = new Random();

    RoundRunner(ProcessGroup group) {
      this.group = group;
    }

    Round run(int number) throws IOException, InterruptedException {
      if (fault == Fault.RESTART) {
        keepAppendOnlyFile(group.primary());
      }
      if (hasPriorities) {
        setPriorities();
      }
      List<Integer> ports = group.supervisors().stream().map(s -> s.port).toList();
      try (SentinelWriter writer = new SentinelWriter(ports, "round" + number, 0);
          var _ = new WriterPool(group, loadWriters, "load" + number, 0)) {
        // Inject the fault at a random phase of the ping cycle.
        LockSupport.parkNanos((1_000 + random.nextInt(1_000)) * 1_000_000L);
        return measure(writer);
      }
    }

    private Round measure(SentinelWriter writer) throws IOException, InterruptedException {
      ServerProcess failing = group.primary();
      long epoch = configEpoch();
      if (startsWithoutRole && fault != Fault.STOP) {
        Files.writeString(
            Path.of(info(failing, "config_file")),
            "\nreplicaof 127.0.0.1 0\n",
            StandardOpenOption.APPEND);
      }
      if (fault == Fault.RESTART) {
        return measureRestart(failing, writer, epoch);
      }
      long start = System.nanoTime();
      if (fault == Fault.KILL9) {
        failing.killNow();
      } else {
        failing.pause();
      }
      Observation seen = observe(failing.port, start, writer);
      int master = seen.newMaster > 0 && hasPriorities ? finalMaster() : seen.newMaster;
      long lost = master > 0 ? writer.missingOn(master).size() : -1;

      long epochs = configEpoch() - epoch;
      double rejoined = master > 0 ? rejoin(failing, master) : -1;
      return new Round(seen.first, seen.all, seen.write, rejoined, lost, epochs);
    }

    /** Writes may resume on the same server, so the supervisors' answers are not timed. */
    private Round measureRestart(ServerProcess failing, SentinelWriter writer, long epoch)
        throws IOException, InterruptedException {
      long start = System.nanoTime();
      failing.kill();
      int before = writer.count() + 1; // One reply of the killed process may still be unread.
      failing.restart();
      Await.until(
          "writes resume", groups.downAfterMillis() + 60_000, () -> writer.count() > before);
      SentinelWriter.Acknowledged first = writer.acknowledged().get(before);
      group.primaryIs(first.port());
      boolean isBack =
          first.port() == failing.port || OldMasterRejoin.awaitRejoin(failing.port, first.port());
      double rejoined = isBack ? SummaryStatistics.millis(start, System.nanoTime()) : -1;
      return new Round(
          0,
          0,
          SummaryStatistics.millis(start, first.nanos()),
          rejoined,
          writer.missingOn(first.port()).size(),
          configEpoch() - epoch);
    }

    private void setPriorities() throws IOException {
      int priority = 0;
      for (ServerProcess server : group.servers()) {
        priority += 10;
        try (RespClient client = group.serverAt(server.port)) {
          client.call("CONFIG", "SET", "replica-priority", Integer.toString(priority));
        }
      }
    }

    /** The master after a switchover to the preferred replica, if one follows. */
    private int finalMaster() throws IOException, InterruptedException {
      Thread.sleep(SWITCHOVER_MILLIS);
      try (RespClient client = group.supervisorAt(group.supervisors().getFirst().port)) {
        return ProcessGroup.primaryAt(client).orElse(-1);
      }
    }

    private void keepAppendOnlyFile(ServerProcess server) throws IOException {
      try (RespClient client = group.serverAt(server.port)) {
        client.call("CONFIG", "SET", "appendonly", "yes");
        client.call("CONFIG", "REWRITE");
      }
      Await.until(
          "the append-only file is written",
          60_000,
          () ->
              info(server, "aof_rewrite_scheduled").equals("0")
                  && info(server, "aof_rewrite_in_progress").equals("0"));
    }

    private String info(ServerProcess server, String field) throws IOException {
      try (RespClient client = group.serverAt(server.port)) {
        return RespClient.info(client.call("INFO")).getOrDefault(field, "");
      }
    }

    private long configEpoch() throws IOException {
      try (RespClient client = group.supervisorAt(group.supervisors().get(0).port)) {
        var master = RespClient.toMap(client.call("SENTINEL", "master", ProcessGroup.NAME));
        return Long.parseLong(master.getOrDefault("config-epoch", ""));
      }
    }

    private double rejoin(ServerProcess failing, int master)
        throws IOException, InterruptedException {
      group.primaryIs(master);
      long start = System.nanoTime();
      if (fault == Fault.KILL9) {
        failing.restart();
      } else {
        failing.resume();
      }
      return OldMasterRejoin.awaitRejoin(failing.port, master)
          ? SummaryStatistics.millis(start, System.nanoTime())
          : -1;
    }

    private Observation observe(int oldPort, long start, SentinelWriter writer) throws IOException {
      long end = start + (groups.downAfterMillis() + 60_000) * 1_000_000L;
      Observation seen = new Observation();
      List<RespClient> supervisors = new ArrayList<>();
      try {
        for (ServerProcess supervisor : group.supervisors()) {
          supervisors.add(new RespClient(supervisor.port, 500));
        }
        while (System.nanoTime() < end && !seen.isComplete()) {
          seen.look(supervisors, oldPort, start);
          Optional<SentinelWriter.Acknowledged> write = writer.firstElsewhere(oldPort, start);
          if (write.isPresent() && seen.write < 0) {
            seen.write = SummaryStatistics.millis(start, write.get().nanos());
          }
          LockSupport.parkNanos(1_000_000);
        }
      } finally {
        supervisors.forEach(RespClient::close);
      }
      return seen;
    }
  }

  private static final class Observation {
    private double first = -1;
    private double all = -1;
    private double write = -1;
    private int newMaster = -1;

    boolean isComplete() {
      return all >= 0 && write >= 0;
    }

    void look(List<RespClient> supervisors, int oldPort, long start) throws IOException {
      if (all >= 0) {
        return;
      }
      List<Integer> named = new ArrayList<>();
      for (RespClient supervisor : supervisors) {
        ProcessGroup.primaryAt(supervisor).filter(p -> p != oldPort).ifPresent(named::add);
      }
      double now = SummaryStatistics.millis(start, System.nanoTime());
      if (!named.isEmpty() && first < 0) {
        first = now;
      }
      if (named.size() == supervisors.size() && named.stream().distinct().count() == 1) {
        all = now;
        newMaster = named.get(0);
      }
    }
  }

  private void summarize(Contender contender, Series<Round> all) {
    Series<Round> done = all.where(r -> r.firstWrite >= 0 && r.allTold >= 0);
    Series<Round> back = all.where(r -> r.rejoined >= 0);
    int downAfter = groups.downAfterMillis();
    groups.printTitle(contender, all, fault + ", down-after " + downAfter + " ms");
    Report.row("fault to first write", done.summary(Round::firstWrite));
    Report.row("the same minus down-after", done.summary(r -> r.firstWrite - downAfter));
    if (fault != Fault.RESTART) {
      Report.row("fault to all supervisors", done.summary(Round::allTold));
    }
    Report.row(
        "return to replica again", back.size() == 0 ? "never" : back.summary(Round::rejoined));
    Report.row("never rejoined", all.size() - back.size());
    Report.row("acknowledged writes lost", all.sum(r -> Math.max(0, r.lost)));
    Report.row("decided in the first epoch", all.where(r -> r.epochs == 1).size());
    Report.row("rounds without an end", all.size() - done.size());
  }
}
