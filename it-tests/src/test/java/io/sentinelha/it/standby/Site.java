package io.sentinelha.it.standby;

import static io.sentinelha.it.Waits.WAIT_MILLIS;
import static io.sentinelha.it.Waits.until;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.Product;
import io.sentinelha.it.Standalone;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Three supervisors or Sentinels that can watch several groups, or none for a lone server. */
final class Site implements AutoCloseable {

  /** Of the default user, on every process of every site. */
  static final String PASSWORD = "secret-of-default";

  final Path directory;
  final List<ServerProcess> supervisors = new ArrayList<>();
  final Optional<TestAuthority> certificate;
  private final List<String> program;

  private Site(Path directory, List<String> program, Optional<TestAuthority> certificate) {
    this.directory = directory;
    this.program = program;
    this.certificate = certificate;
  }

  static Site unsupervised(Path directory) {
    return new Site(directory, List.of(), Optional.empty());
  }

  static Site supervised(Path directory) throws IOException {
    return start(directory, Product.SUPERVISOR, Optional.empty());
  }

  /** Returns before the processes answer, so that several sites can start at once. */
  static Site start(
      Path directory, List<String> program, Optional<TestAuthority> certificate, String... lines)
      throws IOException {
    Site site = new Site(directory, program, certificate);
    for (int i = 0; i < 3; i++) {
      site.supervisors.add(
          site.launch(directory.resolve("supervisor" + i), program, List.of(lines)));
    }
    return site;
  }

  boolean hasSupervisors() {
    return program.equals(Product.SUPERVISOR);
  }

  ServerProcess launch(Path home, List<String> command, List<String> lines) throws IOException {
    String[] all =
        Stream.concat(Stream.of("requirepass " + PASSWORD), lines.stream()).toArray(String[]::new);
    return certificate.isPresent()
        ? Standalone.startWithTls(home, command, certificate.get(), all)
        : Standalone.start(home, command, all);
  }

  /** Also keeps a stall of the machine from suspending failovers. */
  void awaitSupervisors() throws IOException {
    for (ServerProcess supervisor : supervisors) {
      awaitReady(supervisor);
      ok(supervisor, "SENTINEL DEBUG tilt-period 1 tilt-trigger " + Product.PATIENT_MILLIS);
    }
  }

  void awaitReady(ServerProcess process) {
    until("port " + process.port + " answers", () -> text(process, "PING").equals("PONG"));
  }

  List<Integer> supervisorPorts() {
    return supervisors.stream().map(ServerProcess::port).toList();
  }

  RespClient connect(int port) throws IOException {
    Socket socket = RespClient.connect("127.0.0.1", port, WAIT_MILLIS);
    try {
      if (certificate.isPresent()) {
        socket =
            certificate
                .get()
                .context(certificate.get())
                .getSocketFactory()
                .createSocket(socket, "127.0.0.1", port, true);
      }
      RespClient client = new RespClient(socket, WAIT_MILLIS);
      String reply = RespClient.text(client.call("AUTH", PASSWORD));
      if (!reply.equals("OK")) {
        throw new IOException(port + " replied to AUTH: " + reply);
      }
      return client;
    } catch (IOException | GeneralSecurityException e) {
      socket.close();
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Sends a command whose arguments are separated by spaces. */
  RespValue call(ServerProcess process, String line) throws IOException {
    try (RespClient client = connect(process.port)) {
      return client.call(line.split(" "));
    }
  }

  String text(ServerProcess process, String line) throws IOException {
    return RespClient.text(call(process, line));
  }

  String info(ServerProcess process, String field) throws IOException {
    return RespClient.info(call(process, "INFO")).getOrDefault(field, "");
  }

  void ok(ServerProcess process, String line) throws IOException {
    String reply = text(process, line);
    if (!reply.equals("OK")) {
      throw new IOException(process.port + " replied to " + line + ": " + reply);
    }
  }

  @Override
  public void close() {
    supervisors.forEach(ServerProcess::close);
  }
}
