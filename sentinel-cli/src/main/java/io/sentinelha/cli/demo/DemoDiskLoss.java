package io.sentinelha.cli.demo;

import io.sentinelha.cli.client.SelfCommandLine;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lossless demo: the master loses its disk under writes, and restarts at once. */
record DemoDiskLoss(ProcessGroup group, Path directory, PrintWriter out) {

  private static final int WRITES_BEFORE_AND_AFTER = 300;

  /** Returns true if the next master has every acknowledged write. */
  boolean run() throws IOException, InterruptedException {
    ServerProcess proxy = group.startProxyProcess(SelfCommandLine.command());
    out.printf("  %-10s %s:%s%n", "proxy", proxy.host(), proxy.port);
    ServerProcess former = group.master();
    try (DemoCounter client =
        new DemoCounter(proxy.port, number -> List.of("SADD", DemoCounter.KEY, "" + number))) {
      client.awaitAcknowledged(WRITES_BEFORE_AND_AFTER);
      out.println(
          "\nwriting through the proxy; now the master is killed, and restarts with an empty disk\n");
      out.flush();
      restartEmpty(former);
      ServerProcess next = group.awaitFailover(former);
      client.awaitAcknowledged(WRITES_BEFORE_AND_AFTER);
      DemoCounter.Outcome seen = client.finish();
      out.printf("  the master moved from port %s to port %s%n", former.port, next.port);
      group.awaitHealthy(next);
      Set<String> stored = membersOn(next);
      long lost =
          seen.acknowledged().stream().filter(number -> !stored.contains("" + number)).count();
      out.printf(
          "  port %s is a replica again, and has %s writes%n",
          former.port, membersOn(former).size());
      seen.errors().stream().distinct().forEach(error -> out.println("  error: " + error));
      out.printf(
          "%n%s writes were acknowledged, %s of them are lost; %s got an error; the slowest took %.0f ms%n",
          seen.acknowledged().size(), lost, seen.errors().size(), seen.slowestNanos() / 1e6);
      return lost == 0 && seen.acknowledged().size() >= 2 * WRITES_BEFORE_AND_AFTER;
    }
  }

  private void restartEmpty(ServerProcess server) throws IOException, InterruptedException {
    server.killBeforeChildren();
    Path home = directory.resolve(server.name());
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file :
          files.filter(path -> path.toString().matches(".*\\.(aof|rdb|manifest)")).toList()) {
        Files.delete(file);
      }
    }
    // What the start hook does in a lossless group.
    Files.writeString(
        home.resolve("server.conf"), "\nreplicaof 127.0.0.1 0\n", StandardOpenOption.APPEND);
    server.restart();
  }

  private Set<String> membersOn(ServerProcess server) throws IOException {
    try (RespClient client = group.connect(server)) {
      return RespClient.elements(client.call("SMEMBERS", DemoCounter.KEY)).stream()
          .map(RespClient::text)
          .collect(Collectors.toSet());
    }
  }
}
