package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.NamespaceGroup.NAME;
import static java.util.stream.Collectors.joining;

import io.sentinelha.it.checker.FailoverEventFeed.PublishedEvent;
import io.sentinelha.it.checker.RollingUpgrade.UpgradeOrder;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A rolling upgrade of a {@link SecuredCluster}, then cycles of faults. After the upgrade, the
 * processes of the first zone are never killed, so that a leak accumulates in them. Each cycle ends
 * with a switchover to that zone, so that they are always measured in the same role.
 */
final class CombinedSchedule {

  /**
   * The options of a run.
   *
   * @param target what the group is upgraded to
   * @param rest the time without faults after each round
   */
  record CombinedPlan(
      Implementation target, boolean bundled, long seed, Duration length, Duration rest) {}

  private static final Set<String> PROMOTIONS = Set.of("+promoted-slave", "+switch-master");
  private static final int PROXY_CRASH_CYCLES = 3;
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final CombinedPlan plan;
  private final CheckerRun run;
  private final NamespaceGroup group;
  private final FailoverEventFeed events;
  private final List<LibraryClient> libraries;
  private final Random random;
  private final Map<GroupProcess, List<ResourceSample>> samples = new LinkedHashMap<>();

  private CombinedSchedule(
      CombinedPlan plan, CheckerRun run, FailoverEventFeed events, List<LibraryClient> libraries) {
    this.plan = plan;
    this.run = run;
    this.group = run.group();
    this.events = events;
    this.libraries = libraries;
    this.random = new Random(plan.seed());
    samples.put(group.supervisors().get(0), new ArrayList<>());
    samples.put(group.proxies().get(0), new ArrayList<>());
    if (plan.bundled()) {
      samples.put(group.servers().get(0), new ArrayList<>());
    }
  }

  static CheckerRun.FaultSchedule of(CombinedPlan plan, Path authority, Path checkout) {
    return run -> {
      List<GroupProcess> supervisors = run.group().supervisors();
      try (var events = new FailoverEventFeed(run);
          var lettuce = LibraryClient.lettuce(run, supervisors.get(1), authority);
          var redisPy = LibraryClient.redisPy(run, supervisors.get(2), authority, checkout)) {
        new CombinedSchedule(plan, run, events, List.of(lettuce, redisPy)).execute();
      }
    };
  }

  private void execute() throws IOException, InterruptedException {
    try (FaultInjector injector = FaultInjector.sparing(run, List.copyOf(samples.keySet()))) {
      settle();
      upgrade();
      switchOverAndMeasure();
      for (int cycle = 1;
          cycle < ResourceTrend.MIN_SAMPLES || run.now() < plan.length().toNanos();
          cycle++) {
        run.report("cycle " + cycle);
        injectFaults(injector, cycle);
        switchOverAndMeasure();
      }
    } finally {
      checkPromotions();
      libraries.forEach(library -> run.report(library.summary()));
      samples.forEach((process, taken) -> {
        ResourceTrend trend = new ResourceTrend(process.name(), taken);
        run.report(trend.summary());
        trend.violations().forEach(run::fail);
      });
    }
  }

  private void upgrade() throws IOException, InterruptedException {
    UpgradeOrder order = FaultRound.pick(random, List.of(UpgradeOrder.values()));
    new RollingUpgrade(plan.target(), order, RollingUpgrade.STEPS / 2).execute(run);
    if (!plan.bundled()) {
      set(
          "node-zones",
          group.servers().stream()
              .map(server -> server.endpoint() + "=" + SecuredCluster.zoneOf(server))
              .collect(joining(",")));
    }
    set("zone-policy", "prefer");
  }

  /** The cluster applies the option to all members. */
  private void set(String option, String value) throws InterruptedException {
    GroupProcess supervisor = group.supervisors().get(0);
    CheckerRun.requireInTime(
        () -> RespClient.text(supervisor.call("SENTINEL", "SET", NAME, option, value)).equals("OK"),
        supervisor + " has not accepted " + option);
  }

