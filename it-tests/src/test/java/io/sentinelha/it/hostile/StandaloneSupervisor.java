package io.sentinelha.it.hostile;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A supervisor process that monitors a nonexistent master. */
final class StandaloneSupervisor implements AutoCloseable {

  /** Tests run in their module's directory. */
  static final String LAUNCHER =
      Path.of("..", "bin", "sentinel").toAbsolutePath().normalize().toString();

  static final int WAIT_MILLIS = 60_000;

  final ServerProcess process;
  final Path conf;

  private StandaloneSupervisor(ServerProcess process, Path conf) {
    this.process = process;
    this.conf = conf;
  }

  static StandaloneSupervisor start(Path directory, String... lines) throws IOException {
    return startBy(List.of(LAUNCHER), directory, lines);
  }

  /** Starts it with a custom command, to which the configuration file is appended. */
  static StandaloneSupervisor startBy(List<String> program, Path directory, String... lines)
      throws IOException {
    int port = Ports.free(1).get(0);
    List<String> all = new ArrayList<>(List.of("port " + port, "bind 127.0.0.1"));
    all.add("sentinel monitor mymaster 127.0.0.1 0 1");
    all.addAll(List.of(lines));
    Path conf = Files.write(directory.resolve("sentinel.conf"), all);
    List<String> command = new ArrayList<>(program);
    command.add(conf.toString());
    StandaloneSupervisor daemon =
        new StandaloneSupervisor(ServerProcess.start(command, directory, "daemon", port), conf);
    daemon.awaitListening();
    return daemon;
  }

  private void awaitListening() {
    Await.until(
        "the daemon listens",
        WAIT_MILLIS,
        () -> {
          try (RawClient wire = wire()) {
            return !wire.callInline("ping").isEmpty();
          }
        });
  }

  int port() {
    return process.port;
  }

  RawClient wire() throws IOException {
    return new RawClient(port());
  }

  /** {@code connected_clients} from INFO, which includes this query's connection. */
  int connectedClients() throws IOException {
    try (RespClient client = new RespClient(port(), WAIT_MILLIS)) {
      String count = RespClient.info(client.call("INFO", "clients")).get("connected_clients");
      return Integer.parseInt(String.valueOf(count));
    }
  }

  void restart() throws IOException, InterruptedException {
    process.kill();
    process.restart();
    awaitListening();
  }

  @Override
  public void close() {
    process.close();
  }
}
