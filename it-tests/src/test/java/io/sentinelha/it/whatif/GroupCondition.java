package io.sentinelha.it.whatif;

import io.sentinelha.group.Await;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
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
      sendExpectingOk(second(group), "CONFIG", "SET", "replica-priority", "10");
    }
  },
  ONE_NEVER_TO_BE_PROMOTED("failover") {
    @Override
    void make(ProcessGroup group) throws IOException {
      sendExpectingOk(first(group), "CONFIG", "SET", "replica-priority", "0");
    }
  },
  NONE_TO_BE_PROMOTED("no-good-replica") {
    @Override
    void make(ProcessGroup group) throws IOException {
      sendExpectingOk(first(group), "CONFIG", "SET", "replica-priority", "0");
      sendExpectingOk(second(group), "CONFIG", "SET", "replica-priority", "0");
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
      sendExpectingOk(group.primary(), "SET", "first", "value");
      Await.until("the replica has a key", CONNECT_MILLIS, () -> hasKey(first(group), "first"));
      sendExpectingOk(first(group), "REPLICAOF", "127.0.0.1", "1");
      for (int i = 0; i < 100; i++) {
        sendExpectingOk(group.primary(), "SET", "key" + i, "value");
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

  private static final int CONNECT_MILLIS = 5_000;

  /** The expected outcome of a failover from this state. */
  final String outcome;

  GroupCondition(String outcome) {
    this.outcome = outcome;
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

  private static boolean hasKey(ServerProcess server, String key) throws IOException {
    try (RespClient client = new RespClient(server.port, CONNECT_MILLIS)) {
      return !RespClient.elements(client.call("KEYS", key)).isEmpty();
    }
  }

  private static void sendExpectingOk(ServerProcess server, String... words) throws IOException {
    try (RespClient client = new RespClient(server.port, CONNECT_MILLIS)) {
      String answer = RespClient.text(client.call(words));
      if (!answer.equals("OK")) {
        throw new IOException(server.port + " refused " + String.join(" ", words));
      }
    }
  }
}
