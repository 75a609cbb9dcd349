package io.sentinelha.it.checker;

import io.sentinelha.it.NamespaceNetwork;
import io.sentinelha.quorum.view.View;
import io.sentinelha.quorum.view.ViewText;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Executes one {@link MemberFault}, from a complete replica set to a complete replica set. */
final class MemberFaultInjector {

  /** About a second of writes. */
  private static final int WRITES = 40;

  private static final int SMALL_BACKLOG = 16 << 10;

  private final CheckerRun run;
  private final NamespaceGroup group;
  private final MemberFault fault;
  private final GroupProcess master;
  private final GroupProcess replica;
  private final GroupProcess otherReplica;

  private MemberFaultInjector(CheckerRun run, MemberFault fault) throws InterruptedException {
    this.run = run;
    this.group = run.group();
    this.fault = fault;
    this.master = run.awaitMaster();
    this.replica = group.serversExcept(master).get(fault.choice());
    this.otherReplica = group.serversExcept(master).get(1 - fault.choice());
  }

  static void execute(CheckerRun run, MemberFault fault) throws IOException, InterruptedException {
    awaitMembers(run);
    new MemberFaultInjector(run, fault).inject();
    run.heal();
    awaitMembers(run);
  }

  private void inject() throws IOException, InterruptedException {
    run.report(fault + " (master " + master + ", replica " + replica + ")");
    GroupProcess victim = fault.hitsMaster() ? master : replica;
    switch (fault.kind()) {
      case SLOW_REWRITE -> killDuringRewrite();
      case LOST_DISK -> {
        killWithUnsharedWrites(List.of(victim));
        victim.eraseDisk();
        startAndAllowFailover(List.of(victim));
      }
      case SWAP, SWAP_AND_LOST_DISK -> {
        List<GroupProcess> pair = List.of(victim, otherReplica);
        killWithUnsharedWrites(pair);
        NamespaceNetwork.Host left = victim.host();
        victim.moveTo(otherReplica.host());
        otherReplica.moveTo(left);
        if (fault.kind() == MemberFault.Kind.SWAP_AND_LOST_DISK) {
          victim.eraseDisk();
        }
        startAndAllowFailover(pair);
      }
      case MOVED_REPLICA, REPLACED_REPLICA -> moveReplica();
    }
  }

  /** Kills servers when only the master and one replica have the latest writes. */
  private void killWithUnsharedWrites(List<GroupProcess> victims)
      throws IOException, InterruptedException {
    group.filter().partition(List.of(otherReplica), List.of(master));
    run.awaitWrites(WRITES);
    if (fault.masterFails()) {
      // Both, so that the victim returns while the only other copy is away.
      master.kill();
      replica.kill();
    }
    for (GroupProcess victim : victims) {
      victim.kill();
    }
    group.reconnect();
  }

  private void startAndAllowFailover(List<GroupProcess> servers)
      throws IOException, InterruptedException {
    NamespaceGroup.startAll(servers);
    run.awaitFailover(master, FaultInjector.failoverWait(run));
  }

  private void killDuringRewrite() throws IOException, InterruptedException {
    replica.call("CONFIG", "SET", "rdb-key-save-delay", "600000000");
    forceFullSync();
    CheckerRun.requireInTime(
        () -> replica.info("aof_rewrite_in_progress").equals("1"),
        replica + " has not begun a rewrite");
    if (fault.masterFails()) {
      master.kill();
      run.awaitFailover(master, FaultInjector.failoverWait(run));
    }
    replica.kill();
    replica.addDirective("rdb-key-save-delay 0"); // A supervisor may have had the delay saved.
    startAndAllowFailover(List.of(replica));
  }

  /** Overwrites the master's backlog while the replica is disconnected. */
  private void forceFullSync() throws IOException, InterruptedException {
    String setting = "repl-backlog-size";
    String size =
        RespClient.text(RespClient.elements(master.call("CONFIG", "GET", setting)).get(1));
    replica.pause();
    master.call("CLIENT", "KILL", "TYPE", "replica");
    master.call("CONFIG", "SET", setting, Integer.toString(SMALL_BACKLOG));
    run.awaitWrites(WRITES);
    for (int i = 0; i < 8; i++) {
      master.call("SET", "filler", "x".repeat(SMALL_BACKLOG));
    }
    master.call("CONFIG", "SET", setting, size);
    replica.resume();
  }

  private void moveReplica() throws IOException, InterruptedException {
    replica.kill();
    group.moveToFreeAddress(replica);
    if (fault.kind() == MemberFault.Kind.REPLACED_REPLICA) {
      replica.eraseDisk();
    }
    replica.addDirective("replicaof " + master.address() + " " + master.port());
    replica.start();
    replica.awaitReady();
    awaitMembers(run);
    if (fault.masterFails()) {
      GroupProcess current = run.awaitMaster();
      current.kill();
      CheckerRun.require(
          run.awaitFailover(current, CheckerRun.STUCK_TIMEOUT), "no replica was promoted");
    }
  }

  /** A server that lost its data counts against the one tolerated loss until this returns. */
  private static void awaitMembers(CheckerRun run) throws InterruptedException {
    run.awaitHealthy();
    CheckerRun.requireInTime(
        () -> allAreMembers(run.group()),
        "the replica set does not consist of the running servers");
  }

  private static boolean allAreMembers(NamespaceGroup group) throws IOException {
    for (GroupProcess server : group.servers()) {
      Optional<View> view = ViewText.view(server.info("replication_view"));
      if (view.isEmpty()
          || view.get().sets().size() != 1
          || view.get().newestSet().members().size() != group.servers().size()
          || !view.get().hasMember(server.info("replication_member"))
          || !server.info("replication_witness").equals("1")
          || !server.info("aof_rewrite_in_progress").equals("0")) {
        return false;
      }
    }
    return true;
  }
}
