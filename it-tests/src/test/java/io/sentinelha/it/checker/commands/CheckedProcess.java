package io.sentinelha.it.checker.commands;

import io.sentinelha.group.ServerProcess;
import io.sentinelha.it.checker.RuleViolation;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A data node, supervisor or proxy of a run, with its own directory. */
final class CheckedProcess {

  private static final int EXIT_SECONDS = 60;

  final String name;
  final int port;
  final Path directory;

  private final List<String> command;
  private final Optional<GroupCertificates> tls;
  private Optional<CheckerConnection> shared = Optional.empty();
  private Optional<ServerProcess> process = Optional.empty();

  CheckedProcess(
      String name,
      int port,
      Path directory,
      List<String> command,
      Optional<GroupCertificates> tls) {
    this.name = name;
    this.port = port;
    this.directory = directory;
    this.command = command;
    this.tls = tls;
  }

  /** Ignores SIGXFSZ, so that a limit on the size of files acts like a full disk. */
  void start() throws IOException {
    List<String> line = new ArrayList<>(List.of("sh", "-c", "trap '' XFSZ; exec \"$@\"", "sh"));
    line.addAll(command);
    process = Optional.of(ServerProcess.start(line, directory, name, port));
  }

  boolean isAlive() {
    return process.filter(ServerProcess::isAlive).isPresent();
  }

  long pid() {
    return process.orElseThrow().pid();
  }

  /** Also kills a child that writes a file. */
  void kill() {
    process.ifPresent(ServerProcess::close);
    disconnect();
  }

  void stop() throws IOException, InterruptedException {
    try {
      var _ = process.orElseThrow().terminate(EXIT_SECONDS);
    } catch (IllegalStateException stillRunning) {
      throw new RuleViolation(name + " does not exit on SIGTERM: " + endOfLog());
    }
  }

  long countInLog(String text) throws IOException {
    return process.orElseThrow().output().lines().filter(line -> line.contains(text)).count();
  }

  String endOfLog() throws IOException {
    List<String> lines = process.orElseThrow().output().lines().toList();
    return String.join(" / ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  CheckerConnection connect() throws IOException {
    return new CheckerConnection(port, tls);
  }

  /** Shares one connection, because a TLS handshake for each poll would take most of the time. */
  RespValue call(String... words) throws IOException {
    if (shared.filter(CheckerConnection::isOpen).isEmpty()) {
      disconnect();
      shared = Optional.of(connect());
    }
    return shared.orElseThrow().call(words);
  }

  private void disconnect() {
    shared.ifPresent(CheckerConnection::close);
    shared = Optional.empty();
  }

  String info(String field) throws IOException {
    return RespClient.info(call("INFO")).getOrDefault(field, "");
  }

  long counter(String field) throws IOException {
    return Long.parseLong(info(field));
  }
}
