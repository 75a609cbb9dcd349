package io.sentinelha.it.checker;

import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Waits until a group of stock servers takes writes, and its replica set is these servers. */
record ReplicaSetWait(CheckerRun run, List<GroupProcess> running) {

  static final int WRITES = 20;

  /** A restart counts against the promise until this returns. */
  void await() throws InterruptedException {
    run.awaitWrites(WRITES);
    CheckerRun.requireInTime(
        this::allAreMembers, "the replica set does not consist of the running servers");
    run.awaitWrites(WRITES);
  }

  private boolean allAreMembers() throws IOException {
    for (GroupProcess server : running) {
      GroupProcess supervisor = run.group().supervisorBeside(server);
      String status = RespClient.text(supervisor.call("SENTINEL", "STATUS"));
      JsonNode set = JsonOutput.parse(status).findPath("replicaSet");
      if (set.path("members").size() != running.size()
          || set.path("inSync").asInt(0) != running.size()
          || !server.info("aof_rewrite_scheduled").equals("0")
          || !server.info("aof_rewrite_in_progress").equals("0")) {
        return false;
      }
    }
    return true;
  }
}
