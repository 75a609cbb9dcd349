package io.sentinelha.it.frameworks;

import static io.sentinelha.group.LocalGroup.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Resources;
import io.sentinelha.it.proxy.Switchovers;
import io.sentinelha.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each framework runs four times on one group: with Sentinel support and through a proxy, each with
 * its defaults and with its recipe from docs/clients.md. All share the same switchover and crash.
 *
 * <ul>
 *   <li>{@code -Dframeworks.rounds=5} repeats the switchover and the crash.
 *   <li>{@code -Dframeworks.timed=true}, for an idle machine, keeps the default timeouts of proxies
 *       and frameworks, and limits a switchover's errors to one second. {@code make
 *       frameworks-check} sets it.
 *   <li>{@code -Dframeworks.launcher=PATH} tests another release. If its proxy lacks the recipes'
 *       option, add {@code -Dframeworks.on-failure=false}.
 * </ul>
 */
final class FrameworksTest {

  private static final int ROUNDS = Soak.count("frameworks.rounds", 1, 5);
  private static final boolean TIMED = Boolean.getBoolean("frameworks.timed");
  private static final String LAUNCHER =
      System.getProperty("frameworks.launcher", Product.launcher());
  private static final boolean HAS_ON_FAILURE =
      Boolean.parseBoolean(System.getProperty("frameworks.on-failure", "true"));

  private static final int WAIT_MILLIS = 120_000;
  private static final int DOWN_AFTER_MILLIS = 3_000;
  private static final int FAILOVER_MILLIS = 10_000;
  private static final int ERROR_LIMIT_MILLIS = 1_000;
  private static final int HANG_MILLIS = 20_000;
  private static final int PROXIES = TIMED ? 3 : 2;

  /** Except during a crash, a stall of a busy machine must not cause a failover. */
  private static final int STEADY_DOWN_AFTER_MILLIS = TIMED ? DOWN_AFTER_MILLIS : WAIT_MILLIS;

  /** Lettuce ignores events for 5 s after one, so a switch in that time would be measured wrong. */
  private static final int LETTUCE_QUIET_MILLIS = 6_000;

  @RegisterExtension final Resources resources = new Resources();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final List<Workload> workloads = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  @Test
  void frameworksGetThroughSwitchoversAndCrashes(TestReporter reporter) throws Exception {
    ProcessGroup group =
        resources.add(
            Product.group(STEADY_DOWN_AFTER_MILLIS)
                .failoverTimeout(WAIT_MILLIS)
                .supervisors(ProcessGroup.alike(List.of(LAUNCHER, "{conf}")))
                .start(directory));
    startWorkloads(group);

    for (int round = 1; round <= ROUNDS; round++) {
      switchOver(group);
      checkSwitchover("switchover " + round, reporter);
    }
    for (int round = 1; round <= ROUNDS; round++) {
      crash(group);
      checkCrash("crash " + round, reporter);
    }
    assertThat(failures).isEmpty();
  }

  private void startWorkloads(ProcessGroup group) throws IOException, InterruptedException {
    List<Integer> supervisors = group.supervisors().stream().map(ServerProcess::port).toList();
    String hold = TIMED ? "" : "--hold-timeout " + WAIT_MILLIS;
    List<Integer> plain = startProxy(group, hold);
    List<Integer> disconnecting =
        startProxy(group, hold + (HAS_ON_FAILURE ? " --on-failure disconnect" : ""));
    // On a busy machine, a switchover can outlast the hold that Redisson's recipe has.
    List<Integer> shortHold = TIMED ? startProxy(group, "--hold-timeout 2s") : plain;
    for (Framework framework : Framework.values()) {
      List<Integer> recommended =
          switch (framework) {
            case REDISSON -> shortHold;
            case SPRING -> plain;
            case CELERY, RQ -> disconnecting;
          };
      add(framework, false, false, supervisors);
      add(framework, false, true, supervisors);
      add(framework, true, false, plain);
      add(framework, true, true, recommended);
    }
    for (Workload workload : workloads) {
      workload.start();
    }
  }

  private static List<Integer> startProxy(ProcessGroup group, String options) throws IOException {
    String all = (options + (TIMED ? "" : " --server-timeout " + WAIT_MILLIS)).strip();
    String[] words = all.isEmpty() ? new String[0] : all.split(" ");
    return List.of(group.startProxyProcess(List.of(LAUNCHER), words).port);
  }

  private void add(Framework framework, boolean proxied, boolean recipe, List<Integer> ports)
      throws IOException {
    String name =
        framework + (proxied ? "-proxy" : "-sentinel") + (recipe ? "-recipe" : "-defaults");
    Path log = directory.resolve(name + ".log");
    var setup = new ApplicationSetup(proxied, recipe, ports, workloads.size(), TIMED, log);
    workloads.add(resources.add(new Workload(name, framework, setup)));
  }

  private void switchOver(ProcessGroup group) throws IOException, InterruptedException {
    if (TIMED) {
      Thread.sleep(LETTUCE_QUIET_MILLIS);
    }
    prepareWorkloads();
    String[] timeout = TIMED ? new String[0] : new String[] {"TIMEOUT", "50000"};
    Switchovers.perform(group.supervisors().get(0), PROXIES, timeout);
    group.awaitSwitch(WAIT_MILLIS);
    group.awaitHealthy(WAIT_MILLIS);
    awaitNewJobs(workload -> !workload.setup.proxied());
  }

