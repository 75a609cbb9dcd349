package io.sentinelha.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sentinelha.group.Await;
import io.sentinelha.group.GroupSettings;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Client libraries follow a failover in a group that requires TLS and ACL users and announces host
 * names.
 */
final class EncryptedTest {

  private static final int WAIT_MILLIS = 60_000;
  private static final int SERVERS = 2;
  private static final int SUPERVISORS = 3;
  private static final GroupSettings.Secrets SECRETS =
      new GroupSettings.Secrets("for-supervisors", "for-servers");
  private static final String USER = "app";

  /** The permissions that the manual recommends for clients. */
  private static final String CLIENT_RIGHTS =
      "+ping +hello +client|setname +subscribe +psubscribe +sentinel|get-master-addr-by-name"
          + " +sentinel|master +sentinel|masters +sentinel|sentinels +sentinel|replicas"
          + " +sentinel|slaves";

  @TempDir private Path directory;
  private final List<ServerProcess> processes = new ArrayList<>();
  private List<Integer> ports = List.of();

  @BeforeEach
  void start() throws IOException, InterruptedException {
    makeCertificate();
    ports = Ports.free(SERVERS + SUPERVISORS);
    for (int i = 0; i < SERVERS; i++) {
      List<String> lines = common(ports.get(i));
      lines.addAll(
          List.of(
              "save \"\"",
              "repl-diskless-sync-delay 0",
              "tls-auth-clients no",
              "user default off",
              "user " + USER + " on >" + SECRETS.server() + " ~* &* +@all",
              "masteruser " + USER,
              "masterauth " + SECRETS.server()));
      if (i > 0) {
        lines.add("replicaof localhost " + ports.get(0));
      }
      run("server" + i, List.of("redis-server"), lines, ports.get(i));
    }
    for (int i = SERVERS; i < ports.size(); i++) {
      List<String> lines = common(ports.get(i));
      lines.addAll(
          List.of(
              "tls-auth-clients no",
              "sentinel resolve-hostnames yes",
              "sentinel announce-hostnames yes",
              "sentinel announce-ip localhost",
              "sentinel monitor orders localhost " + ports.get(0) + " 2",
              "sentinel down-after-milliseconds orders 1000",
              "sentinel auth-user orders " + USER,
              "sentinel auth-pass orders " + SECRETS.server(),
              "user default off",
              "user " + USER + " on >" + SECRETS.supervisor() + " &* " + CLIENT_RIGHTS,
              "user peer on >for-peers &* +@all -shutdown",
              "sentinel sentinel-user peer",
              "sentinel sentinel-pass for-peers"));
      run("supervisor" + i, List.of(Product.launcher()), lines, ports.get(i));
    }
  }

  /** A self-signed certificate, which also serves as the CA. */
  private void makeCertificate() throws IOException, InterruptedException {
    ExternalTool.Outcome made =
        ExternalTool.run(
            directory,
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "rsa:2048",
            "-nodes",
            "-keyout",
            "node.key",
            "-out",
            "node.crt",
            "-days",
            "2",
            "-subj",
            "/CN=localhost",
            "-addext",
            "subjectAltName=DNS:localhost,IP:127.0.0.1");
    assertThat(made.isSuccess()).as(made.output()).isTrue();
  }

  private List<String> common(int port) {
    return new ArrayList<>(
        List.of(
            "port 0",
            "tls-port " + port,
            "bind 127.0.0.1",
            "tls-replication yes",
            "tls-cert-file " + directory.resolve("node.crt"),
            "tls-key-file " + directory.resolve("node.key"),
            "tls-ca-cert-file " + directory.resolve("node.crt")));
  }

  private void run(String name, List<String> program, List<String> lines, int port)
      throws IOException {
    Path home = Files.createDirectories(directory.resolve(name));
    lines.add("dir " + home);
    Path conf = Files.write(home.resolve("node.conf"), lines);
    List<String> command = new ArrayList<>(program);
    command.add(conf.toString());
    processes.add(ServerProcess.start(command, home, name, port));
  }

  @AfterEach
  void end() {
    processes.forEach(ServerProcess::close);
  }

  private ClientSetup setup() {
    return new ClientSetup(
        "orders",
        ports.subList(SERVERS, ports.size()),
        ReadFrom.PRIMARY,
        Optional.of(SECRETS),
        Optional.of(new ClientSetup.Encryption(USER, directory.resolve("node.crt"))));
  }

  /** Connects a client of one library. */
  @FunctionalInterface
  private interface Library {
    SentinelClient connect(ClientSetup setup) throws IOException, InterruptedException;
  }

  private void survivesAFailover(Library library) throws IOException, InterruptedException {
    awaitSupervisors();
    try (SentinelClient client = library.connect(setup())) {
      write(client, "before");
      processes.get(0).kill();
      write(client, "after");
      assertThat(client.read("before")).contains("before");
    }
  }

  private void awaitSupervisors() {
    for (ServerProcess supervisor : processes.subList(SERVERS, processes.size())) {
      Await.until(
          "the supervisors know the replica and each other",
          WAIT_MILLIS,
          () -> {
            String log = supervisor.output();
            return log.contains("+slave ") && log.split("\\+sentinel ", -1).length >= SUPERVISORS;
          });
    }
  }

  private static void write(SentinelClient client, String key) {
    Await.until(
        "the client writes and reads",
        WAIT_MILLIS,
        () -> {
          client.write(key, key);
          return client.read(key).equals(Optional.of(key));
        });
  }

  @Test
  void lettuce() throws IOException, InterruptedException {
    survivesAFailover(LettuceSentinel::new);
  }

  @Test
  void jedis() throws IOException, InterruptedException {
    survivesAFailover(JedisSentinel::new);
  }

  @Test
  void redisson() throws IOException, InterruptedException {
    survivesAFailover(RedissonSentinel::new);
  }

  @Test
  void redisPy() throws IOException, InterruptedException {
    survivesAFailover(PythonProgram::start);
  }

  @Test
  void ioredis() throws IOException, InterruptedException {
    survivesAFailover(setup -> NodeProgram.start("ioredis.js", setup));
  }

  @Test
  void nodeRedis() throws IOException, InterruptedException {
    survivesAFailover(setup -> NodeProgram.start("node-redis.js", setup));
  }
}
