package io.sentinelha.it.checker;

import io.sentinelha.group.ScratchDirectory;
import io.sentinelha.it.checker.CheckerRun.FaultSchedule;
import io.sentinelha.it.checker.CheckerRun.RunResult;
import io.sentinelha.it.checker.CombinedSchedule.CombinedPlan;
import io.sentinelha.it.checker.Implementation.BehindProxies;
import io.sentinelha.it.checker.Implementation.ProxiedRedis;
import io.sentinelha.it.checker.Implementation.SentinelHa;
import io.sentinelha.it.checker.Implementation.StockRedis;
import io.sentinelha.it.checker.Implementation.SupervisedRedis;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import io.sentinelha.it.checker.RollingUpgrade.UpgradeOrder;
import io.sentinelha.it.checker.chart.ReleaseLifeCheck;
import io.sentinelha.it.checker.commands.CommandCheck;
import io.sentinelha.it.checker.compare.ComparisonCheck;
import io.sentinelha.it.checker.power.PowerCycleCheck;
import io.sentinelha.it.checker.standby.StandbyCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The long runs, behind {@code bin/checker}. */
@Command(
    name = "bin/checker",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    footer = "Exit status: 0 passed, 1 a violation or an aborted run, 2 a usage error.")
public final class CheckerCommand {

  /** Beyond down-after: how soon after a heal the group must acknowledge a write. */
  private static final Duration RECOVERY_ALLOWANCE = Duration.ofSeconds(3);

  enum ScheduleName {
    RANDOM,
    SPLIT_BRAIN,
    PARTITION,
    STALE_REPLICA,
    HIDDEN_MASTER,
    MEMBER_FAULTS,
    LOST_DATA,
    OPERATOR
  }

  enum ServerKind {
    STOCK,
    BUNDLED
  }

  @Spec private CommandLine.Model.CommandSpec command;

  @Option(
      names = "--launcher",
      scope = ScopeType.INHERIT,
      defaultValue = "${sys:checker.root}/bin/sentinel",
      description = "The bin/sentinel under test.")
  private Path launcher;

  @Option(
      names = "--keep",
      scope = ScopeType.INHERIT,
      description = "Keep the logs of a run that passes.")
  private boolean keep;

  private CheckerCommand() {}

  public static void main(String[] args) {
    CommandLine line = new CommandLine(new CheckerCommand());
    Objects.requireNonNull(line.getSubcommands().get("compare"))
        .setResourceBundle(ComparisonCheck.HELP);
    System.exit(
        line.registerConverter(ScheduleName.class, text -> ScheduleName.valueOf(constantName(text)))
            .registerConverter(UpgradeOrder.class, text -> UpgradeOrder.valueOf(constantName(text)))
            .registerConverter(
                ServerUpgrade.Order.class, text -> ServerUpgrade.Order.valueOf(constantName(text)))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(args));
  }

