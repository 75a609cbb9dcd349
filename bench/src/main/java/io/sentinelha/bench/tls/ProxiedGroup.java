package io.sentinelha.bench.tls;

import io.sentinelha.group.Await;
import io.sentinelha.group.Ports;
import io.sentinelha.group.ServerProcess;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.SocketFactory;

/** Three servers, three supervisors and proxies, with TLS on all connections or on none. */
final class ProxiedGroup implements AutoCloseable {
  static final int TIMEOUT_MILLIS = 60_000;
  private static final String NAME = "bench";
  private static final int NODES = 3;

  private final Path directory;
  private final Optional<Certificates> tls;
  private final SocketFactory sockets;
  private final List<ServerProcess> processes = new ArrayList<>();
  private final List<ServerProcess> supervisors = new ArrayList<>();
  private final List<ServerProcess> proxies = new ArrayList<>();

  ProxiedGroup(Path directory, Optional<Certificates> tls) throws IOException {
    this.directory = directory;
    this.tls = tls;
    this.sockets =
        tls.isPresent() ? tls.get().clientContext().getSocketFactory() : SocketFactory.getDefault();
  }

  void start(String launcher, String server, int proxyCount, int clients) throws IOException {
    String settings = "save \"\"\nrepl-diskless-sync-delay 0\nmaxclients " + (clients + 100) + "\n";
    int master = launch(settings, server).port;
    for (int i = 1; i < NODES; i++) {
      launch(settings + "replicaof 127.0.0.1 " + master, server);
    }
    for (int i = 0; i < NODES; i++) {
      supervisors.add(
          launch("sentinel monitor %s 127.0.0.1 %s 2".formatted(NAME, master), launcher, "run"));
    }
    for (int i = 0; i < proxyCount; i++) {
      proxies.add(
          launch(
              "master %s\nsentinels 127.0.0.1:%s".formatted(NAME, supervisors.get(0).port),
              launcher,
              "proxy"));
    }
    awaitSettled();
  }

  private ServerProcess launch(String settings, String... program) throws IOException {
    int port = Ports.free(1).get(0);
    Path own = Files.createDirectory(directory.resolve("port-" + port));
    String listener =
        tls.map(files -> files.directives(port)).orElse("bind 127.0.0.1\nport " + port + "\n");
    List<String> command = new ArrayList<>(List.of(program));
    command.add(
        Files.writeString(own.resolve("process.conf"), listener + settings + "\n").toString());
    ServerProcess process = ServerProcess.start(command, own, "process", port);
    processes.add(process);
    Await.until(
        String.join(" ", command) + " answers",
        TIMEOUT_MILLIS,
        () -> {
          try (RespClient client = connect(process)) {
            return RespClient.text(client.call("PING")).equals("PONG");
          }
        });
    return process;
  }

  /** Consecutive numbers lead to different proxies. */
  RespClient connect(int number) throws IOException {
    return connect(proxies.get(number % proxies.size()));
  }

  private RespClient connect(ServerProcess process) throws IOException {
    Socket socket = sockets.createSocket("127.0.0.1", process.port);
    socket.setTcpNoDelay(true);
    return new RespClient(socket, TIMEOUT_MILLIS);
  }

  void switchOver() throws IOException {
    try (RespClient leader = connect(supervisors.get(0))) {
      String reply = RespClient.text(leader.call("SENTINEL", "SWITCHOVER", NAME));
      if (!reply.equals("OK")) {
        throw new IOException("the switchover failed: " + reply);
      }
    }
  }

  void awaitSettled() throws IOException {
    try (RespClient leader = connect(supervisors.get(0))) {
      Await.until("the group is ready for a switchover", TIMEOUT_MILLIS, () -> isSettled(leader));
    }
  }

  private boolean isSettled(RespClient leader) throws IOException {
    Map<String, String> master = RespClient.toMap(leader.call("SENTINEL", "MASTER", NAME));
    long linked =
        RespClient.elements(leader.call("SENTINEL", "REPLICAS", NAME)).stream()
            .map(RespClient::toMap)
            .filter(replica -> "ok".equals(replica.get("master-link-status")))
            .count();
    return "master".equals(master.get("flags"))
        && Integer.toString(NODES - 1).equals(master.get("num-other-sentinels"))
        && linked == NODES - 1
        && RespClient.elements(leader.call("SENTINEL", "PROXY", "LIST", NAME)).size()
            == proxies.size();
  }

  @Override
  public void close() {
    processes.forEach(ServerProcess::close);
  }
}
