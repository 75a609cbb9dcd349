package io.sentinelha.it.hostile;

import static io.sentinelha.it.Waits.until;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.it.Standalone;
import io.sentinelha.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A supervisor process that monitors a nonexistent master. */
final class StandaloneSupervisor implements AutoCloseable {

  final ServerProcess process;
  final Path conf;

  private StandaloneSupervisor(ServerProcess process, Path conf) {
    this.process = process;
    this.conf = conf;
  }

  static StandaloneSupervisor start(Path directory, String... lines) throws IOException {
    return startBy(Product.SUPERVISOR, directory, lines);
  }

  /** Starts it with a custom command, in which {@code {conf}} stands for its file. */
  static StandaloneSupervisor startBy(List<String> program, Path directory, String... lines)
      throws IOException {
    String directives = "sentinel monitor mymaster 127.0.0.1 0 1\n" + String.join("\n", lines);
    var daemon =
        new StandaloneSupervisor(
            Standalone.start(directory, program, directives), Standalone.conf(directory));
    daemon.awaitListening();
    return daemon;
  }

  private void awaitListening() {
    until(
        "the daemon listens",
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
    return Integer.parseInt(Query.info(port()).getOrDefault("connected_clients", ""));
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