  @Command(description = "Check the clients' history under partitions, kills and pauses.")
  int history(
      @Option(
              names = "--level",
              defaultValue = "lossless",
              description = "lossless, linearizable, or none for sync-replicas 1 alone.")
          ConsistencyLevel level,
      @Option(
              names = "--schedule",
              defaultValue = "random",
              description =
                  "random, split-brain, partition, stale-replica, hidden-master, member-faults, lost-data or operator.")
          ScheduleName name,
      @Option(
              names = "--minutes",
              defaultValue = "30",
              description = "Length of the random schedule, or of the partition.")
          double minutes,
      @Option(names = "--seed", defaultValue = "1", description = "Seed of the random schedule.")
          long seed,
      @Option(names = "--redis", description = "Test redis-server and redis-sentinel.")
          boolean redis,
      @Option(names = "--guarded", description = "Test redis-server at write-safety guarded.")
          boolean guarded,
      @Option(
              names = "--proxies",
              description = "Test redis-server behind proxies with --wait-replicas 1.")
          boolean proxies,
      @Mixin ProxiedOptions proxied,
      @Option(names = "--down-after", defaultValue = "1000", description = "In milliseconds.")
          int downAfter,
      @Option(
              names = "--failover-timeout",
              defaultValue = "10000",
              description = "In milliseconds.")
          int failoverTimeout)
      throws IOException, InterruptedException {
    requireUsage(
        minutes > 0 && downAfter > 0 && failoverTimeout > 0,
        "--minutes, --down-after and --failover-timeout must be positive");
    requireUsage(
        !redis || !(guarded || proxies), "--redis cannot be combined with --guarded or --proxies");
    requireUsage(
        proxies || !(name == ScheduleName.LOST_DATA || proxied.isUsed()),
        "--schedule lost-data, --server, --directive, --machines, --newer-server, --init and --saved-roles need --proxies");
    requireUsage(
        name != ScheduleName.OPERATOR || (proxies && !guarded && !proxied.keepsRoles),
        "--schedule operator needs --proxies, without --guarded or --saved-roles");
    proxied.error(guarded).ifPresent(text -> requireUsage(false, text));
    requireUsage(
        !proxies || level == ConsistencyLevel.LOSSLESS,
        "--proxies cannot be combined with --level " + level.configValue());
    requireUsage(
        name != ScheduleName.MEMBER_FAULTS || !(redis || guarded || proxies),
        "--schedule member-faults needs bundled servers: omit --redis, --guarded and --proxies");
    Implementation ours = guarded ? new SupervisedRedis(launcher, "guarded") : release(launcher);
    Implementation direct = redis ? new StockRedis() : ours;
    Duration length = Duration.ofMillis((long) (minutes * 60_000));
    ScratchDirectory scratch = ScratchDirectory.create();
    GroupSpec spec =
        new GroupSpec(
            proxies ? proxied.implementation(launcher, guarded) : direct,
            level,
            Duration.ofMillis(downAfter),
            Duration.ofMillis(failoverTimeout),
            proxies
                ? proxied.deployment(launcher, scratch.directory(), guarded)
                : Deployment.PLAIN);
    FaultSchedule schedule =
        switch (name) {
          case RANDOM -> FaultInjector.randomSchedule(seed, length);
          case PARTITION -> run -> ScriptedSchedules.partition(run, length);
          case SPLIT_BRAIN -> ScriptedSchedules::splitBrain;
          case STALE_REPLICA -> ScriptedSchedules::staleReplica;
          case HIDDEN_MASTER -> ScriptedSchedules::hiddenMaster;
          case MEMBER_FAULTS -> ScriptedSchedules::memberFaults;
          case LOST_DATA -> new LostDataSchedule(seed, length);
          case OPERATOR -> run -> OperatorRoundInjector.executeEach(run, seed);
        };
    String title =
        "%s, %s, %s"
            .formatted(
                redis ? "redis-sentinel" : launcher,
                (guarded ? "guarded" : level.configValue()) + (proxies ? " behind proxies" : ""),
                name == ScheduleName.RANDOM ? "seed " + seed : optionValue(name));
    // redis-server cannot refuse a stale command, so supervisors repair its roles only after
    // timeouts.
    Duration recoveryLimit =
        proxies || guarded ? CheckerRun.STUCK_TIMEOUT : spec.downAfter().plus(RECOVERY_ALLOWANCE);
    return check(title, spec, schedule, recoveryLimit, scratch) ? 0 : 1;
  }

  @Command(
      description = "Upgrade a lossless group under writes, then rebuild its master's machine.")
  int upgrade(
      @Option(names = "--old", required = true, description = "The bin/sentinel to upgrade from.")
          Path old,
      @Option(
              names = "--order",
              split = ",",
              defaultValue = "supervisors-first,servers-first,interleaved",
              description = "The orders to run.")
          List<UpgradeOrder> orders,
      @Option(
              names = "--kill-after",
              split = ",",
              defaultValue = "0,3",
              description =
                  "One run per number: kill the master after that many upgrades; 0 for no kill.")
          List<Integer> kills,
      @Option(names = "--down-after", defaultValue = "1000", description = "In milliseconds.")
          int downAfter)
      throws IOException, InterruptedException {
    requireUsage(
        kills.stream().allMatch(step -> step >= 0 && step < RollingUpgrade.STEPS),
        "--kill-after must be from 0 to " + (RollingUpgrade.STEPS - 1));
    requireUsage(downAfter > 0, "--down-after must be positive");
    GroupSpec spec =
        new GroupSpec(
            release(old),
            ConsistencyLevel.LOSSLESS,
            Duration.ofMillis(downAfter),
            Duration.ofMillis(downAfter).multipliedBy(10),
            Deployment.PLAIN);
    Implementation target = release(launcher);
    int failed = 0;
    for (UpgradeOrder order : orders) {
      for (int killAfter : kills) {
        String title =
            optionValue(order) + (killAfter == 0 ? "" : ", master killed after step " + killAfter);
        FaultSchedule schedule =
            run -> {
              new RollingUpgrade(target, order, killAfter).execute(run);
              RebuiltMachine.execute(run);
            };
        if (!check(title, spec, schedule, CheckerRun.STUCK_TIMEOUT)) {
          failed++;
        }
      }
    }
    int runs = orders.size() * kills.size();
    System.out.printf(
        "%s: %d of %d rolling upgrades passed%n", verdict(failed == 0), runs - failed, runs);
    return failed == 0 ? 0 : 1;
  }

