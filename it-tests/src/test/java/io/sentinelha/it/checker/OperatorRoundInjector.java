package io.sentinelha.it.checker;

import static io.sentinelha.it.checker.NamespaceGroup.NAME;

import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;

/** Executes one {@link OperatorRound}, from a complete replica set to a complete replica set. */
final class OperatorRoundInjector {

  private static final int FILTER_CAPACITY = 2;

  /** A removal is answered only when the replica has left the set. */
  private static final int REPLY_MILLIS = 20_000;

  private final CheckerRun run;
  private final NamespaceGroup group;
  private final Random random;

  private OperatorRoundInjector(CheckerRun run, Random random) {
    this.run = run;
    this.group = run.group();
    this.random = random;
  }

  static void execute(CheckerRun run, OperatorRound round)
      throws IOException, InterruptedException {
    new OperatorRoundInjector(run, new Random(round.seed())).inject(round.kind());
  }

  /** One round of each kind. */
  static void executeEach(CheckerRun run, long seed) throws IOException, InterruptedException {
    Random random = new Random(seed);
    for (OperatorRound.Kind kind : OperatorRound.Kind.values()) {
      execute(run, new OperatorRound(kind, random.nextLong()));
    }
  }

  private void inject(OperatorRound.Kind kind) throws IOException, InterruptedException {
    awaitMembers();
    run.report(kind.toString());
    failOnEveryServer();
    switch (kind) {
      case REMOVE_REPLICA -> removeReplica();
      case RESET -> reset();
      case CHANGE_CONFIRMATIONS -> changeConfirmations();
      case FLUSHALL -> flush();
      case RESETSTAT -> resetStatistics();
    }
    run.heal();
    awaitMembers();
  }

  /** RedisBloom replicates the commands that a full filter refuses. */
  private void failOnEveryServer() throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    if (RespClient.elements(master.call("COMMAND", "LIST", "FILTERBY", "PATTERN", "bf.add"))
        .isEmpty()) {
      return;
    }
    GroupProcess proxy = group.proxies().get(master.index());
    ask(proxy, "BF.RESERVE", "filter", "0.001", Integer.toString(FILTER_CAPACITY), "NONSCALING");
    for (int i = 0; i <= FILTER_CAPACITY; i++) {
      ask(proxy, "BF.ADD", "filter", Long.toString(random.nextLong()));
    }
    run.report("BF.ADD: " + ask(proxy, "BF.ADD", "filter", Long.toString(random.nextLong())));
  }

  private void removeReplica() throws IOException, InterruptedException {
    GroupProcess replica = anyReplica();
    if (random.nextBoolean()) {
      replica.kill();
    } else {
      group.isolate(List.of(replica));
    }
    GroupProcess supervisor = FaultRound.pick(random, group.supervisors());
    insist(supervisor, "SENTINEL", "REMOVE-REPLICA", NAME, replica.endpoint());
    if (random.nextBoolean()) {
      group.reconnect();
    }
    restartMaster();
    group.heal();
    GroupProcess master = run.awaitMaster();
    if (!master.equals(replica)) {
      insist(replica, "REPLICAOF", master.address(), Integer.toString(master.port()));
    }
  }

  private void reset() throws IOException, InterruptedException {
    for (GroupProcess supervisor : some(group.supervisors())) {
      run.report("RESET on " + supervisor + ": " + ask(supervisor, "SENTINEL", "RESET", NAME));
    }
    Thread.sleep(random.nextInt(3 * (int) run.spec().downAfter().toMillis()));
    restartMaster();
  }

  /** The master restarts while the supervisors disagree, or just after they agree again. */
  private void changeConfirmations() throws IOException, InterruptedException {
    int usual = group.servers().size() / 2;
    for (int confirmations : List.of(usual + 1, usual)) {
      GroupProcess beforeRestart = FaultRound.pick(random, group.supervisors());
      String value = Integer.toString(confirmations);
      for (GroupProcess supervisor : group.supervisors()) {
        insist(supervisor, "SENTINEL", "SET", NAME, "min-replicas-to-write", value);
        if (supervisor.equals(beforeRestart)) {
          restartMaster();
        }
      }
      awaitMembers();
    }
  }

  /** A replica keeps the keys, and supervisors that restart find a master without any. */
  private void flush() throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    group.filter().partition(List.of(anyReplica()), List.of(master));
    run.awaitWrites(ReplicaSetWait.WRITES);
    run.withoutClients(() -> {
      run.closeLists();
      insist(group.proxies().get(master.index()), "FLUSHALL");
      GroupProcess.killAtOnce(group.supervisors());
      NamespaceGroup.startAll(group.supervisors());
      Thread.sleep(FaultInjector.failoverWait(run).toMillis());
    });
    run.heal();
    awaitMembers();
    run.requireClosedListsAreGone();
  }

  private void resetStatistics() throws IOException, InterruptedException {
    for (GroupProcess server : some(group.servers())) {
      insist(server, "CONFIG", "RESETSTAT");
    }
    Thread.sleep(random.nextInt(3 * (int) run.spec().downAfter().toMillis()));
    restartMaster();
  }

  private void restartMaster() throws IOException, InterruptedException {
    GroupProcess master = run.awaitMaster();
    master.kill();
    run.report("restart " + master);
    NamespaceGroup.startAll(List.of(master));
    run.awaitWrites(ReplicaSetWait.WRITES);
  }

  /** Repeats a command until it succeeds, as an operator would. */
  private void insist(GroupProcess process, String... command) throws InterruptedException {
    AtomicReference<String> reply = new AtomicReference<>("no reply");
    boolean isDone =
        Polling.until(
            CheckerRun.STUCK_TIMEOUT,
            () -> {
              RespValue value = call(process, command);
              reply.set(RespClient.text(value));
              return !(value instanceof RespValue.ErrorReply);
            });
    String text = String.join(" ", command) + " on " + process + ": " + reply.get();
    CheckerRun.require(isDone, text);
    run.report(text);
  }

  private static String ask(GroupProcess process, String... command) throws IOException {
    return RespClient.text(call(process, command));
  }

  private static RespValue call(GroupProcess process, String... command) throws IOException {
    try (RespClient client = process.connect()) {
      client.send(command);
      return client.receive(REPLY_MILLIS);
    }
  }

  /** At least one. */
  private List<GroupProcess> some(List<GroupProcess> all) {
    List<GroupProcess> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, 1 + random.nextInt(all.size()));
  }

  private GroupProcess anyReplica() throws InterruptedException {
    return FaultRound.pick(random, group.serversExcept(run.awaitMaster()));
  }

  private void awaitMembers() throws InterruptedException {
    new ReplicaSetWait(run, group.servers()).await();
  }
}