  /** All workers are busy. With its defaults, one with Sentinel support may end at a disconnect. */
  private void checkSwitchover(String round, TestReporter reporter) {
    for (Workload workload : workloads) {
      JobLedger.Period period = publish(round, workload, reporter);
      String name = round + ", " + workload.name;
      if (workload.setup.proxied() || workload.setup.recipe()) {
        checkRunning(name, workload, period);
      }
      if (workload.setup.proxied() && !period.isFaultless()) {
        failures.add(name + " noticed the switch: " + period);
      }
      if (TIMED && period.errorMillis() > ERROR_LIMIT_MILLIS) {
        failures.add(name + " had errors for too long: " + period);
      }
    }
  }

  /** Kills the master while the workers with defaults are idle and those with a recipe are busy. */
  private void crash(ProcessGroup group) throws IOException, InterruptedException {
    group.heal();
    prepareWorkloads();
    List<Workload> idle = workloads.stream().filter(each -> !each.setup.recipe()).toList();
    for (Workload workload : idle) {
      workload.pause();
    }
    for (Workload workload : idle) {
      Await.until(workload.name + " is idle", WAIT_MILLIS, () -> isIdle(workload, group));
    }
    setDownAfter(group, DOWN_AFTER_MILLIS);
    group.primary().kill();
    group.awaitSwitch(WAIT_MILLIS);
    setDownAfter(group, STEADY_DOWN_AFTER_MILLIS);
    idle.forEach(Workload::resume);
    awaitNewJobs(workload -> true);
  }

  /** Replication is asynchronous, so lost and repeated jobs are only published. */
  private void checkCrash(String round, TestReporter reporter) {
    for (Workload workload : workloads) {
      checkRunning(round + ", " + workload.name, workload, publish(round, workload, reporter));
    }
  }

  private void checkRunning(String name, Workload workload, JobLedger.Period period) {
    if (!workload.application.isWorkerRunning()) {
      failures.add(name + " has ended after " + period.errors());
    }
  }

  private static boolean isIdle(Workload workload, ProcessGroup group) throws IOException {
    String database = " db=" + workload.setup.database() + " ";
    return workload.ledger.backlog() == 0
        && (!workload.framework.blocksWhenIdle()
            || Query.text(group.primary().port, "CLIENT", "LIST")
                .lines()
                .anyMatch(client -> client.contains(database) && client.contains(" flags=b ")));
  }

  private static void setDownAfter(ProcessGroup group, int millis) throws IOException {
    for (ServerProcess supervisor : group.supervisors()) {
      Query.ok(
          supervisor.port,
          "SENTINEL SET %s down-after-milliseconds %s failover-timeout %s"
              .formatted(NAME, millis, FAILOVER_MILLIS)
              .split(" "));
    }
  }

  /** Restarts the workers that have ended, as a service manager would, and begins a period. */
  private void prepareWorkloads() throws IOException, InterruptedException {
    for (Workload workload : workloads) {
      if (!workload.application.isWorkerRunning()) {
        workload.application.startWorker();
      }
    }
    awaitNewJobs(workload -> false);
    for (Workload workload : workloads) {
      if (!workload.application.isWorkerRunning()) {
        throw new AssertionError(workload.name + " ended at once; see " + workload.setup.log());
      }
      workload.ledger.beginPeriod();
    }
  }

  /**
   * Waits until each worker has ended or has completed a job that was submitted after this call.
   */
  private void awaitNewJobs(Predicate<Workload> wasDisconnected)
      throws IOException, InterruptedException {
    Map<Workload, Long> issued =
        workloads.stream().collect(Collectors.toMap(w -> w, w -> w.ledger.lastIssued()));
    for (Workload workload : workloads) {
      long last = issued.getOrDefault(workload, 0L);
      Await.Condition isDone =
          () -> workload.ledger.lastCompleted() > last || !workload.application.isWorkerRunning();
      if (workload.framework.canHangAfterReconnecting() && wasDisconnected.test(workload)) {
        replaceIfHung(workload, isDone);
      }
      Await.until(
          workload.name + " completes a new job; see " + workload.setup.log(), WAIT_MILLIS, isDone);
    }
  }

  /** The framework's own defect is no failure of the group, which must then serve a new worker. */
  private void replaceIfHung(Workload workload, Await.Condition isDone)
      throws IOException, InterruptedException {
    try {
      Await.until(workload.name + " consumes again", HANG_MILLIS, isDone);
    } catch (IllegalStateException hung) {
      if (TIMED && workload.setup.recipe()) {
        failures.add(workload.name + " hangs despite its recipe");
      }
      workload.ledger.recordHang();
      workload.application.startWorker();
    }
  }

  private static JobLedger.Period publish(String round, Workload workload, TestReporter reporter) {
    JobLedger.Period period = workload.ledger.period();
    reporter.publishEntry(
        round + ", " + workload.name,
        "%s, %d errors in %d ms, longest stall %d ms, %d jobs lost, %d repeated%s"
            .formatted(
                !workload.application.isWorkerRunning()
                    ? "ended"
                    : period.hung() ? "hung" : "running",
                period.errors().size(),
                period.errorMillis(),
                period.stallMillis(),
                period.lost().size(),
                period.repeated().size(),
                period.errors().isEmpty() ? "" : "; first: " + period.errors().get(0)));
    return period;
  }
}
