package io.sentinelha.it.whatif;

import static io.sentinelha.it.Waits.until;

import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Query;
import java.io.IOException;
import java.util.function.Predicate;

/** The states in which {@link WhatIfTest} puts a group before it kills the master. */
enum GroupCondition {
  HEALTHY("failover") {
    @Override
    void make(ProcessGroup group) {}
  },
  ONE_PREFERRED("failover") {
    @Override
    void make(ProcessGroup group) throws IOException {
      Query.ok(second(group).port, "CONFIG", "SET", "replica-priority", "10");
    }
  },
  ONE_NEVER_TO_BE_PROMOTED("failover") {
    @Override
    void make(ProcessGroup group) throws IOException {
      Query.ok(first(group).port, "CONFIG", "SET", "replica-priority", "0");
    }
  },
  NONE_TO_BE_PROMOTED("no-good-replica") {
    @Override
    void make(ProcessGroup group) throws IOException {
      Query.ok(first(group).port, "CONFIG", "SET", "replica-priority", "0");
      Query.ok(second(group).port, "CONFIG", "SET", "replica-priority", "0");
    }
  },
  ONE_REPLICA_DEAD("failover") {
    @Override
    void make(ProcessGroup group) throws InterruptedException {
      first(group).kill();
    }
  },
  NO_REPLICA_ALIVE("no-good-replica") {
    @Override
    void make(ProcessGroup group) throws InterruptedException {
      first(group).kill();
      second(group).kill();
    }
  },
  ONE_REPLICA_HANGS("failover") {
    @Override
    void make(ProcessGroup group) throws IOException, InterruptedException {
      second(group).pause();
    }
  },
  ONE_REPLICA_BEHIND("failover") {
    @Override
    void make(ProcessGroup group) throws IOException {
      // An empty replica would be excluded, whatever its offset.
      Query.ok(group.primary().port, "SET", "first", "value");
      until(
          "the replica has a key",
          () -> Query.text(first(group).port, "EXISTS", "first").equals("1"));
      Query.ok(first(group).port, "REPLICAOF", "127.0.0.1", "1");
      for (int i = 0; i < 100; i++) {
        Query.ok(group.primary().port, "SET", "key" + i, "value");
      }
    }
  },
  ONE_SUPERVISOR_DEAD("failover") {
    @Override
    void make(ProcessGroup group) throws InterruptedException {
      group.supervisors().get(2).kill();
    }
  },
  TWO_SUPERVISORS_DEAD("no-agreement") {
    @Override
    void make(ProcessGroup group) throws InterruptedException {
      group.supervisors().get(1).kill();
      group.supervisors().get(2).kill();
    }
  };

  /** The expected outcome of a failover from this state. */
  final String outcome;

  GroupCondition(String outcome) {
    this.outcome = outcome;
  }

  /** Whether this process of the group replies in this state. */
  boolean answers(ProcessGroup group, ServerProcess process) {
    return process.isAlive() && !(this == ONE_REPLICA_HANGS && process == second(group));
  }

  abstract void make(ProcessGroup group) throws IOException, InterruptedException;

  private static ServerProcess replica(ProcessGroup group, int index) {
    Predicate<ServerProcess> isMaster = s -> s.port == group.primary().port;
    return group.servers().stream().filter(isMaster.negate()).toList().get(index);
  }

  static ServerProcess first(ProcessGroup group) {
    return replica(group, 0);
  }

  static ServerProcess second(ProcessGroup group) {
    return replica(group, 1);
  }
}
