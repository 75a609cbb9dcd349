package io.sentinelha.it.checker.power;

import static java.util.stream.Collectors.toSet;

import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.it.checker.ParallelTasks;
import io.sentinelha.it.checker.power.PowerOutcome.LedgerState;
import io.sentinelha.it.checker.power.PowerSchedule.PowerStep;
import io.sentinelha.it.checker.power.PowerSchedule.Round;
import io.sentinelha.it.checker.power.PowerSchedule.Seat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;

/** Applies a schedule to one side's three machines, and records the outcome. */
final class PowerRun {

  /** A check of the group, which throws what is still wrong. */
  private interface HealthCheck {
    void run() throws IOException;
  }

  /** Enough for one failover that times out at init's failover-timeout, and a second one. */
  private static final int RECOVERY_MILLIS = 150_000;

  private static final int POLL_MILLIS = 700;

  private final Installation installation;
  private final Path directory;
  private final PowerTimeline timeline;
  private final GroupClient client;
  private final NamespaceNetwork network = new NamespaceNetwork();
  private final List<PoweredMachine> machines = new CopyOnWriteArrayList<>();

  /** The machines in the order of {@link Seat}. */
  private final List<PoweredMachine> seats = new ArrayList<>();

  private final Set<LedgerWrite> ledger = new HashSet<>();
  private final List<LedgerState> checkpoints = new ArrayList<>();
  private final Map<String, Long> shutdownMillis = new ConcurrentHashMap<>();

  PowerRun(Installation installation, Path directory, PowerTimeline timeline) throws IOException {
    this.installation = installation;
    this.directory = directory;
    this.timeline = timeline;
    client = new GroupClient(installation);
  }

  PowerOutcome execute() throws IOException, InterruptedException, ExecutionException {
    // Namespaces outlive the JVM, so they must also be removed when the run is interrupted.
    Thread shutdownHook = new Thread(this::destroy);
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    try {
      formGroup();
      List<Round> rounds = installation.schedule().rounds();
      int done = 0;
      while (done < rounds.size() && play("round " + (done + 1), rounds.get(done))) {
        done++;
      }
      return new PowerOutcome(List.copyOf(checkpoints), Map.copyOf(shutdownMillis));
    } finally {
      destroy();
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }
  }

  private void formGroup() throws IOException, InterruptedException {
    List<NamespaceNetwork.Host> hosts = new ArrayList<>();
    // A network's subnet counts as taken only once it has a host.
    synchronized (PowerRun.class) {
      network.open();
      hosts.add(network.addHost());
    }
    hosts.add(network.addHost());
    hosts.add(network.addHost());
    for (NamespaceNetwork.Host host : hosts) {
      Path own = directory.resolve(host.inside());
      machines.add(new PoweredMachine(network, host, installation, own, timeline));
    }
    seats.addAll(machines);
    machines.forEach(PoweredMachine::startFirstServer);
    // Supervisors that start after the replicas find them in their first INFO.
    Optional<String> problem = await(() -> client.requireReplication(machines));
    if (problem.isEmpty()) {
      machines.forEach(PoweredMachine::startFirstSupervisor);
      problem = await(() -> requireHealth(LedgerWrite.batch("initial")));
    }
    if (problem.isPresent()) {
      throw new IOException("the group did not form: " + problem.get());
    }
  }

  /** Returns whether the group is healthy at the end. */
  private boolean play(String name, Round round)
      throws IOException, InterruptedException, ExecutionException {
    // Otherwise the snapshots left by full syncs, which differ between the sides, would decide.
    takeSnapshots(List.of(Seat.values()));
    if (!reachCheckpoint(name + " start")) {
      return false;
    }
    takeSnapshots(round.snapshots());
    if (round.earlyStop().isPresent()) {
      perform(name + " early stop", round.earlyStop().get());
      if (!reachCheckpoint(name + " with one machine off")) {
        return false;
      }
    }
    for (int i = 0; i < round.waves().size(); i++) {
      playWave(name + " wave " + (i + 1), round.waves().get(i));
    }
    return reachCheckpoint(name + " end");
  }

  private void takeSnapshots(List<Seat> chosen) throws IOException {
    for (Seat seat : chosen) {
      client.callServer(seats.get(seat.index), "SAVE");
    }
  }

  private void playWave(String name, List<PowerStep> wave)
      throws InterruptedException, ExecutionException {
    List<Callable<Seat>> scripts = new ArrayList<>();
    for (Seat seat : Seat.values()) {
      scripts.add(() -> {
        for (int i = 0; i < wave.size(); i++) {
          if (wave.get(i).seat() == seat) {
            perform(name + " step " + (i + 1), wave.get(i));
          }
        }
        return seat;
      });
    }
    ParallelTasks.run(scripts, scripts.size());
  }

  private void perform(String name, PowerStep step) throws IOException, InterruptedException {
    PoweredMachine machine = seats.get(step.seat().index);
    Thread.sleep(step.delayMillis());
    switch (step.action()) {
      case SHUT_DOWN ->
          shutdownMillis.put(name + " (" + step.seat() + ")", machine.shutDown(step.limitMillis()));
      case CUT_IN_STOP_HOOK -> machine.cutInStopHook(step.limitMillis());
      case CUT -> machine.cut();
      case BOOT -> machine.boot();
    }
  }

  /** Waits until the running machines are healthy and have a new batch, and checks the ledger. */
  private boolean reachCheckpoint(String name) throws InterruptedException {
    List<LedgerWrite> batch = LedgerWrite.batch(name);
    Optional<String> outage = await(() -> requireHealth(batch));
    Set<LedgerWrite> kept = new HashSet<>();
    for (PoweredMachine machine : running()) {
      try {
        Map<String, String> data = client.data(machine);
        kept.addAll(ledger.stream().filter(write -> write.isIn(data)).collect(toSet()));
      } catch (IOException e) {
        timeline.add("cannot read the data: " + e.getMessage());
      }
    }
    checkpoints.add(new LedgerState(name, Set.copyOf(ledger), kept, outage));
    String state = outage.orElse("healthy, master " + running().get(0).address());
    timeline.add("== %s: %s; %d of %d writes".formatted(name, state, kept.size(), ledger.size()));
    return outage.isEmpty();
  }

  private void requireHealth(List<LedgerWrite> writes) throws IOException {
    List<PoweredMachine> running = running();
    PoweredMachine master = client.requireReplication(running);
    client.requireAgreement(running, master);
    client.write(master, writes, ledger, running.size() - 1);
    Map<String, String> data = client.data(master);
    for (PoweredMachine machine : running) {
      GroupClient.require(
          machine.equals(master) || client.data(machine).equals(data),
          "the data of " + machine.address() + " differs from the master's");
    }
    Collections.swap(seats, seats.indexOf(running.get(0)), seats.indexOf(master));
  }

  private List<PoweredMachine> running() {
    return seats.stream().filter(PoweredMachine::isOn).toList();
  }

  /** Returns what is still wrong at the time limit. */
  private Optional<String> await(HealthCheck check) throws InterruptedException {
    long deadline = timeline.millis() + RECOVERY_MILLIS;
    String last = "";
    while (true) {
      try {
        check.run();
        return Optional.empty();
      } catch (IOException e) {
        String problem = String.valueOf(e.getMessage());
        if (timeline.millis() > deadline) {
          return Optional.of(problem);
        }
        if (!problem.equals(last)) {
          timeline.add("waiting: " + problem);
        }
        last = problem;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private synchronized void destroy() {
    machines.forEach(PoweredMachine::close);
    try {
      network.remove();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove the network namespaces", e);
    }
  }
}
