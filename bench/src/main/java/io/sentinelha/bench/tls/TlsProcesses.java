package io.sentinelha.bench.tls;

import io.sentinelha.bench.proxy.RivalProxy;
import io.sentinelha.bench.support.Certificates;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts processes that use only TLS, and waits until they answer. */
record TlsProcesses(Certificates certificates, Path directory) {

  static final String MASTER = "bench";

  private static final int START_MILLIS = 60_000;

  ServerProcess server(List<String> program) throws IOException {
    int port = freePort();
    return start(program, List.of(), certificates.directives(port) + "save \"\"\n", port);
  }

  /**
   * @param options follow the configuration file
   */
  ServerProcess supervisor(List<String> program, List<String> options, int master)
      throws IOException {
    int port = freePort();
    String monitor = "sentinel monitor %s 127.0.0.1 %s 1\n".formatted(MASTER, master);
    return start(program, options, certificates.directives(port) + monitor, port);
  }

  ServerProcess proxy(List<String> program, int supervisor) throws IOException {
    int port = freePort();
    String section = "master %s\nsentinels 127.0.0.1:%s\n".formatted(MASTER, supervisor);
    return start(program, List.of(), certificates.directives(port) + section, port);
  }

  ServerProcess haproxy(int master) throws IOException {
    int port = freePort();
    String config = RivalProxy.haproxyConfig(port, master, Optional.of(certificates));
    return start(List.of("haproxy", "-db", "-f"), List.of(), config, port);
  }

  private static int freePort() throws IOException {
    return Ports.free(1).get(0);
  }

  private ServerProcess start(List<String> program, List<String> options, String config, int port)
      throws IOException {
    Path own = Files.createTempDirectory(directory, "port-" + port + "-");
    List<String> command = new ArrayList<>(program);
    command.add(Files.writeString(own.resolve("process.conf"), config).toString());
    command.addAll(options);
    ServerProcess process = ServerProcess.start(command, own, "process", port);
    try {
      Await.until(String.join(" ", command) + " answers", START_MILLIS, () -> answers(port));
      return process;
    } catch (RuntimeException e) {
      process.close();
      throw e;
    }
  }

  private boolean answers(int port) throws IOException {
    List<String> command = new ArrayList<>(List.of("redis-cli", "-p", Integer.toString(port)));
    command.addAll(certificates.clientOptions());
    command.add("PING");
    Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .startsWith("PONG");
  }
}