  @Command(
      name = "server-upgrade",
      description = "Upgrade Redis data nodes one at a time, with a master crash at each step.")
  int serverUpgrade(
      @Parameters(paramLabel = "NEWER_SERVER", description = "A redis-server or valkey-server.")
          Path newer,
      @Option(
              names = "--order",
              split = ",",
              defaultValue = "replicas-first,master-first,early-switchover",
              description = "The orders to run.")
          List<ServerUpgrade.Order> orders,
      @Option(
              names = "--crash-after",
              split = ",",
              defaultValue = "0,1,2,3,4",
              description = "One run per number: kill the master after that many steps.")
          List<Integer> crashes)
      throws IOException, InterruptedException {
    requireExecutable(newer);
    requireExecutable(launcher);
    int runs = 0;
    int failed = 0;
    for (ServerUpgrade.Order order : orders) {
      for (int step : crashes.stream().filter(n -> n >= 0 && n <= order.steps).toList()) {
        String title = optionValue(order) + ", master killed after step " + step;
        ScratchDirectory scratch = ScratchDirectory.create();
        runs++;
        try (ServerUpgrade upgrade = ServerUpgrade.start(launcher, newer, scratch.directory())) {
          System.out.println(verdict(true) + ": " + title + ": " + upgrade.run(order, step));
        } catch (IllegalStateException | IOException e) {
          failed++;
          System.out.printf(
              "%s: %s: %s%nlogs are kept in %s%n",
              verdict(false), title, e.getMessage(), scratch.directory());
          continue;
        }
        if (keep) {
          System.out.println("logs are kept in " + scratch.directory());
        } else {
          scratch.close();
        }
      }
    }
    requireUsage(runs > 0, "--crash-after names no step of these orders");
    System.out.printf(
        "%s: %d of %d rolling upgrades kept every key%n",
        verdict(failed == 0), runs - failed, runs);
    return failed == 0 ? 0 : 1;
  }

  @Command(
      description = "Upgrade a cluster with zones, TLS, users and proxies, then inject faults.")
  int combined(
      @Option(names = "--old", required = true, description = "The bin/sentinel to upgrade from.")
          Path old,
      @Option(names = "--servers", defaultValue = "bundled", description = "stock or bundled.")
          ServerKind servers,
      @Option(
              names = "--minutes",
              defaultValue = "60",
              description = "Length of the run; at least the upgrade and three cycles of faults.")
          double minutes,
      @Option(names = "--seed", defaultValue = "1", description = "Seed of the faults.") long seed,
      @Option(names = "--down-after", defaultValue = "5000", description = "In milliseconds.")
          int downAfter,
      @Option(
              names = "--failover-timeout",
              defaultValue = "10000",
              description = "In milliseconds.")
          int failoverTimeout,
      @Option(names = "--rest", defaultValue = "20", description = "Seconds between faults.")
          int rest)
      throws IOException, InterruptedException, GeneralSecurityException {
    requireUsage(
        minutes > 0 && downAfter > 0 && failoverTimeout > 0 && rest > 0,
        "--minutes, --down-after, --failover-timeout and --rest must be positive");
    boolean bundled = servers == ServerKind.BUNDLED;
    Implementation start = behindProxies(old, bundled);
    var plan =
        new CombinedPlan(
            behindProxies(launcher, bundled),
            bundled,
            seed,
            Duration.ofMillis((long) (minutes * 60_000)),
            Duration.ofSeconds(rest));
    Path checkout = Path.of(System.getProperty("checker.root"));
    ScratchDirectory scratch = ScratchDirectory.create();
    var cluster = new SecuredCluster(checkout, scratch.directory(), bundled);
    var spec =
        new GroupSpec(
            start,
            ConsistencyLevel.LOSSLESS,
            Duration.ofMillis(downAfter),
            Duration.ofMillis(failoverTimeout),
            cluster);
    String title = "combined, %s servers, seed %d".formatted(optionValue(servers), seed);
    FaultSchedule schedule = CombinedSchedule.of(plan, cluster.authorityFile(), checkout);
    return check(title, spec, schedule, CheckerRun.STUCK_TIMEOUT, scratch) ? 0 : 1;
  }

