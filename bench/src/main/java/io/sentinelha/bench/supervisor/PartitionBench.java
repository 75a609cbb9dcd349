package io.sentinelha.bench.supervisor;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.supervisor.NamespaceNetwork.Host;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RoundResult;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.SummaryStatistics;
import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.SentinelWriter;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Counts the acknowledged writes that a network partition loses at each write-safety level. */
@Command(
    name = "partition",
    mixinStandardHelpOptions = true,
    description = {
      "Partitions a master together with clients that write to it at full speed. Other"
          + " clients write to the master that the majority side reports. After the partition"
          + " heals, verifies every acknowledged write. Prints one JSON line per round and a"
          + " summary per level.",
      "Needs root and the ip program: each host is a temporary network namespace."
    })
public final class PartitionBench implements Callable<Integer> {

  private static final int FAILOVER_TIMEOUT_MILLIS = 10_000;

  /** Writes on each side before the partition. */
  private static final int BEFORE = 20_000;

  private static final int LONGEST_MILLIS = 120_000;

  /** The values of write-safety. */
  enum Level {
    NONE(Optional.empty()),
    GUARDED(Optional.of("min-replicas-to-write")),
    LOSSLESS(Optional.of("sync-replicas"));

    /** The server setting that this level turns on. */
    final Optional<String> setting;

