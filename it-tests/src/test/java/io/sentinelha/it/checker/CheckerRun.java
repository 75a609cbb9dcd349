package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.OperationHistory.seconds;

import io.sentinelha.group.Await;
import io.sentinelha.it.checker.NamespaceGroup.GroupSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One run: starts a group and its clients, executes a fault schedule, and analyzes the history. */
final class CheckerRun {

  /** The group counts as stuck if it is not writable, or not healthy, this long after a heal. */
  static final Duration STUCK_TIMEOUT = Duration.ofSeconds(60);

  /** At least five seconds of writes, during which the supervisors commit the replica set. */
  private static final int WARM_UP_WRITES = 200;

  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

  /** Injects faults into a run, and ends with {@link #heal}. */
  interface FaultSchedule {
    /**
     * Executes the schedule.
     *
     * @throws IllegalStateException if the group is stuck or a process crashes
     */
    void execute(CheckerRun run) throws IOException, InterruptedException;
  }

  interface Step {
    void run() throws IOException, InterruptedException;
  }

  /**
   * The analysis of a run.
   *
   * @param failures the violations that the schedule found, and why it was aborted
   */
  record RunResult(HistoryReport report, List<String> failures) {

    List<String> violations(ConsistencyLevel level, Duration recoveryLimit) {
      return Stream.concat(failures.stream(), report.violations(level, recoveryLimit).stream())
          .toList();
    }
  }

  private final GroupSpec spec;
  private final NamespaceGroup group;
  private final Consumer<String> progress;
  private final OperationLog log = new OperationLog();
  private final HealthyPeriods healthyPeriods = new HealthyPeriods();
  private final List<String> failures = new ArrayList<>();
  private final ReadWriteLock clients = new ReentrantReadWriteLock();

  /** The final lists of the keys that the schedule has deleted. */
  private final Map<String, List<Long>> closedLists = new HashMap<>();

  private CheckerRun(GroupSpec spec, NamespaceGroup group, Consumer<String> progress) {
    this.spec = spec;
    this.group = group;
    this.progress = progress;
  }

  /**
   * Runs a schedule against a new group.
   *
   * @param directory receives the files and logs of the processes, and {@code history.txt}
   * @throws IllegalStateException if the group does not start, or has no master to read at the end
   */
  static RunResult execute(
      GroupSpec spec, FaultSchedule schedule, Path directory, Consumer<String> progress)
      throws IOException, InterruptedException {
    try (NamespaceGroup group = new NamespaceGroup()) {
      group.start(spec, directory);
      CheckerRun run = new CheckerRun(spec, group, progress);
      run.runWorkload(schedule);
      OperationHistory history = run.log.toHistory(run.readLists(run.closedLists));
      HistoryReport report = HistoryAnalyzer.analyze(history);
      save(history, report, directory.resolve("history.txt"));
      return new RunResult(report, List.copyOf(run.failures));
    }
  }

  private void runWorkload(FaultSchedule schedule) throws IOException, InterruptedException {
    try (ClientWorkload workload = new ClientWorkload(log, spec.deployment(), clients.readLock())) {
      workload.start(group);
      try {
        awaitWrites(WARM_UP_WRITES);
        schedule.execute(this);
        awaitHealthy();
      } catch (IllegalStateException e) {
        // The history up to here may still show a loss.
        fail("aborted: " + e.getMessage());
        group.heal();
      }
    }
  }

  /** Runs a step while no client has an operation under way. */
  void withoutClients(Step step) throws IOException, InterruptedException {
    clients.writeLock().lock();
    try {
      step.run();
    } finally {
      clients.writeLock().unlock();
    }
  }

  /** Takes the present lists as final, so that they may be deleted. No client may be running. */
  void closeLists() throws InterruptedException {
    closedLists.putAll(readLists(closedLists));
    log.moveToNewKey();
  }

  /** A write without a reply may still have arrived after the deletion, but no earlier one. */
  void requireClosedListsAreGone() throws InterruptedException {
    Map<String, List<Long>> present = readLists(Map.of());
    closedLists.entrySet().stream()
        .filter(list ->
            !Collections.disjoint(list.getValue(), present.getOrDefault(list.getKey(), List.of())))
        .findFirst()
        .ifPresent(
            list -> fail("an acknowledged FLUSHALL was undone: " + list.getKey() + " is back"));
  }

