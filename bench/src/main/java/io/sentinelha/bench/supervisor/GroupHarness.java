package io.sentinelha.bench.supervisor;

import static io.sentinelha.bench.support.Report.printf;

import io.sentinelha.bench.support.PeerProgram;
import io.sentinelha.bench.support.PositiveIntConverter;
import io.sentinelha.bench.support.RoundResult;
import io.sentinelha.bench.support.Rounds;
import io.sentinelha.bench.support.RunDirectories;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.ObjectMapper;

/** The harness of the group benchmarks: shared options, and rounds that alternate contenders. */
final class GroupHarness {

  private static final int HEALTH_MILLIS = 60_000;

  /** The supervisor implementation of a group. */
  enum Contender {
    OURS,
    /** Another build of this product, such as the last release. */
    BASELINE,
    REDIS;

    /** Returns the name used in options and output. */
    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** One round of a contender. */
  @FunctionalInterface
  interface Measurement<R> {
    R take(Contender contender, ProcessGroup group, int round)
        throws IOException, InterruptedException;
  }

  @Option(
      names = "--rounds",
      converter = PositiveIntConverter.class,
      description = "Rounds per contender.")
  private int rounds = 10;

  @Option(names = "--down-after", description = "Milliseconds.")
  private int downAfter;

  @Option(names = "--failover-timeout", description = "Milliseconds.")
  private int failoverTimeout = 10_000;

  @Option(
      names = "--contender",
      split = ",",
      defaultValue = "ours,redis",
      description = "ours, baseline, redis, or several.")
  private Set<Contender> contenders;

  @Option(
      names = "--mixed",
      description = "Run one Sentinel HA supervisor with two redis-sentinels.")
  private boolean mixed;

  @Option(names = "--ours", description = "Command line of our supervisor.")
  private String ours = "bin/sentinel {conf}";

  @Option(
      names = {"--data", "--servers"},
      defaultValue = "redis-server",
      converter = DataNodes.class,
      description =
          "Data nodes of all groups: redis-server (or redis), bundled (or ours), or mixed.")
  private ContenderCommands.Servers servers;

  @Option(names = "--our-server", description = "Command line of the bundled server.")
  private String ourServer = "bin/sentinel server {conf}";

  @Option(
      names = "--baseline",
      paramLabel = "LAUNCHER",
      description = "bin/sentinel of another build, for the contender baseline.")
  private String baseline = "";

  @Option(
      names = "--write-safety",
      paramLabel = "LEVEL",
      description =
          "For our supervisors and the baseline's; lossless keeps every write only with --data bundled.")
  private Optional<String> writeSafety = Optional.empty();

  @Option(
      names = "--cold",
      description =
          "Start a new group for each round and leave it idle, so that the round is the first"
              + " failover of every process. To measure a release, give its bin/sentinel in --ours"
              + " and --our-server.")
  private boolean cold;

  @Option(
      names = "--idle",
      converter = PositiveIntConverter.class,
      description = "Seconds without load before a cold round.")
  private int idleSeconds = 10;

  @Mixin private PeerProgram peer = new PeerProgram();

  /** Takes the benchmark's default for --down-after, in milliseconds. */
  GroupHarness(int downAfter) {
    this.downAfter = downAfter;
  }

  /** Parses the values of --data. */
  private static final class DataNodes implements ITypeConverter<ContenderCommands.Servers> {
    @Override
    public ContenderCommands.Servers convert(String value) {
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "redis-server", "redis" -> ContenderCommands.Servers.REDIS;
        case "bundled", "ours" -> ContenderCommands.Servers.OURS;
        case "mixed" -> ContenderCommands.Servers.MIXED;
        default ->
            throw new TypeConversionException(
                "expected redis-server, bundled or mixed, but was '" + value + "'");
      };
    }
  }

  int downAfterMillis() {
    return downAfter;
  }

  /** Whether even a crash must lose none of this contender's acknowledged writes. */
  boolean isLossless(Contender contender) {
    return contender == Contender.OURS
        && servers == ContenderCommands.Servers.OURS
        && writeSafety.filter("lossless"::equalsIgnoreCase).isPresent();
  }

