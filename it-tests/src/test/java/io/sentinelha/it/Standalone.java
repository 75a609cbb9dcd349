package io.sentinelha.it;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ProcessGroup;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts a process that is not part of a {@link ProcessGroup}, in a directory of its own. */
public final class Standalone {

  private Standalone() {}

  /** Starts a data server on a free port, and waits until it answers. */
  public static ServerProcess server(Path home, List<String> program, String... options)
      throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("--port", Integer.toString(port)));
    command.addAll(List.of(options));
    ServerProcess server = ServerProcess.start(command, home, "server", port);
    Await.ready(port);
    return server;
  }

  /** Starts a redis-server that never saves, and waits until it answers. */
  public static ServerProcess redis(Path home, String... options) throws IOException {
    return server(home, List.of("redis-server", "--bind", "127.0.0.1", "--save", ""), options);
  }

  /**
   * Starts a command in which {@code {conf}} stands for a file with these lines and a free port.
   */
  public static ServerProcess start(Path home, List<String> command, String... lines)
      throws IOException {
    int port = Ports.free(1).get(0);
    return start(home, command, port, List.of("port " + port, "bind 127.0.0.1"), lines);
  }

  /** As above, with TLS on the only port. The certificate is also the one that it trusts. */
  public static ServerProcess startWithTls(
      Path home, List<String> command, TestAuthority certificate, String... lines)
      throws IOException {
    int port = Ports.free(1).get(0);
    List<String> listener =
        List.of(
            "bind 127.0.0.1",
            "port 0",
            "tls-port " + port,
            "tls-replication yes",
            "tls-cert-file " + certificate.certificateFile(),
            "tls-key-file " + certificate.keyFile(),
            "tls-ca-cert-file " + certificate.certificateFile());
    return start(home, command, port, listener, lines);
  }

  /** As above, where the caller provides the directives for the port. */
  public static ServerProcess start(
      Path home, List<String> command, int port, List<String> listener, String... lines)
      throws IOException {
    Files.createDirectories(home);
    Files.write(conf(home), Stream.concat(listener.stream(), Stream.of(lines)).toList());
    List<String> words =
        command.stream().map(word -> word.replace("{conf}", conf(home).toString())).toList();
    return ServerProcess.start(words, home, "node", port);
  }

  public static Path conf(Path home) {
    return home.resolve("node.conf");
  }
}