  /** Adds the master's lists of all other keys to these. */
  private Map<String, List<Long>> readLists(Map<String, List<Long>> known)
      throws InterruptedException {
    Map<String, List<Long>> lists = new HashMap<>(known);
    if (!Polling.until(STUCK_TIMEOUT, () -> readAllOnMaster(lists))) {
      throw new IllegalStateException("no master answers the final read");
    }
    return lists;
  }

  private boolean readAllOnMaster(Map<String, List<Long>> lists) throws IOException {
    Optional<GroupProcess> master = group.master();
    if (master.isEmpty()) {
      return false;
    }
    try (ListClient client = new ListClient(master.get(), log)) {
      for (String key : log.keys().stream().filter(key -> !lists.containsKey(key)).toList()) {
        Optional<List<Long>> list = client.readOnMaster(key);
        if (list.isEmpty()) {
          return false;
        }
        lists.put(key, list.get());
      }
    }
    return true;
  }

  private static void save(OperationHistory history, HistoryReport report, Path file)
      throws IOException {
    List<String> lines = new ArrayList<>();
    report.anomalies().forEach(a -> lines.add(a.type().label() + ": " + a.description()));
    history.heals().forEach(heal -> lines.add(seconds(heal) + ": healed"));
    history.appends().forEach(append -> lines.add(append.describe()));
    history.reads().forEach(read -> lines.add(read.describe()));
    Files.write(file, lines);
  }

  GroupSpec spec() {
    return spec;
  }

  NamespaceGroup group() {
    return group;
  }

  OperationLog log() {
    return log;
  }

  /** Records a violation, and lets the run continue. */
  void fail(String violation) {
    failures.add(violation);
    report(violation);
  }

  /** Waits until the group is healthy. From then on, a change of the master is a violation. */
  void beginHealthyPeriod() throws InterruptedException {
    awaitHealthy();
    GroupProcess master = awaitMaster();
    healthyPeriods.begin(now(), master.name());
  }

  /** Precedes a fault or a request that may replace the master. */
  void endHealthyPeriod() throws InterruptedException {
    checkMaster(now(), awaitMaster(), "a majority of the supervisors");
    healthyPeriods.end(now());
  }

  /** Judges a report that a server was the master at some time. */
  void checkMaster(long time, GroupProcess server, String source) {
    healthyPeriods.violation(time, server.name(), source).ifPresent(this::fail);
  }

  /** Nanoseconds since the clients started. */
  long now() {
    return log.now();
  }

  /** Prints progress, with the time of day for the processes' logs and the time of the history. */
  void report(String text) {
    progress.accept(
        "%s %10s  %s"
            .formatted(CLOCK.format(LocalTime.now(ZoneId.systemDefault())), seconds(now()), text));
  }

  /** Waits until a majority of the supervisors agrees on a master, and returns it. */
  GroupProcess awaitMaster() throws InterruptedException {
    List<GroupProcess> found = new ArrayList<>();
    requireInTime(
        () -> group.master().map(found::add).isPresent(),
        "the supervisors do not agree on a master");
    return found.get(0);
  }

  void awaitHealthy() throws InterruptedException {
    require(
        group.awaitHealthy(STUCK_TIMEOUT),
        "the group has not returned to one master with two replicas");
  }

  /** Waits until that many more writes are acknowledged. */
  void awaitWrites(int count) throws InterruptedException {
    int target = log.acknowledged() + count;
    requireInTime(() -> log.acknowledged() >= target, "writes are not acknowledged");
  }

  /** Waits until a server other than the given one acknowledges a write; false on timeout. */
  boolean awaitFailover(GroupProcess from, Duration timeout) throws InterruptedException {
    long since = now();
    return Polling.until(timeout, () -> log.hasAcknowledged(group.serversExcept(from), since));
  }

  /** Undoes all faults, records the heal, and waits for the first acknowledged write. */
  void heal() throws IOException, InterruptedException {
    group.heal();
    long healed = log.addHeal();
    report("healed");
    requireInTime(() -> log.hasAcknowledged(group.servers(), healed), "the group is not writable");
    report(
        "writable; so far %d acknowledged writes, %d promotions"
            .formatted(
                log.acknowledged(),
                HistoryAnalyzer.countPromotions(log.toHistory(Map.of()).appends())));
  }

  /** Waits for a condition, and aborts the run if the group is stuck. */
  static void requireInTime(Await.Condition condition, String problem) throws InterruptedException {
    require(Polling.until(STUCK_TIMEOUT, condition), problem);
  }

  static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalStateException(problem + " after " + STUCK_TIMEOUT.toSeconds() + " s");
    }
  }
}
