package io.sentinelha.it.proxy;

import static io.sentinelha.it.proxy.RunningProxy.TIMEOUT_MILLIS;
import static io.sentinelha.it.proxy.RunningProxy.call;
import static io.sentinelha.it.proxy.RunningProxy.until;

import io.sentinelha.group.Await;
import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.List;

/** One side of the comparison: how clients reach a master, and how that master is replaced. */
interface Route {
  int clientPort();

  int masterPort();

  void switchOver() throws Exception;

  /**
   * Lets the master crash, and replaces it. In between, a client sends this inline request and
   * gives up.
   *
   * @return what that client has received
   */
  String crash(String request) throws Exception;

  /** The reference: one server that is never replaced. */
  record Direct(int clientPort) implements Route {
    @Override
    public int masterPort() {
      return clientPort;
    }

    /** As documented, a change of master looks like a change of the watched keys. */
    @Override
    public void switchOver() throws IOException {
      try (RespClient admin = new RespClient(clientPort, TIMEOUT_MILLIS)) {
        for (String database : List.of("0", "1")) {
          call(admin, "SELECT", database);
          call(admin, "SET", RandomCommands.WATCHED, "");
          call(admin, "DEL", RandomCommands.WATCHED);
        }
      }
    }

    /** A dead server refuses the connection, so the request is never sent. */
    @Override
    public String crash(String request) throws IOException {
      switchOver();
      return ScriptedClient.CLOSED;
    }
  }

  /** A proxy in front of a group. */
  record Proxied(ProcessGroup group, int clientPort) implements Route {
    @Override
    public int masterPort() {
      return group.primary().port;
    }

    @Override
    public void switchOver() throws Exception {
      group.heal(); // A limit may have disconnected the supervisor.
      Switchovers.perform(group.supervisors().get(0), 1);
      awaitService();
    }

    @Override
    public String crash(String request) throws Exception {
      ServerProcess former = group.primary();
      try (RespClient admin = new RespClient(former.port, TIMEOUT_MILLIS)) {
        call(admin, "PUBLISH", "barrier", "");
        call(admin, "WAIT", "2", "0");
      }
      group.heal();
      former.kill();
      String received;
      try (ScriptedClient client = new ScriptedClient(clientPort)) {
        client.sendRaw(request + "\r\n");
        client.endOutput();
        received = client.receive();
      }
      replace(former);
      awaitService();
      return received;
    }

    private void replace(ServerProcess dead) throws Exception {
      int leader = group.supervisors().get(0).port;
      Query.ok(leader, "SENTINEL", "FAILOVER", LocalGroup.NAME);
      int next = group.awaitFailover(dead).port;
      for (ServerProcess server : group.servers()) {
        until(() -> !server.isAlive() || server.port == next || group.follows(server.port, next));
      }
      dead.restart();
      Await.ready(dead.port);
      Query.call(dead.port, "REPLICAOF", dead.host(), Integer.toString(next));
    }

    private void awaitService() throws Exception {
      group.heal();
      Query.call(clientPort, "PING");
    }
  }
}