  private void injectFaults(FaultInjector injector, int cycle)
      throws IOException, InterruptedException {
    run.endHealthyPeriod();
    // A fault within a failover can delay a REPLICAOF, which the guarantee for Redis excludes.
    injector.execute(
        plan.bundled() && cycle % 2 == 0
            ? FaultRound.drawCompound(random)
            : FaultRound.drawMasterFault(random));
    settle();

    injector.execute(FaultRound.drawMinorityFault(random));
    if (cycle % PROXY_CRASH_CYCLES == 0) {
      GroupProcess proxy = group.proxies().get(1 + random.nextInt(NamespaceGroup.SIZE - 1));
      run.report("restart [" + proxy + "]");
      proxy.kill();
      proxy.start();
    }
    settle();

    run.endHealthyPeriod();
    injector.execute(FaultRound.drawMasterCrash(random));
    settle();
  }

  /** Waits until every part works again, then rests. The master must keep its role from here on. */
  private void settle() throws InterruptedException {
    run.awaitHealthy();
    CheckerRun.requireInTime(this::isClusterWhole, "the cluster lacks a member");
    for (GroupProcess proxy : group.proxies()) {
      proxy.awaitReady();
    }
    long since = run.now();
    for (LibraryClient library : libraries) {
      library.awaitEveryRoute(since);
    }
    run.beginHealthyPeriod();
    Thread.sleep(plan.rest().toMillis());
    checkPromotions();
  }

  private boolean isClusterWhole() throws IOException {
    for (GroupProcess supervisor : group.supervisors()) {
      Map<String, String> status =
          RespClient.toMap(supervisor.call("SENTINEL", "CLUSTER", "STATUS"));
      if (!"ok".equals(status.get("quorum"))
          || !Integer.toString(NamespaceGroup.SIZE).equals(status.get("members"))) {
        return false;
      }
    }
    return true;
  }

  private void checkPromotions() {
    for (PublishedEvent event : events.takePending()) {
      if (PROMOTIONS.contains(event.channel())) {
        run.checkMaster(
            event.time(), event.server(), event.channel() + " of " + event.supervisor());
      }
    }
  }

  private void switchOverAndMeasure() throws InterruptedException {
    switchOver(group.servers().get(0));
    settle();
    samples.forEach(this::measure);
  }

  /** Asks the supervisors in turn, because one that was paused refuses while it is in tilt. */
  private void switchOver(GroupProcess server) throws InterruptedException {
    long deadline = run.now() + CheckerRun.STUCK_TIMEOUT.toNanos();
    for (int attempt = random.nextInt(NamespaceGroup.SIZE);
        !run.awaitMaster().equals(server);
        attempt++) {
      CheckerRun.require(run.now() < deadline, "no switchover to " + server + " has succeeded");
      GroupProcess supervisor = group.supervisors().get(attempt % NamespaceGroup.SIZE);
      String request = "switchover to " + server + " by " + supervisor + ": ";
      run.endHealthyPeriod();
      try (RespClient client = supervisor.connect()) {
        client.send(
            "SENTINEL",
            "SWITCHOVER",
            NAME,
            "TO",
            server.address(),
            Integer.toString(server.port()));
        RespValue reply = client.receive((int) CheckerRun.STUCK_TIMEOUT.toMillis());
        run.report(request + RespClient.text(reply));
      } catch (IOException e) {
        run.report(request + e.getMessage());
      }
      Thread.sleep(RETRY_INTERVAL.toMillis());
    }
  }

  private void measure(GroupProcess process, List<ResourceSample> taken) {
    Path histogram = process.directory().resolve("heap-%03d.txt".formatted(taken.size()));
    try {
      ResourceSample sample = ResourceSample.take(process.pid(), histogram);
      taken.add(sample);
      run.report(process + ": " + sample.describe());
    } catch (IOException e) {
      run.fail("cannot measure " + process + ": " + e.getMessage());
    }
  }
}
