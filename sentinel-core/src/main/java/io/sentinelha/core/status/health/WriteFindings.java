package io.sentinelha.core.status.health;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Guard;
import io.sentinelha.core.engine.LinkView;
import io.sentinelha.core.engine.MemoryUse;
import io.sentinelha.core.engine.NodeFacts;
import io.sentinelha.core.engine.NodeFacts.Memory;
import io.sentinelha.core.engine.PartitionMark;
import io.sentinelha.core.engine.Role;
import io.sentinelha.core.engine.SupervisorView.NodeView;
import io.sentinelha.core.engine.SupervisorView.PrimaryView;
import io.sentinelha.core.engine.model.NodeSnapshot;
import io.sentinelha.core.status.Finding;
import io.sentinelha.core.status.Finding.Impact;
import io.sentinelha.core.status.FindingCode;
import io.sentinelha.core.status.Remedy;
import io.sentinelha.core.status.RemedyCommands;
import io.sentinelha.core.status.ShellCommand;
import io.sentinelha.core.whatif.Confirmations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds why clients cannot write to a master that is not marked as down. It relies on the master's
 * INFO, configuration and errors, and never tries a write.
 */
record WriteFindings(
    MasterFacts facts, PrimaryView master, NodeView node, RemedyCommands commands) {

  /** A new client's buffers count towards maxmemory, so writes fail slightly below it. */
  private static final long CLIENT_BUFFER_BYTES = 64 * 1024;

  private static final int NEARLY_FULL_PERCENT = 90;

  /** Long enough for an ordinary slow command. */
  private static final long UNRESPONSIVE_MILLIS = 5_000;

  private WriteFindings(MasterFacts facts) {
    this(facts, facts.master(), facts.master().node(), facts.commands());
  }

  /** The causes in the order in which to fix them. */
  static List<Finding> of(MasterFacts facts) {
    WriteFindings writes = new WriteFindings(facts);
    if (facts.master().standby().isStandby()) {
      return writes.ofHead();
    }
    // The last INFO of an unreachable master is outdated, and a replica's is about other things.
    List<Finding> found =
        writes
            .unreachable()
            .or(writes::loading)
            .or(writes::demoted)
            .map(List::of)
            .orElseGet(writes::refusals);
    return found.isEmpty()
        ? writes.nearlyFull().stream().toList()
        : found.stream().map(finding -> finding.causing(Impact.WRITES)).toList();
  }

  /** Present if a master that answers is marked as down because it has become a replica. */
  static Optional<Finding> demotedMaster(MasterFacts facts) {
    WriteFindings writes = new WriteFindings(facts);
    return writes.unreachable().isPresent() ? Optional.empty() : writes.demoted();
  }

  /** A standby's head takes no writes, and loads a snapshot in each full sync. */
  private List<Finding> ofHead() {
    Optional<Finding> outage = unreachable().or(this::demoted);
    if (outage.isPresent()) {
      return List.of(outage.get());
    }
    Optional<Finding> full =
        outOfMemory()
            .map(f ->
                f.withSeverity(Finding.Severity.WARNING)
                    .withText("after a promotion, " + f.text()));
    return Stream.of(appendFailed(), full, tooManyClients()).flatMap(Optional::stream).toList();
  }

  private List<Finding> refusals() {
    return Stream.of(
            awaited().or(this::noTerm),
            appendFailed(),
            outOfMemory(),
            unconfirmed().or(this::tooFewReplicas).or(() -> LosslessFindings.stalledChange(master)),
            tooManyClients())
        .flatMap(Optional::stream)
        .toList();
  }

  /** Even a forced view change needs the votes of a majority. */
  private Optional<Finding> noTerm() {
    return LosslessFindings.fault(master, commands)
        .map(fault ->
            facts.votes().majority()
                ? fault
                : Remedy.of(
                        "start or repair a majority of the supervisors, and the servers that are down")
                    .replacingThatOf(fault));
  }

  private Optional<Finding> unreachable() {
    LinkView link = node.link();
    boolean isSilent =
        link.unansweredSince() >= 0
            && facts.now() - Math.max(link.unansweredSince(), link.lastReply())
                >= UNRESPONSIVE_MILLIS;
    if (!link.isLost(facts.now()) && !isSilent) {
      return Optional.empty();
    }
    Finding finding =
        FindingCode.MASTER_UNREACHABLE
            .critical(
                "master %s does not answer; it is marked as down after %s ms"
                    .formatted(node.address(), master.settings().downAfterMillis()),
                Remedy.of(
                        "bring the master back, or wait for the failover. To fail over now, and"
                            + " lose the writes that no replica has")
                    .withLastResort(commands.sentinel("failover")))
            .from(link.lastValidReply());
    return Optional.of(HostNameHints.ofUnreachable(facts, node.address(), finding));
  }

  private Optional<Finding> loading() {
    return LoadingProgress.of(node)
        .filter(any -> node.info().isLoading())
        .map(progress ->
            FindingCode.LOADING.critical(
                "the master refuses writes: it " + progress,
                "wait; a restart would begin the load again"));
  }

  private Optional<Finding> demoted() {
    if (node.reportedRole() != Role.REPLICA || master.isFailingOver()) {
      return Optional.empty();
    }
    if (master.standby().isStandby()) {
      return Optional.of(StandbyFindings.strayHead(facts).from(node.reportedRoleSince()));
    }
    if (node.follows().equals(Optional.of(NodeSnapshot.NO_MASTER))
        && !master.settings().isLossless()) {
      return Optional.of(heldBack().from(node.reportedRoleSince()));
    }
    String other = node.follows().map(Endpoint::toString).orElse("another server");
    String text = "the master refuses writes: " + node.address() + " is a replica of " + other;
    boolean isInGroup =
        master.replicas().stream().anyMatch(r -> node.follows().equals(Optional.of(r.address())));
    // Detaching it from a live master creates a second master, which is right only after an import.
    String remedy =
        "if it should be the master, check that it still has the data, because "
            + "the replicas will copy it. Then run";
    if (!isInGroup) {
      text += ", which the supervisors do not manage";
      remedy =
          "send ROLE to "
              + other
              + ". If it is a master, and this group's, name it in the 'sentinel monitor' line of"
              + " every supervisor, and restart them. If no server is a master, as when they"
              + " replicate in a circle, name the one with the newest data there. If "
              + node.address()
              + " is that one, or has completed an import, run";
    }
    if (!isInGroup && master.settings().standbyLink().isPresent()) {
      return Optional.of(
          FindingCode.MASTER_IS_REPLICA
              .critical(
                  text,
                  "if that is this group's master, or its head as a standby, name it in the 'sentinel"
                      + " monitor' line of every supervisor, and restart them. Otherwise first check"
                      + " that the other site takes no writes, and see the manual's second-site.md")
              .from(node.reportedRoleSince()));
    }
    Finding finding =
        node.info().status().isUp() && isInGroup
            ? FindingCode.MASTER_IS_REPLICA.critical(
                text,
                Remedy.of("wait for the supervisors to adopt it, or run")
                    .withCommand(commands.sentinel("failover")))
            : FindingCode.MASTER_IS_REPLICA.critical(
                text,
                Remedy.of(remedy)
                    .withCommand(commands.redis(node.address(), "REPLICAOF", "NO", "ONE")));
    return Optional.of(finding.from(node.reportedRoleSince()));
  }

  private Finding heldBack() {
    return FindingCode.MASTER_IS_REPLICA.critical(
        "the master refuses writes: %s has no role, as after a restart with less data than a replica"
            .formatted(node.address()),
        Remedy.of("to let the node with the most data take over, run: ")
            .then(commands.sentinel(facts.confirmations().isPaused() ? "resume" : "failover"))
            .then(". If you have restored a backup on the master, erase the replicas' data instead")
            .withLastResort(commands.keep(node.address())));
  }

  /** The supervisors may never have seen those replicas, so this relies on the master's INFO. */
  private Optional<Finding> awaited() {
    return info()
        .lossless()
        .awaitedReplicas()
        .map(replicas ->
            FindingCode.WRITES_LOST.critical(
                "the master confirms no write: it came back without data that " + replicas + " had",
                Remedy.of(
                        "start that replica; if it is not listed here, run REPLICAOF NO ONE on it and"
                            + " monitor it instead. To give up the missing data")
                    .withLastResort(commands.redis(node.address(), "REPLICAOF", "NO", "ONE"))));
  }

  private Optional<Finding> appendFailed() {
    return info().persistence().cannotWrite()
        ? Optional.of(saveFailed(facts, true))
        : Optional.empty();
  }

  static Finding saveFailed(MasterFacts facts, boolean isAof) {
    Endpoint at = facts.master().node().address();
    String text = "master " + at + " refuses writes: it cannot save its ";
    String repair =
        "free space on its disk, but delete none of its data files; or fix the "
            + "error in its log";
    Finding finding =
        isAof
            ? FindingCode.SAVE_FAILED.critical(text + "append-only file", repair)
            : FindingCode.SAVE_FAILED.critical(
                text + "snapshot",
                // The server itself tries again only when its next snapshot is due.
                Remedy.of(repair + ". Then run: ")
                    .then(facts.commands().redis(at, "BGSAVE"))
                    .then(". To accept writes that a restart would lose")
                    .withLastResort(
                        facts
                            .commands()
                            .redis(at, "CONFIG", "SET", "stop-writes-on-bgsave-error", "no")));
    return finding.causing(Impact.WRITES);
  }

  private Optional<Finding> outOfMemory() {
    Memory memory = info().memory();
    long maxmemory = memory.use().limit();
    long fitting = memory.datasetLimit(); // Only a bundled server has this limit.
    long limit = maxmemory > 0 ? maxmemory : fitting;
    long used = memory.use().used();
    String policy = memory.evictionPolicy();
    if (limit == 0 || used + CLIENT_BUFFER_BYTES < limit || (maxmemory > 0 && canEvict(policy))) {
      return Optional.empty();
    }
    if (limit == fitting) {
      return Optional.of(
          FindingCode.OUT_OF_MEMORY.critical(
              "the master refuses writes: its data has filled its memory (%s of %s bytes)"
                  .formatted(used, limit),
              "delete keys, or restart the replicas with more memory and then switch over"));
    }
    long evicted = info().keyspace().evictedKeys();
    String loss = evicted == 0 ? "" : " more; it has already evicted " + evicted + " keys";
    return Optional.of(
        FindingCode.OUT_OF_MEMORY.critical(
            "the master refuses writes: it has reached maxmemory (%s of %s bytes), and %s evicts nothing%s"
                .formatted(used, limit, policy, loss),
            raiseLimit(Math.max(used, limit))));
  }

  /** A cache that evicts is meant to be full. */
  private Optional<Finding> nearlyFull() {
    Memory memory = info().memory();
    long limit = memory.use().limit();
    long used = memory.use().used();
    if (limit == 0
        || used < limit / 100 * NEARLY_FULL_PERCENT
        || canEvict(memory.evictionPolicy())) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.MEMORY_HIGH.warning(
            "the master uses over %s%% of its maxmemory of %s bytes, and will refuse writes at that limit"
                .formatted(NEARLY_FULL_PERCENT, limit),
            raiseLimit(limit)));
  }

  /** All nodes of a standby hold the source's data, and none can delete a key. */
  private Remedy raiseLimit(long bytes) {
    String size = (((bytes / 4 * 5) >> 20) + 2) + "mb";
    return master.standby().isStandby()
        ? Remedy.of("if the machines have the memory, raise the limit")
            .withCommand(commands.sentinel("set-server", "maxmemory", size))
        : allowEviction()
            .then("delete keys or, if the machines have the memory, raise the limit")
            .withCommand(commands.sentinel("set-server", "maxmemory", size));
  }

  /** If other nodes evict, a supervisor may have set noeviction for the master's promotion. */
  private Remedy allowEviction() {
    return master.replicas().stream()
        .map(replica -> replica.info().memory().evictionPolicy())
        .filter(policy -> policy.matches("(allkeys|volatile)-[a-z]+"))
        .filter(any -> info().memory().evictionPolicy().equals(MemoryUse.NO_EVICTION))
        .findFirst()
        .map(policy ->
            Remedy.of("if it may lose the keys that do not fit, give it the replicas' policy: ")
                .then(commands.redis(node.address(), "CONFIG", "SET", "maxmemory-policy", policy))
                .then("; otherwise "))
        .orElse(Remedy.of(""));
  }

  private boolean canEvict(String policy) {
    return policy.startsWith("volatile-")
        ? info().keyspace().hasExpiringKeys()
        : policy.startsWith("allkeys-") && node.info().keys().orElse(1) > 0;
  }

  /** Such replicas stay connected, so the master counts them as good and lets every write wait. */
  private Optional<Finding> unconfirmed() {
    Confirmations group = facts.confirmations();
    boolean isStalled = master.replicas().stream().anyMatch(r -> group.stall(r).isPresent());
    if (!group.isSynchronous()
        || !isStalled
        || master.isFailingOver()
        || appendFailed().isPresent()) {
      return Optional.empty();
    }
    return group
        .shortfall(node, any -> false)
        .map(why ->
            FindingCode.WRITES_UNCONFIRMED.critical(
                "no write is confirmed: " + why,
                "repair those replicas, as their own findings say, and keep the master running"));
  }

  /** A master reports good replicas only while min-replicas-to-write is on, so it needs one. */
  private Optional<Finding> tooFewReplicas() {
    int good = node.info().replicas().good();
    Guard guard = master.settings().enforcedGuard();
    int needed = facts.confirmations().needed(node);
    if (good < 0 || good >= needed) {
      return Optional.empty();
    }
    if (PartitionMark.isMark(needed)) {
      return Optional.of(
          FindingCode.WRITES_REFUSED.critical(
              "the master refuses writes: it has no replica, and a supervisor has lost so many"
                  + " peers that they may have promoted another master",
              Remedy.of(
                      "bring a replica or the other supervisors back. If their machines are off,"
                          + " and not only unreachable, accept writes on this master alone")
                  .withLastResort(
                      commands.redis(
                          node.address(), "CONFIG", "SET", "min-replicas-to-write", "0"))));
    }
    String text =
        "the master refuses writes: too few replicas keep up (%s, and min-replicas-to-write is %s)"
                .formatted(good, needed)
            + facts.confirmations().listed(master.replicas());
    if (master.settings().isLossless()) {
      String orNew = master.stock().isPresent() ? " or add a new one" : "";
      return Optional.of(
          FindingCode.WRITES_REFUSED.critical(
              text,
              "bring a replica back with its data" + orNew + ", and keep the master running"));
    }
    ShellCommand onMaster =
        commands.redis(
            node.address(), "CONFIG", "SET", "min-replicas-to-write", Integer.toString(good));
    List<ShellCommand> lower = List.of(onMaster);
    if (guard.isOn()) {
      // Supervisors enforce a guard, but leave the server's setting as it is when it is turned off.
      lower =
          good > 0
              ? List.of(commands.set("min-replicas-to-write", good))
              : List.of(
                  commands.sentinel(
                      "set --all", "write-safety", "none", "min-replicas-to-write", "0"),
                  onMaster);
    }
    return Optional.of(
        FindingCode.WRITES_REFUSED.critical(
            text,
            Remedy.of(
                    "bring a replica back. To accept writes with fewer copies, which a "
                        + "failure of the master can then lose")
                .withLastResort(lower.toArray(ShellCommand[]::new))));
  }

  private Optional<Finding> tooManyClients() {
    long limit = info().clients().limit();
    long connections = info().clients().connected() + info().replication().connections().orElse(0);
    if (limit == 0 || connections < limit) {
      return Optional.empty();
    }
    return Optional.of(
        FindingCode.MAX_CLIENTS.critical(
            "the master refuses new clients: it has reached maxclients (" + limit + ")",
            "close client connections, or raise maxclients on a connection that is open"));
  }

  private NodeFacts info() {
    return node.info();
  }
}
