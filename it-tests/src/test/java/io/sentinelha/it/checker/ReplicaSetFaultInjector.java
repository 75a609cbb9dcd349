package io.sentinelha.it.checker;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Executes one {@link ReplicaSetFault}, from a complete replica set to a complete replica set. */
final class ReplicaSetFaultInjector {

  private static final int FLAPS = 4;
  private static final Duration FOREIGN_WINDOW = Duration.ofSeconds(1);

  private enum MasterStep {
    KILL,
    CLEAN_RESTART,
    EMPTY_DISK,
    SWITCHOVER_AND_BACK
  }

  private final CheckerRun run;
  private final NamespaceGroup group;
  private final Random random;
  private final List<GroupProcess> dead = new ArrayList<>();

  private ReplicaSetFaultInjector(CheckerRun run, Random random) {
    this.run = run;
    this.group = run.group();
    this.random = random;
  }

  static void execute(CheckerRun run, ReplicaSetFault fault)
      throws IOException, InterruptedException {
    new ReplicaSetFaultInjector(run, new Random(fault.seed())).inject(fault);
  }

  private void inject(ReplicaSetFault fault) throws IOException, InterruptedException {
    awaitMembers();
    // A newer server has priority 0 already, and the others could not load its snapshot.
    Optional<GroupProcess> demoted =
        Optional.of(anyReplica())
            .filter(any -> fault.hasPriorityZero() && !run.spec().implementation().isMixed());
    run.report(fault.kind() + demoted.map(server -> ", with priority 0 on " + server).orElse(""));
    setPriority(demoted, 0);
    switch (fault.kind()) {
      case DEAD_MACHINES -> loseMachines();
      case FLAPPING_REPLICA -> flap();
      case FOREIGN_REPLICA -> acknowledgeFromOutside();
    }
    dead.clear();
    run.heal();
    NamespaceGroup.startAll(group.proxies());
    awaitMembers();
    setPriority(demoted, 100);
  }

  private void setPriority(Optional<GroupProcess> server, int priority) throws IOException {
    if (server.isPresent()) {
      server.get().call("CONFIG", "SET", "replica-priority", Integer.toString(priority));
      server.get().addDirective("replica-priority " + priority);
    }
  }

  private void loseMachines() throws IOException, InterruptedException {
    for (int count = 1 + random.nextInt(group.servers().size() / 2); count > 0; count--) {
      GroupProcess server = FaultRound.pick(random, running());
      GroupProcess.killAtOnce(
          List.of(server, group.supervisorBeside(server), group.proxies().get(server.index())));
      dead.add(server);
      run.report("the machine of " + server + " dies");
      awaitMembers();
    }
    List<MasterStep> steps = new ArrayList<>(List.of(MasterStep.values()));
    Collections.shuffle(steps, random);
    for (MasterStep step : steps) {
      GroupProcess master = run.awaitMaster();
      run.report(step + " of " + master);
      take(step, master);
      awaitMembers();
    }
    // One at a time may lose its data.
    if (random.nextBoolean()) {
      dead.get(0).eraseDisk();
      group.supervisorBeside(dead.get(0)).eraseDisk();
      run.report("the machine of " + dead.get(0) + " returns blank");
    }
  }

  private void take(MasterStep step, GroupProcess master) throws IOException, InterruptedException {
    switch (step) {
      case KILL -> master.kill();
      case CLEAN_RESTART -> master.shutDown();
      case EMPTY_DISK -> {
        master.kill();
        master.eraseDisk();
      }
      case SWITCHOVER_AND_BACK -> {
        switchOver();
        awaitMembers();
        switchOver("TO", master.address(), Integer.toString(master.port()));
      }
    }
    NamespaceGroup.startAll(List.of(master));
  }

  /** It may be refused, as when the only running replica has priority 0. */
  private void switchOver(String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of("SENTINEL", "SWITCHOVER", NamespaceGroup.NAME));
    words.addAll(List.of(options));
    try (RespClient client = group.supervisorBeside(running().get(0)).connect()) {
      client.send(words.toArray(String[]::new));
      run.report(words + ": " + client.receive((int) CheckerRun.STUCK_TIMEOUT.toMillis()));
    }
  }

  private void flap() throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    GroupProcess replica = anyReplica();
    // Some absences are long enough for the replica to leave the set.
    int longest = 5 * (int) run.spec().downAfter().toMillis();
    run.beginHealthyPeriod();
    for (int i = 0; i < FLAPS; i++) {
      group.filter().partition(List.of(replica), List.of(master));
      Thread.sleep(random.nextInt(longest));
      run.awaitWrites(ReplicaSetWait.WRITES);
      group.reconnect();
      Thread.sleep(random.nextInt(longest / 2));
    }
    run.endHealthyPeriod();
    killAndAwaitFailover(master);
  }

  private void acknowledgeFromOutside() throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    try (RespClient first = master.connect();
        RespClient second = master.connect()) {
      acknowledgeEverything(first, master);
      acknowledgeEverything(second, master);
      group.filter().partition(group.serversExcept(master), List.of(master));
      Thread.sleep(FOREIGN_WINDOW.toMillis());
      killAndAwaitFailover(master);
    }
  }

  /** Attaches without a port, as a copy tool does, and claims all future writes. */
  private static void acknowledgeEverything(RespClient tool, GroupProcess master)
      throws IOException, InterruptedException {
    Map<String, String> info = RespClient.info(master.call("INFO", "replication"));
    long next = Long.parseLong(info.getOrDefault("master_repl_offset", "")) + 1;
    int replicas = Integer.parseInt(info.getOrDefault("connected_slaves", ""));
    tool.send("PSYNC", info.getOrDefault("master_replid", ""), Long.toString(next));
    tool.send("REPLCONF", "ACK", Long.toString(next + Integer.MAX_VALUE));
    CheckerRun.requireInTime(
        () -> Integer.parseInt(master.info("connected_slaves")) > replicas,
        "the tool has not attached");
  }

  private void killAndAwaitFailover(GroupProcess master) throws InterruptedException {
    master.kill();
    run.report("kill " + master);
    CheckerRun.require(
        run.awaitFailover(master, CheckerRun.STUCK_TIMEOUT), "no replica was promoted");
  }

  private List<GroupProcess> running() {
    return NamespaceGroup.without(group.servers(), dead);
  }

  private GroupProcess anyReplica() throws InterruptedException {
    return FaultRound.pick(random, group.serversExcept(run.awaitMaster()));
  }

  private void awaitMembers() throws InterruptedException {
    new ReplicaSetWait(run, running()).await();
  }
}