    Level(Optional<String> setting) {
      this.setting = setting;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Spec private CommandSpec spec;

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Per level (${DEFAULT-VALUE}).")
  private int rounds = 5;

  @Option(
      names = "--seconds",
      converter = PositiveIntConverter.class,
      description = "Duration of the partition (${DEFAULT-VALUE}).")
  private int seconds = 30;

  @Option(
      names = "--writers",
      converter = PositiveIntConverter.class,
      description = "Connections that write on each side (${DEFAULT-VALUE}).")
  private int writers = 4;

  @Option(names = "--down-after", description = "Milliseconds (${DEFAULT-VALUE}).")
  private int downAfter = 5_000;

  @Option(
      names = "--level",
      split = ",",
      defaultValue = "none,guarded,lossless",
      description = "write-safety: none, guarded, lossless, or several (${DEFAULT-VALUE}).")
  private Set<Level> levels;

  @Option(
      names = "--contender",
      split = ",",
      defaultValue = "ours,redis",
      description = "ours, redis, or both; redis has no levels (${DEFAULT-VALUE}).")
  private Set<Contender> contenders;

  @Option(names = "--ours", description = "Command line of our supervisor (${DEFAULT-VALUE}).")
  private String ours = "bin/sentinel {conf}";

  @Option(
      names = {"--data", "--servers"},
      defaultValue = "bundled",
      converter = GroupHarness.DataNodes.class,
      description =
          "Data nodes: bundled (or ours), redis-server (or redis), or mixed; lossless needs"
              + " bundled (${DEFAULT-VALUE}).")
  private ContenderCommands.Servers servers;

  @Option(
      names = "--our-server",
      description = "Command line of the bundled server (${DEFAULT-VALUE}).")
  private String ourServer = "bin/sentinel server {conf}";

  /** The writes acknowledged on one side, and how many of them the final master lacks. */
  record WriteCounts(long acknowledged, long lost) {}

  /**
   * One partition.
   *
   * @param moved whether the majority side promoted a replica
   * @param cutOff writes of the clients isolated with the old master
   * @param others writes of the clients on the majority side
   * @param acknowledgedFor milliseconds for which the isolated master kept acknowledging writes
   */
  record Round(
      Level level, boolean moved, WriteCounts cutOff, WriteCounts others, double acknowledgedFor)
      implements RoundResult {

    @Override
    public Map<String, Object> figures() {
      Map<String, Object> line = new LinkedHashMap<>();
      line.put("level", level.label());
      line.put("moved", moved);
      line.put("written_cut_off", cutOff.acknowledged);
      line.put("lost_cut_off", cutOff.lost);
      line.put("written_others", others.acknowledged);
      line.put("lost_others", others.lost);
      line.put("acknowledged_for_ms", acknowledgedFor);
      return line;
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (contenders.contains(Contender.OURS)
        && levels.contains(Level.LOSSLESS)
        && servers != ContenderCommands.Servers.OURS) {
      throw new ParameterException(spec.commandLine(), "--level lossless needs --servers bundled");
    }
    Path folder = RunDirectories.create("partition-bench");
    boolean lost = false;
    for (Contender contender : contenders) {
      Set<Level> all = contender == Contender.OURS ? levels : Set.of(Level.NONE);
      for (Level level : all) {
        List<Round> measured =
            measure(contender, level, folder.resolve(contender.label() + "-" + level.label()));
        lost |=
            level == Level.LOSSLESS
                && measured.stream().anyMatch(r -> r.cutOff.lost + r.others.lost > 0);
      }
    }
    return lost ? 1 : 0;
  }

  private List<Round> measure(Contender contender, Level level, Path folder)
      throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    List<Round> all = new ArrayList<>();
    try (PartitionedGroup group =
        PartitionedGroup.start(setup(contender, level), level.setting, folder)) {
      for (int n = 1; n <= rounds; n++) {
        Round round = round(group, level, n);
        all.add(round);
        out.println(GroupHarness.json(contender, n, round));
        out.flush();
      }
    }
    summarize(out, contender, level, all);
    return all;
  }

  private ProcessGroup.Setup setup(Contender contender, Level level) {
    return new ProcessGroup.Setup(
        ProcessGroup.alike(ContenderCommands.command(contender.label(), ours)),
        ContenderCommands.servers(servers, ourServer),
        downAfter,
        FAILOVER_TIMEOUT_MILLIS,
        level == Level.NONE
            ? List.of()
            : List.of("sentinel write-safety " + ProcessGroup.NAME + " " + level.label()));
  }

  /** The clients isolated with the old master, which know no other. */
  private record MinoritySide(Host former) implements PartitionWriter.Side {

    @Override
    public Optional<Host> master() {
      return Optional.of(former);
    }

    @Override
    public boolean reaches(Host host) {
      return true;
    }
  }

  /** The clients on the majority side, which ask a supervisor there. */
  private static final class MajoritySide implements PartitionWriter.Side {
    private final PartitionedGroup group;
    private final Host former;
    private final Host asked;
    private volatile boolean cut;

    MajoritySide(PartitionedGroup group, Host former) {
      this.group = group;
      this.former = former;
      this.asked = group.without(former).get(0);
    }

    @Override
    public Optional<Host> master() {
      return group.masterNamedBy(asked);
    }

    @Override
    public boolean reaches(Host host) {
      return !cut || !host.equals(former);
    }
  }

  private Round round(PartitionedGroup group, Level level, int number)
      throws IOException, InterruptedException {
    Host former = group.awaitHealthy();
    clear(former);
    MajoritySide across = new MajoritySide(group, former);
    List<PartitionWriter> near = start(new MinoritySide(former), "round" + number + ":cut-off:");
    List<PartitionWriter> far = start(across, "round" + number + ":others:");
    try {
      awaitWrites(near);
      awaitWrites(far);
      long cut = System.nanoTime();
      across.cut = true;
      group.partition(former);
      Thread.sleep(seconds * 1_000L);
      group.heal(former);
      across.cut = false;
      Host last = group.awaitHealthy();
      near.forEach(PartitionWriter::close);
      far.forEach(PartitionWriter::close);
      long end =
          near.stream()
              .flatMap(w -> w.acknowledged().stream())
              .mapToLong(SentinelWriter.Acknowledged::nanos)
              .max()
              .orElse(cut);
      return new Round(
          level,
          !last.equals(former),
          account(near, last),
          account(far, last),
          SummaryStatistics.millis(cut, Math.max(cut, end)));
    } finally {
      near.forEach(PartitionWriter::close);
      far.forEach(PartitionWriter::close);
    }
  }

  private List<PartitionWriter> start(PartitionWriter.Side side, String prefix) {
    return IntStream.range(0, writers)
        .mapToObj(i -> new PartitionWriter(side, prefix + i))
        .toList();
  }

  private static void awaitWrites(List<PartitionWriter> all) {
    Await.until(
        "the clients write",
        LONGEST_MILLIS,
        () -> all.stream().mapToLong(PartitionWriter::count).sum() >= BEFORE);
  }

  private static WriteCounts account(List<PartitionWriter> all, Host last) throws IOException {
    long acknowledged = 0;
    long lost = 0;
    try (RespClient server = PartitionedGroup.server(last)) {
      for (PartitionWriter writer : all) {
        acknowledged += writer.count();
        lost += writer.missingOn(server).size();
      }
    }
    return new WriteCounts(acknowledged, lost);
  }

  /** Data from earlier rounds would make each later full sync longer. */
  private static void clear(Host master) throws IOException {
    try (RespClient client = PartitionedGroup.server(master)) {
      client.send("FLUSHALL");
      client.receive(LONGEST_MILLIS);
    }
  }

  private void summarize(PrintWriter out, Contender contender, Level level, List<Round> all) {
    out.printf(
        "%n%s, write-safety %s: %d rounds, cut off for %d s, %d writers a side, data nodes: %s%n",
        contender.label(),
        level.label(),
        all.size(),
        seconds,
        writers,
        servers.name().toLowerCase(Locale.ROOT));
    print(out, "lost beside the former master", all.stream().map(Round::cutOff).toList());
    print(out, "lost on the other side", all.stream().map(Round::others).toList());
    out.println(
        "  acknowledged after the cut for  "
            + SummaryStatistics.of(all, Round::acknowledgedFor)
            + " ms");
    out.println("  rounds without a new master     " + all.stream().filter(r -> !r.moved).count());
    out.println();
    out.flush();
  }

  private static void print(PrintWriter out, String what, List<WriteCounts> all) {
    out.printf(
        "  %-31s %d of %d acknowledged%n",
        what,
        all.stream().mapToLong(WriteCounts::lost).sum(),
        all.stream().mapToLong(WriteCounts::acknowledged).sum());
  }
}
