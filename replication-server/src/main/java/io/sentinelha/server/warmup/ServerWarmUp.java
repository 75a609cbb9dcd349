package io.sentinelha.server.warmup;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs a typical workload against an empty server: reads, writes, BGSAVE, introspection, and
 * replication in both roles. The JVM records the loaded classes and profiles in its start-up
 * archive, so that a production server's first save or sync is as fast as later ones.
 */
public final class ServerWarmUp {

  private static final int BATCH = 16;
  private static final int BATCHES = 3_000;
  private static final int SINGLE = 3_000;
  private static final int DUMPS = 4;
  private static final int SYNCS = 4;
  private static final int SYNC_TIMEOUT_SECONDS = 30;
  private static final int MAX_SECONDS = 120;

  private static final List<String> ADMIN_COMMANDS =
      List.of(
          "INFO everything",
          "INFO",
          "INFO persistence",
          "INFO replication",
          "CONFIG GET *",
          "CLIENT LIST",
          "CLIENT SETNAME rehearsal",
          "COMMAND",
          "COMMAND DOCS",
          "MEMORY STATS",
          "SLOWLOG GET",
          "LATENCY LATEST",
          "SCAN 0 COUNT 100",
          "ROLE",
          "CLIENT PAUSE 0 WRITE",
          "CLIENT UNPAUSE",
          "CLIENT KILL TYPE pubsub",
          "PUBLISH rehearsal hello",
          "CONFIG REWRITE",
          "MULTI",
          "DBSIZE",
          "EXEC");

  private final String socket;
  private final WarmUpConnection server;
  private final WarmUpRequests requests = new WarmUpRequests();
  private int marks;

  private ServerWarmUp(String socket, WarmUpConnection server) {
    this.socket = socket;
    this.server = server;
  }

  /**
   * Runs the workload.
   *
   * @param args the path of the server's Unix socket
   * @throws IOException if the server disconnects or replies unexpectedly
   */
  public static void main(String[] args) throws IOException {
    Thread end = new Thread(ServerWarmUp::haltOnTimeout, "end");
    end.setDaemon(true);
    end.start();
    try (WarmUpConnection server = WarmUpConnection.to(args[0])) {
      new ServerWarmUp(args[0], server).run();
    } finally {
      end.interrupt();
    }
  }

  /** Halts the JVM if the workload hangs, so that the caller does not wait forever. */
  private static void haltOnTimeout() {
    try {
      TimeUnit.SECONDS.sleep(MAX_SECONDS);
      Runtime.getRuntime().halt(1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // The workload finished in time.
    }
  }

  private void run() throws IOException {
    runAdminCommands();
    for (int i = 0; i < BATCHES; i++) {
      batch(BATCH);
      if (i % (BATCHES / DUMPS) == BATCHES / DUMPS / 2) {
        requests.add("BGSAVE");
      }
    }
    for (int i = 0; i < SINGLE; i++) {
      batch(1);
      if (i % (SINGLE / DUMPS) == 0) {
        requests.add("BGSAVE");
        runAdminCommands();
      }
    }
    byte[] dump = new byte[0];
    requests.add("CONFIG", "SET", "repl-diskless-sync-delay", "0");
    for (int i = 0; i < SYNCS; i++) {
      dump = actAsMaster();
    }
    for (int i = 0; i < SYNCS; i++) {
      actAsReplica(Integer.toString(i).repeat(40), dump);
    }
    requests.add("HELLO", "3");
    runAdminCommands();
  }

  /** Exercises the master role with a full and a partial sync. Returns the RDB sent. */
  private byte[] actAsMaster() throws IOException {
    byte[] dump;
    WarmUpReplica.Position position;
    try (WarmUpReplica replica = WarmUpReplica.connect(socket, WarmUpReplica.Position.NONE)) {
      for (int i = 0; i < SINGLE / SYNCS; i++) {
        batch(BATCH);
      }
      dump = replica.awaitDump(SYNC_TIMEOUT_SECONDS);
      runAdminCommands();
      position = replica.disconnect();
    }
    batch(BATCH);
    try (WarmUpReplica replica = WarmUpReplica.connect(socket, position)) {
      replica.awaitDump(SYNC_TIMEOUT_SECONDS);
      for (int i = 0; i < SINGLE / SYNCS; i++) {
        batch(1);
      }
    }
    return dump;
  }

  /** Exercises the replica role, then promotes the server again. */
  private void actAsReplica(String replicationId, byte[] dump) throws IOException {
    try (WarmUpMaster master = new WarmUpMaster(replicationId, dump)) {
      requests.add("REPLICAOF", "127.0.0.1", master.port());
      exchange();
      master.serveReplica();
      runAdminCommands();
      requests.add("REPLICAOF", "NO", "ONE");
      exchange();
    }
  }

  private void runAdminCommands() throws IOException {
    ADMIN_COMMANDS.forEach(each -> requests.add(List.of(each.split(" "))));
    exchange();
  }

  private void batch(int size) throws IOException {
    for (int i = 0; i < size; i++) {
      requests.addAny();
    }
    exchange();
  }

  /** Sends the pending requests and discards the replies up to the last one. */
  private void exchange() throws IOException {
    String mark = "mark:" + marks++;
    requests.add("ECHO", mark);
    server.out().write(requests.take());
    server.upTo("$" + mark.length() + "\r\n" + mark + "\r\n");
  }
}
