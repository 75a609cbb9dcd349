package io.sentinelha.it.checker;

import io.sentinelha.it.checker.CheckerRun.FaultSchedule;
import io.sentinelha.it.checker.FailoverEventFeed.PublishedEvent;
import io.sentinelha.it.checker.FaultRound.AimedFault;
import io.sentinelha.it.checker.FaultRound.FaultTarget;
import io.sentinelha.it.checker.FaultRound.InjectedFault;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/** Executes {@link FaultRound}s against a running group. */
final class FaultInjector implements AutoCloseable {

  private static final Duration LAG = Duration.ofSeconds(1);

  /** Beyond down-after: how long a round waits for an event or for a new master. */
  private static final Duration FAILOVER_ALLOWANCE = Duration.ofSeconds(3);

  private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(15);

  private final CheckerRun run;
  private final NamespaceGroup group;
  private final FailoverEventFeed events;
  private final Duration eventTimeout;
  private final List<GroupProcess> spared;

  /** Connections with a switchover request. They stay open until the end of the round. */
  private final List<RespClient> requests = new ArrayList<>();

  FaultInjector(CheckerRun run, Duration eventTimeout) {
    this(run, eventTimeout, List.of());
  }

  private FaultInjector(CheckerRun run, Duration eventTimeout, List<GroupProcess> spared) {
    this.spared = spared;
    this.eventTimeout = eventTimeout;
    this.run = run;
    this.group = run.group();
    this.events = new FailoverEventFeed(run);
  }

  /** An injector that isolates the given processes where a round would kill them. */
  static FaultInjector sparing(CheckerRun run, List<GroupProcess> spared) {
    return new FaultInjector(run, failoverWait(run), spared);
  }

  static Duration failoverWait(CheckerRun run) {
    return run.spec().downAfter().plus(FAILOVER_ALLOWANCE);
  }

  /**
   * Compound and simple rounds in turns, until the time is up. A {@link MemberFault} follows each
   * pair on bundled servers, and a {@link ReplicaSetFault} on stock servers that start without a
   * role. There, an {@link OperatorRound} also precedes each pair.
   */
  static FaultSchedule randomSchedule(long seed, Duration length) {
    return run -> {
      Random random = new Random(seed);
      long end = run.now() + length.toNanos();
      try (FaultInjector injector = new FaultInjector(run, failoverWait(run))) {
        for (int number = 1; run.now() < end; number++) {
          run.report("round " + number);
          if (number % 2 == 1 && run.spec().deployment().startsWithoutRole()) {
            OperatorRoundInjector.execute(run, OperatorRound.draw(random, number == 1));
          }
          injector.execute(
              number % 2 == 0 ? FaultRound.drawSimple(random) : FaultRound.drawCompound(random));
          if (number % 2 == 0 && run.spec().implementation() instanceof Implementation.SentinelHa) {
            MemberFaultInjector.execute(run, MemberFault.draw(random));
          } else if (number % 2 == 0 && run.spec().deployment().startsWithoutRole()) {
            ReplicaSetFaultInjector.execute(run, ReplicaSetFault.draw(random));
          }
        }
      }
    };
  }

