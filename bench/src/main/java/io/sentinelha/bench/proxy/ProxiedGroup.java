package io.sentinelha.bench.proxy;

import io.sentinelha.bench.support.Certificates;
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
import java.util.function.IntFunction;
import javax.net.SocketFactory;

/** Three servers, three supervisors and proxies, with TLS on all connections or on none. */
public final class ProxiedGroup implements AutoCloseable {
  public static final int TIMEOUT_MILLIS = 60_000;
  private static final String NAME = "bench";
  private static final int NODES = 3;

  private final Path directory;
  private final Optional<Certificates> tls;
  private final SocketFactory sockets;
  private final List<ServerProcess> processes = new ArrayList<>();
  private final List<ServerProcess> supervisors = new ArrayList<>();
  private final List<ServerProcess> proxies = new ArrayList<>();

  public ProxiedGroup(Path directory, Optional<Certificates> tls) throws IOException {
    this.directory = directory;
    this.tls = tls;
    this.sockets =
        tls.isPresent() ? tls.get().clientContext().getSocketFactory() : SocketFactory.getDefault();
  }

  public void start(String launcher, String server, int proxyCount, int clients)
      throws IOException {
    startServers(List.of(server), "maxclients " + (clients + 100));
    startSupervisors(launcher, "none");
    for (int i = 0; i < proxyCount; i++) {
      startProxy(launcher, 0);
    }
    awaitSettled();
  }

  /** Returns the first master. */
  ServerProcess startServers(List<String> program, String settings) throws IOException {
    String all = "save \"\"\nrepl-diskless-sync-delay 0\n" + settings + "\n";
    ServerProcess master = launch(program, port -> listener(port) + all);
    for (int i = 1; i < NODES; i++) {
      launch(program, port -> listener(port) + all + "replicaof 127.0.0.1 " + master.port);
    }
    return master;
  }

  void startSupervisors(String launcher, String writeSafety) throws IOException {
    String settings =
        "sentinel monitor %1$s 127.0.0.1 %2$s 2\nsentinel write-safety %1$s %3$s"
            .formatted(NAME, processes.get(0).port, writeSafety);
    for (int i = 0; i < NODES; i++) {
      supervisors.add(launch(List.of(launcher, "run"), port -> listener(port) + settings));
    }
  }

  ServerProcess startProxy(String launcher, int waitReplicas) throws IOException {
    String section =
        "master %s\nsentinels 127.0.0.1:%s\nwait-replicas %s"
            .formatted(NAME, supervisors.get(0).port, waitReplicas);
    ServerProcess proxy = launch(List.of(launcher, "proxy"), port -> listener(port) + section);
    proxies.add(proxy);
    return proxy;
  }

  /** It stays with the first master. */
  ServerProcess startHaproxy() throws IOException {
    return launch(
        List.of("haproxy", "-db", "-f"),
        port -> RivalProxy.haproxyConfig(port, processes.get(0).port, tls));
  }

  private String listener(int port) {
    return tls.map(files -> files.directives(port)).orElse("bind 127.0.0.1\nport " + port + "\n");
  }

  private ServerProcess launch(List<String> program, IntFunction<String> configForPort)
      throws IOException {
    int port = Ports.free(1).get(0);
    Path own = Files.createDirectory(directory.resolve("port-" + port));
    List<String> command = new ArrayList<>(program);
    command.add(
        Files.writeString(own.resolve("process.conf"), configForPort.apply(port) + "\n")
            .toString());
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
  public RespClient connect(int number) throws IOException {
    return connect(proxies.get(number % proxies.size()));
  }

  RespClient connect(ServerProcess process) throws IOException {
    Socket socket = sockets.createSocket("127.0.0.1", process.port);
    socket.setTcpNoDelay(true);
    return new RespClient(socket, TIMEOUT_MILLIS);
  }

  public void switchOver() throws IOException {
    try (RespClient leader = connect(supervisors.get(0))) {
      String reply = RespClient.text(leader.call("SENTINEL", "SWITCHOVER", NAME));
      if (!reply.equals("OK")) {
        throw new IOException("the switchover failed: " + reply);
      }
    }
  }

  public void awaitSettled() throws IOException {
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
