package io.sentinelha.bench.proxy;

import io.sentinelha.bench.support.Certificates;
import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts the proxies to compare with, untuned, in front of one fixed server. */
public final class RivalProxy {

  private RivalProxy() {}

  static ServerProcess haproxy(Path directory, int server) throws IOException {
    int port = Ports.free(1).get(0);
    String config = haproxyConfig(port, server, Optional.empty());
    return start("haproxy", List.of("-db", "-f"), config, directory, port);
  }

  /** With certificates, both sides use TLS. */
  public static String haproxyConfig(int port, int server, Optional<Certificates> tls) {
    return """
    listen redis
      mode tcp
      bind 127.0.0.1:%s %s
      timeout connect 5s
      timeout client 1m
      timeout server 1m
      server master 127.0.0.1:%s %s
    """
        .formatted(
            port,
            tls.map(files -> tlsOptions(files, files.mutual())).orElse(""),
            server,
            tls.map(files -> tlsOptions(files, true)).orElse(""));
  }

  private static String tlsOptions(Certificates files, boolean verifies) {
    return "ssl crt \"%s\" ca-file \"%s\" verify %s"
        .formatted(files.bundle(), files.authority(), verifies ? "required" : "none");
  }

  static ServerProcess twemproxy(Path directory, int server) throws IOException {
    List<Integer> ports = Ports.free(2);
    String config =
        """
        redis:
          listen: 127.0.0.1:%s
          redis: true
          servers:
            - 127.0.0.1:%s:1
        """
            .formatted(ports.get(0), server);
    List<String> options =
        List.of(
            "--output=" + directory.resolve("twemproxy.log"),
            "--stats-addr=127.0.0.1",
            "--stats-port=" + ports.get(1),
            "-c");
    return start("nutcracker", options, config, directory, ports.get(0));
  }

  /** The last option takes the configuration file. */
  private static ServerProcess start(
      String program, List<String> options, String config, Path directory, int port)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(options);
    command.add(Files.writeString(directory.resolve(program + ".conf"), config).toString());
    try {
      ServerProcess proxy = ServerProcess.start(command, directory, program, port);
      Await.ready(port);
      return proxy;
    } catch (IOException e) {
      throw new IOException(
          program + " cannot be started: install that package, and put /usr/sbin on the PATH", e);
    }
  }
}