  /** Injects the faults of one round, heals them, and returns how many aimed faults it injected. */
  int execute(FaultRound round) throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    GroupProcess supervisor = group.supervisors().get(round.choice() % group.supervisors().size());
    Roles roles = new Roles(master, supervisor, master, round.choice());
    Duration timeout = failoverWait(run);
    if (round.lag().isPresent()) {
      inject(round.lag().get(), roles, "");
      Thread.sleep(LAG.toMillis());
    }
    events.discardPending();
    inject(round.trigger(), roles, "");
    int hits = 0;
    for (AimedFault aimed : round.aimed()) {
      Optional<PublishedEvent> event = events.await(aimed.channel(), eventTimeout);
      if (event.isEmpty()) {
        run.report("no " + aimed.channel());
        timeout = Duration.ZERO; // The faults have already lasted long enough for a failover.
        break;
      }
      if (aimed.reconnectFirst()) {
        group.reconnect();
      }
      inject(
          aimed.fault(),
          new Roles(master, event.get().supervisor(), event.get().server(), round.choice()),
          " at " + aimed.channel() + (aimed.reconnectFirst() ? ", after reconnecting all" : ""));
      hits++;
    }
    if (run.awaitFailover(master, timeout)) {
      Thread.sleep(round.hold().toMillis());
    }
    run.heal();
    closeRequests();
    if (round.awaitHealthy() && !group.awaitHealthy(CONVERGENCE_TIMEOUT)) {
      run.report("not yet healthy after " + CONVERGENCE_TIMEOUT.toSeconds() + " s; continuing");
    }
    return hits;
  }

  /** The processes that the targets of a fault refer to. */
  private record Roles(
      GroupProcess master, GroupProcess supervisor, GroupProcess subject, int choice) {}

  private List<GroupProcess> resolve(FaultTarget target, Roles roles) {
    GroupProcess master = roles.master();
    GroupProcess replica = group.serversExcept(master).get(roles.choice() % 2);
    return switch (target) {
      case MASTER -> List.of(master);
      case MASTER_AND_SUPERVISOR -> List.of(master, group.supervisorBeside(master));
      case MASTER_AND_REPLICA -> List.of(master, replica);
      case ALL_SERVERS -> group.servers();
      case RANDOM_SUBSET -> {
        Random random = new Random(roles.choice());
        yield group.processes().stream().filter(_ -> random.nextBoolean()).toList();
      }
      case REPLICA -> List.of(replica);
      case REPLICA_AND_SUPERVISOR -> List.of(replica, group.supervisorBeside(replica));
      case SUPERVISOR, PUBLISHER -> List.of(roles.supervisor());
      case SUBJECT -> List.of(roles.subject());
      case PUBLISHER_AND_SUBJECT -> List.of(roles.supervisor(), roles.subject());
      case PUBLISHER_AND_MASTER -> List.of(roles.supervisor(), master);
    };
  }

  private void inject(InjectedFault fault, Roles roles, String occasion)
      throws IOException, InterruptedException {
    List<GroupProcess> targets = resolve(fault.target(), roles);
    List<GroupProcess> others = NamespaceGroup.without(group.processes(), targets);
    PacketFilter filter = group.filter();
    switch (fault.action()) {
      case KILL -> kill(targets);
      case RESTART -> {
        kill(targets);
        for (GroupProcess target : targets) {
          target.start();
        }
      }
      case PAUSE -> {
        for (GroupProcess target : targets) {
          target.pause();
        }
      }
      case ISOLATE -> filter.partition(targets, others);
      case DROP_INCOMING_PACKETS -> filter.dropPackets(others, targets);
      case DROP_OUTGOING_PACKETS -> filter.dropPackets(targets, others);
      case BLOCK_INCOMING_CONNECTIONS -> filter.blockConnections(others, targets);
      case BLOCK_OUTGOING_CONNECTIONS -> filter.blockConnections(targets, others);
      case PARTITION_FROM_SUPERVISORS ->
          filter.partition(targets, NamespaceGroup.without(group.supervisors(), targets));
      case PARTITION_FROM_SERVERS ->
          filter.partition(targets, NamespaceGroup.without(group.servers(), targets));
      case SWITCHOVER -> requestSwitchover(roles.supervisor());
    }
    String action = fault.action().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    run.report(action + " " + targets + occasion + " (master was " + roles.master() + ")");
  }

  private void kill(List<GroupProcess> targets) throws IOException, InterruptedException {
    for (GroupProcess target : targets) {
      if (spared.contains(target)) {
        group.isolate(List.of(target));
        run.report(target + " must keep running, so it is isolated instead of killed");
      } else {
        target.kill();
      }
    }
  }

  /** Does not wait for the reply, so that faults can be aimed at the switchover. */
  private void requestSwitchover(GroupProcess supervisor) {
    try {
      RespClient client = supervisor.connect();
      requests.add(client);
      client.send(
          "SENTINEL", supervisor.implementation().switchoverSubcommand(), NamespaceGroup.NAME);
    } catch (IOException e) {
      run.report(supervisor + " cannot be asked for a switchover: " + e.getMessage());
    }
  }

  private void closeRequests() {
    requests.forEach(RespClient::close);
    requests.clear();
  }

  @Override
  public void close() {
    closeRequests();
    events.close();
  }
}
