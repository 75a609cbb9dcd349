package io.sentinelha.server.replication;

import static org.awaitility.Awaitility.await;

import io.sentinelha.server.DataServer;
import io.sentinelha.server.config.ServerConfig;
import io.sentinelha.testkit.FreePorts;
import io.sentinelha.testkit.RawClient;
import io.sentinelha.testkit.RealServer;
import io.sentinelha.testkit.ServerBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** A bundled server or a redis-server, with a test client. */
public final class ReplicationTestNode implements AutoCloseable {

  /** A timeout that is generous enough for a busy machine. */
  public static final Duration PATIENCE = Duration.ofSeconds(40);

  private final Runnable stop;
  private final int port;
  private final RawClient client;

  private ReplicationTestNode(Runnable stop, int port) throws IOException {
    this.stop = stop;
    this.port = port;
    this.client = new RawClient(port);
  }

  /** Starts a bundled server in this directory. */
  public static ReplicationTestNode bundled(Path folder, String... directives) throws Exception {
    return bundled(FreePorts.next(), folder, directives);
  }

  /** As {@link #bundled(Path, String...)}, on a port. */
  public static ReplicationTestNode bundled(int port, Path folder, String... directives)
      throws Exception {
    Files.createDirectories(folder);
    List<String> all =
        new ArrayList<>(
            List.of(
                "--port",
                Integer.toString(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                folder.toString(),
                "--save",
                "",
                "--enable-debug-command",
                "yes",
                "--repl-diskless-sync-delay",
                "0"));
    all.addAll(List.of(directives));
    return bundled(port, ServerConfig.of(all).withFileSystem(folder.getFileSystem()));
  }

  /** Starts a bundled server with this command line, which must name the port. */
  static ReplicationTestNode bundled(int port, List<String> all) throws Exception {
    return bundled(port, ServerConfig.of(all));
  }

  private static ReplicationTestNode bundled(int port, ServerConfig config) throws Exception {
    return new ReplicationTestNode(DataServer.start(config, status -> {})::close, port);
  }

  /** Starts a redis-server in this directory. */
  public static ReplicationTestNode real(Path folder, String... directives) throws Exception {
    return real(ServerBinary.REDIS, folder, directives);
  }

  public static ReplicationTestNode real(ServerBinary binary, Path folder, String... directives)
      throws Exception {
    Files.createDirectories(folder);
    List<String> all = new ArrayList<>(List.of("--repl-diskless-sync-delay", "0"));
    all.addAll(List.of(directives));
    RealServer server = RealServer.start(binary, folder, all.toArray(String[]::new));
    return new ReplicationTestNode(server::close, server.port());
  }

  public int port() {
    return port;
  }

  /** The reply as bytes, one character each. */
  public String call(String... words) throws IOException {
    return client.call(words);
  }

  /** Runs a command given as space-separated arguments. */
  public String line(String words) throws IOException {
    return client.call(words.split(" ", -1));
  }

  /** An INFO field, or an empty string if it is absent. */
  public String info(String field) throws IOException {
    for (String line : line("INFO everything").split("\r\n", -1)) {
      if (line.startsWith(field + ":")) {
        return line.substring(field.length() + 1);
      }
    }
    return "";
  }

  public long number(String field) throws IOException {
    return Long.parseLong(info(field));
  }

  public String digest() throws IOException {
    return line("DEBUG DIGEST").trim();
  }

  public ReplicationTestNode follow(ReplicationTestNode master) throws IOException {
    return follow(master.port());
  }

  public ReplicationTestNode follow(int master) throws IOException {
    line("REPLICAOF 127.0.0.1 " + master);
    return this;
  }

  /** Waits until the link to the master is up. */
  public ReplicationTestNode linked() {
    until(() -> info("master_link_status").equals("up"));
    return this;
  }

  /** Waits until this replica has caught up with the master. */
  public void caughtUpWith(ReplicationTestNode master) {
    until(() ->
        info("master_link_status").equals("up")
            && info("master_replid").equals(master.info("master_replid"))
            && number("master_repl_offset") >= master.number("master_repl_offset"));
  }

  public static void until(Callable<Boolean> condition) {
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(condition);
  }

  @Override
  public void close() throws IOException {
    client.close();
    stop.run();
  }
}
