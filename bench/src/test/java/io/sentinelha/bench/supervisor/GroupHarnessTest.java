package io.sentinelha.bench.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.bench.supervisor.GroupHarness.Contender;
import io.sentinelha.bench.support.Series;
import io.sentinelha.group.ProcessGroup;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests the options of the group benchmarks. */
final class GroupHarnessTest {

  private static final List<String> REDIS = List.of("redis-server", "{conf}", "--sentinel");
  private static final List<String> OURS = List.of("sentinel", "{conf}");

  private static <T> T parse(T options, String... words) {
    new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(words);
    return options;
  }

  private static GroupHarness groups(String... words) {
    return parse(new GroupHarness(5_000), words);
  }

  @Test
  void aGroupHasThreeSupervisorsOfItsContender() {
    GroupHarness options = groups("--ours", "sentinel {conf}");

    ProcessGroup.Setup ours = options.setup(Contender.OURS, List.of("line"));
    ProcessGroup.Setup redis = options.setup(Contender.REDIS, List.of("line"));

    assertThat(ours.supervisors()).containsExactly(OURS, OURS, OURS);
    assertThat(ours.moreLines()).containsExactly("line");
    assertThat(ours.downAfterMillis()).isEqualTo(5_000);
    assertThat(redis.supervisors()).containsExactly(REDIS, REDIS, REDIS);
    assertThat(redis.moreLines()).isEmpty();
  }

  @Test
  void inMixedGroupsOursComesFirst() {
    GroupHarness options = groups("--ours", "sentinel {conf}", "--mixed");

    assertThat(options.setup(Contender.OURS, List.of()).supervisors())
        .containsExactly(OURS, REDIS, REDIS);
  }

  @ParameterizedTest
  @CsvSource({
    "redis-server, redis-server",
    "redis, redis-server",
    "bundled, server",
    "ours, server",
    "mixed, server"
  })
  void dataNodesHaveTheNamesOfBothOptions(String name, String program) {
    for (String option : List.of("--data", "--servers")) {
      GroupHarness options = groups("--our-server", "server {conf}", option, name);

      assertThat(options.setup(Contender.OURS, List.of()).servers().get(0)).startsWith(program);
    }
  }

  @Test
  void aPeerReplacesRedisAsSupervisorAndAsDataNode() {
    ProcessGroup.Setup setup = groups("--peer", "/opt/valkey").setup(Contender.REDIS, List.of());

    assertThat(setup.supervisors()).containsOnly(List.of("/opt/valkey", "{conf}", "--sentinel"));
    assertThat(setup.servers()).containsOnly(List.of("/opt/valkey", "{conf}"));
  }

  @ParameterizedTest
  @CsvSource({
    "lossless, OURS, 1, 1",
    "lossless, OURS, 0, 0",
    "lossless, REDIS, 1, 0",
    "guarded, OURS, 1, 0"
  })
  void aCrashFailsTheBenchmarkIfALosslessGroupLosesAWrite(
      String level, Contender contender, long lost, int status) {
    FailoverBench bench = parse(new FailoverBench(), "--data", "bundled", "--write-safety", level);
    var round = new FailoverBench.Round(1, 1, 1, 1, lost, 1);

    assertThat(bench.exitStatus(Map.of(contender, new Series<>(List.of(round))))).isEqualTo(status);
  }

  @Test
  void redisSentinelAlwaysGetsFailover() {
    TimedFailover planned = parse(new TimedFailover(), "--command", "switchover");

    assertThat(planned.command(Contender.OURS)).isEqualTo("SENTINEL SWITCHOVER");
    assertThat(planned.command(Contender.REDIS)).isEqualTo("SENTINEL FAILOVER");
  }

  @Test
  void anUnknownCommandIsDistinguishedFromARejection() {
    assertThat(TimedFailover.isUnknown("ERR unknown subcommand 'SWITCHOVER'.")).isTrue();
    assertThat(TimedFailover.isUnknown("NOGOODSLAVE No suitable replica to promote")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "switchover, --writers, 0, is not above 0",
    "switchover, --rounds, many, is not a number",
    "switchover, --data, disk, expected redis-server",
    "switchover, --contender, theirs, theirs",
    "restarts, --rate, -1, is not above 0"
  })
  void badArgumentsAreRefusedBeforeAnythingStarts(
      String bench, String option, String value, String complaint) {
    StringWriter said = new StringWriter();
    Object command = bench.equals("restarts") ? new RestartsBench() : new SwitchoverBench();

    int status = new CommandLine(command).setErr(new PrintWriter(said)).execute(option, value);

    assertThat(status).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(said.toString()).contains(complaint);
  }
}
