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

/** A data node or supervisor of a run, with its own directory. */
final class CheckedProcess {

  private static final int EXIT_SECONDS = 60;

  final String name;
  final int port;
  final Path directory;

  private final List<String> command;
  private Optional<ServerProcess> process = Optional.empty();

  CheckedProcess(String name, int port, Path directory, List<String> command) {
    this.name = name;
    this.port = port;
    this.directory = directory;
    this.command = command;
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
  }

  void stop() throws IOException, InterruptedException {
    try {
      var unused = process.orElseThrow().terminate(EXIT_SECONDS);
    } catch (IllegalStateException stillRunning) {
      throw new RuleViolation(name + " does not exit on SIGTERM: " + endOfLog());
    }
  }

  String endOfLog() throws IOException {
    List<String> lines = process.orElseThrow().output().lines().toList();
    return String.join(" / ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  /** Each use has a new connection, because the server may close idle ones. */
  CheckerConnection connect() throws IOException {
    return new CheckerConnection(port);
  }

  RespValue call(String... words) throws IOException {
    try (CheckerConnection connection = connect()) {
      return connection.call(words);
    }
  }

  String info(String field) throws IOException {
    return RespClient.info(call("INFO")).getOrDefault(field, "");
  }

  long counter(String field) throws IOException {
    return Long.parseLong(info(field));
  }
}
