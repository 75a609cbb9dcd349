package io.sentinelha.cli.control;

import io.sentinelha.cli.client.CommandFailedException;
import io.sentinelha.cli.client.GroupStatus.Node;
import io.sentinelha.cli.client.Instance;
import io.sentinelha.cli.client.Poll;
import io.sentinelha.cli.client.SupervisorClient;
import io.sentinelha.core.engine.Endpoint;
import java.time.Duration;
import java.util.List;

/** Carries out a {@link KeepPlan}, and verifies the result. */
record KeepingFailover(SupervisorClient target, String name, KeepPlan plan) {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** A group without a master repeats its elections, each of which takes a moment. */
  private static final Duration ELECTION = Duration.ofSeconds(10);

  /** A node that gets no REPLICAOF from the leader gets it from a supervisor by then. */
  private static final Duration RECONFIGURATION = Duration.ofSeconds(30);

  /** Returns whether the kept node has become the master. The supervisor has the time limit. */
  boolean run(ManualMasterChange change) {
    long epoch = send(change);
    Poll poll = Poll.every(POLL_INTERVAL);
    while (true) {
      Instance master = target.request("MASTER", name).instance();
      if (master.configEpoch() > epoch
          && String.join(":", target.addressOf(name)).equals(kept().host() + ":" + kept().port())) {
        return true;
      }
      if (!master.isFailingOver()) {
        return false;
      }
      poll.pause();
    }
  }

  /** Returns the configuration's epoch before the command. */
  private long send(ManualMasterChange change) {
    Poll poll = Poll.every(POLL_INTERVAL).atMost(ELECTION);
    while (true) {
      change.requireSameMaster();
      long epoch = target.request("MASTER", name).instance().configEpoch();
      try {
        target.request("FAILOVER", name, "KEEP", kept().host(), Integer.toString(kept().port()));
        return epoch;
      } catch (CommandFailedException e) {
        if (!e.text().contains("INPROG") || !poll.awaitNext()) {
          throw e;
        }
      }
    }
  }

  private Endpoint kept() {
    return Endpoint.parse(plan.kept().address()).orElseThrow();
  }

  /** Fails unless the nodes that answer become replicas. It does not wait for their full syncs. */
  void verify() {
    Poll poll = Poll.every(POLL_INTERVAL).atMost(RECONFIGURATION);
    List<String> pending = pending();
    while (!pending.isEmpty()) {
      if (!poll.awaitNext()) {
        throw new CommandFailedException(
            CommandFailedException.NOT_REPLICATING,
            "%s is the master, but %s has not become its replica yet; 'sentinel status' shows why"
                .formatted(kept(), String.join(" and ", pending)));
      }
      pending = pending();
    }
  }

  private List<String> pending() {
    return target.group(name).nodes().stream()
        .filter(node -> node.isAnswering() && !node.outside() && !node.isLinked())
        .filter(node -> !node.address().equals(plan.kept().address()))
        .filter(node -> !node.follows().equals(plan.kept().address()))
        .map(Node::address)
        .toList();
  }
}