  @Command(
      description = "Run drawn scenarios under the product, redis-sentinel and the last release.")
  int compare(@Mixin ComparisonCheck check)
      throws IOException, InterruptedException, ExecutionException {
    return execute(check);
  }

  @Command(
      name = "power-cycle",
      description = "Stop and boot a group from 'sentinel init', and compare with redis-sentinel.")
  int powerCycle(@Mixin PowerCycleCheck check)
      throws IOException, InterruptedException, ExecutionException {
    return execute(check);
  }

  @Command(
      name = "release-life",
      description = "Install and uninstall the Helm chart, and lose volumes in between.")
  int releaseLife(@Mixin ReleaseLifeCheck check)
      throws IOException, InterruptedException, ExecutionException {
    return execute(check);
  }

  @Command(description = "Follow a drawn source through maintenance, and take over from it.")
  int standby(@Mixin StandbyCheck check)
      throws IOException, InterruptedException, ExecutionException {
    return execute(check);
  }

  @Command(description = "Change a group with drawn commands and an accident, and restart it.")
  int commands(@Mixin CommandCheck check)
      throws IOException, InterruptedException, ExecutionException {
    return execute(check);
  }

  private int execute(SeededCheck<?> check)
      throws IOException, InterruptedException, ExecutionException {
    requireExecutable(launcher);
    check.usageError().ifPresent(error -> requireUsage(false, error));
    return check.execute(launcher, keep);
  }

  private Implementation behindProxies(Path release, boolean bundled) {
    requireExecutable(release);
    return new BehindProxies(
        bundled ? new SentinelHa(release) : new ProxiedRedis(release), launcher);
  }

  /** Executes one run, prints its progress and its summary line, and returns whether it passed. */
  private boolean check(
      String title, GroupSpec spec, FaultSchedule schedule, Duration recoveryLimit)
      throws IOException, InterruptedException {
    return check(title, spec, schedule, recoveryLimit, ScratchDirectory.create());
  }

  private boolean check(
      String title,
      GroupSpec spec,
      FaultSchedule schedule,
      Duration recoveryLimit,
      ScratchDirectory scratch)
      throws IOException, InterruptedException {
    System.out.println(title + ": logs in " + scratch.directory());
    RunResult result;
    try {
      result = CheckerRun.execute(spec, schedule, scratch.directory(), System.out::println);
    } catch (IllegalStateException e) {
      System.out.println(verdict(false) + ": " + title + ": " + e.getMessage());
      return false;
    }
    List<String> violations = result.violations(spec.level(), recoveryLimit);
    violations.forEach(System.out::println);
    if (violations.isEmpty() && !keep) {
      scratch.close();
    } else {
      System.out.println("logs and history.txt are kept in " + scratch.directory());
    }
    System.out.println(
        verdict(violations.isEmpty())
            + ": "
            + title
            + ": "
            + result.report().summary(recoveryLimit));
    return violations.isEmpty();
  }

  private Implementation release(Path path) {
    requireExecutable(path);
    return new SentinelHa(path);
  }

  private void requireExecutable(Path path) {
    requireUsage(
        Files.isRegularFile(path) && Files.isExecutable(path), path + " is not an executable file");
  }

  private void requireUsage(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(command.commandLine(), message);
    }
  }

  private static String verdict(boolean passed) {
    return passed ? "PASSED" : "FAILED";
  }

  private static String constantName(String optionValue) {
    return optionValue.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static String optionValue(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