  /** The program of a contender that is a build of Sentinel HA. */
  List<String> launcher(Contender contender) {
    if (contender == Contender.REDIS) {
      throw new IllegalArgumentException("Redis has no proxy: use --contender ours or baseline");
    }
    return RunDirectories.command(contender == Contender.BASELINE ? baseline : ours).subList(0, 1);
  }

  /** Begins a contender's summary. */
  void printTitle(Contender contender, Series<?> all, String what) {
    String nodes = servers.name().toLowerCase(Locale.ROOT);
    printf("%n%s: %d rounds of %s, data nodes: %s%n", contender.label(), all.size(), what, nodes);
  }

  /**
   * Starts a group per contender and runs their rounds in turn, printing a JSON line for each.
   * Every round starts with a healthy, empty group. {@code linesOfOurs} is extra configuration for
   * Sentinel HA supervisors.
   */
  <R extends RoundResult> Map<Contender, Series<R>> runRounds(
      List<String> linesOfOurs, Measurement<R> measurement)
      throws IOException, InterruptedException {
    Path directory = RunDirectories.create("group-bench");
    Map<Contender, ProcessGroup> groups = new EnumMap<>(Contender.class);
    Rounds.Measurement<Contender, R> inItsGroup =
        (contender, number) -> {
          ProcessGroup group = groups.get(contender);
          if (group == null) {
            Path home = directory.resolve(contender.label() + number);
            group = ProcessGroup.start(setup(contender, linesOfOurs), home);
            groups.put(contender, group);
          }
          prepare(group);
          R round = measurement.take(contender, group, number);
          printf("%s%n", json(contender, number, round));
          if (cold) {
            groups.remove(contender);
            group.close();
          }
          return round;
        };
    try {
      Iterator<Series<R>> series =
          Rounds.alternate(rounds, List.copyOf(contenders), inItsGroup).iterator();
      Map<Contender, Series<R>> all = new EnumMap<>(Contender.class);
      contenders.forEach(contender -> all.put(contender, series.next()));
      return all;
    } finally {
      groups.values().forEach(ProcessGroup::close);
    }
  }

  private void prepare(ProcessGroup group) throws IOException, InterruptedException {
    group.awaitHealthy(HEALTH_MILLIS);
    if (cold) {
      Thread.sleep(idleSeconds * 1_000L);
    } else {
      clear(group);
    }
  }

  /** Data from earlier rounds would make each later full sync longer. */
  private static void clear(ProcessGroup group) throws IOException {
    try (RespClient client = group.serverAt(group.primary().port)) {
      client.send("FLUSHALL");
      client.receive(10_000);
    }
  }

  private static String json(Contender contender, int number, RoundResult round) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("contender", contender.label());
    line.put("round", number);
    line.putAll(round.figures());
    return new ObjectMapper().writeValueAsString(line);
  }

  /** Returns a contender's group setup. In a mixed group, Sentinel HA is the first supervisor. */
  ProcessGroup.Setup setup(Contender contender, List<String> linesOfOurs) {
    boolean isBaseline = contender == Contender.BASELINE;
    if (isBaseline && baseline.isEmpty()) {
      throw new IllegalArgumentException("--contender baseline needs --baseline LAUNCHER");
    }
    List<String> first =
        isBaseline
            ? List.of(baseline, "{conf}")
            : ContenderCommands.command(contender.label(), ours);
    List<String> others = mixed ? ContenderCommands.command(Contender.REDIS.label(), ours) : first;
    List<String> lines = new ArrayList<>(linesOfOurs);
    writeSafety.ifPresent(
        level -> lines.add("sentinel write-safety " + ProcessGroup.NAME + " " + level));
    return new ProcessGroup.Setup(
        peer.substitute(List.of(first, others, others)),
        peer.substitute(
            ContenderCommands.servers(
                servers, isBaseline ? baseline + " server {conf}" : ourServer)),
        downAfter,
        failoverTimeout,
        contender == Contender.REDIS ? List.of() : lines);
  }
}
