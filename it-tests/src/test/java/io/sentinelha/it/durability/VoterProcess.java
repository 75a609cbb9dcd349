package io.sentinelha.it.durability;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;

import io.sentinelha.core.config.ConfigException;
import io.sentinelha.core.config.ConfigFile;
import io.sentinelha.core.config.ConfigSource;
import io.sentinelha.core.runtime.Supervisor;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Query;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A supervisor process that tests ask for votes. Its down-after is too long for it to start a
 * failover.
 */
final class VoterProcess implements AutoCloseable {

  static final String MASTER = "orders";

  private final Path conf;
  private final int masterPort;
  private final ServerProcess process;

  private VoterProcess(Path conf, int masterPort, ServerProcess process) {
    this.conf = conf;
    this.masterPort = masterPort;
    this.process = process;
  }

  /**
   * Starts the process.
   *
   * @param home the directory for its configuration file
   * @param logs where its output goes
   */
  static VoterProcess start(Path home, Path logs, int port, int masterPort) throws IOException {
    Path conf = home.resolve("sentinel.conf");
    Files.write(
        conf,
        List.of(
            "port " + port,
            "bind 127.0.0.1",
            "sentinel monitor " + MASTER + " 127.0.0.1 " + masterPort + " 2",
            "sentinel down-after-milliseconds " + MASTER + " 600000"));
    List<String> command = List.of(Product.launcher(), conf.toString());
    return new VoterProcess(conf, masterPort, ServerProcess.start(command, logs, "voter", port));
  }

  void awaitReady() {
    until(
        "the supervisor answers",
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("the supervisor exited during startup: " + process.output());
          }
          return call("PING").equals("PONG");
        });
  }

  RespClient connect() throws IOException {
    return new RespClient(process.port, WAIT_MILLIS);
  }

  String call(String... command) throws IOException {
    return Query.text(process.port, command);
  }

  String id() throws IOException {
    return call("SENTINEL", "MYID");
  }

  /** Asks for a vote. */
  ReportedVote ask(RespClient client, long epoch, String candidate) throws IOException {
    client.send(
        "SENTINEL",
        "IS-MASTER-DOWN-BY-ADDR",
        "127.0.0.1",
        Integer.toString(masterPort),
        Long.toString(epoch),
        candidate);
    return ReportedVote.of(client.receive(WAIT_MILLIS));
  }

  /**
   * The current epoch that a restart would read from its files. A running voter can move a vote
   * into the configuration between the reads of the two files, so that must not have changed.
   */
  long savedEpoch() throws ConfigException, IOException {
    while (true) {
      String before = Files.readString(conf);
      ConfigFile files = ConfigFile.open(ConfigSource.of(conf.toString()), Supervisor::newId);
      if (before.equals(Files.readString(conf))) {
        return files.config().state().currentEpoch().value();
      }
    }
  }

  Path conf() {
    return conf;
  }

  String log() throws IOException {
    return process.output();
  }

  void kill() throws InterruptedException {
    process.kill();
  }

  void restart() throws IOException, InterruptedException {
    process.restart();
  }

  @Override
  public void close() {
    process.close();
  }
}
