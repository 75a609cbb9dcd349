package io.sentinelha.it.proxy;

import static org.awaitility.Awaitility.await;

import io.sentinelha.group.LocalGroup;
import io.sentinelha.group.Node;
import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.ProxyStatus;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.proxy.config.ProxyConfigException;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import io.sentinelha.testkit.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** A proxy in this JVM, in front of a group. */
record RunningProxy(ProxyServer server, int port) implements AutoCloseable {
  static final int TIMEOUT_MILLIS = 60_000;

  static RunningProxy start(LocalGroup<?> group, String... options)
      throws IOException, ProxyConfigException {
    int port = FreePorts.next();
    List<String> arguments = arguments(group, port);
    arguments.addAll(List.of(options));
    RunningProxy proxy = new RunningProxy(ProxyServer.start(ProxyConfig.of(arguments)), port);
    until(() -> proxy.status().available());
    return proxy;
  }

  /** Names one supervisor only; the proxy must find the others. */
  static List<String> arguments(LocalGroup<?> group, int port) {
    List<String> arguments = new ArrayList<>(List.of("--master", LocalGroup.NAME));
    arguments.addAll(List.of("--port", Integer.toString(port), "--hold-timeout", "60000"));
    arguments.addAll(List.of("--server-timeout", "60000"));
    arguments.addAll(List.of("--sentinels", group.sentinelAddresses().get(1)));
    group
        .secrets()
        .ifPresent(s ->
            arguments.addAll(
                List.of("--sentinel-pass", s.supervisor(), "--masterauth", s.server())));
    return arguments;
  }

  static void awaitRegistered(LocalGroup<?> group, int proxies) throws IOException {
    for (Node supervisor : group.supervisors()) {
      try (RespClient client = group.connect(supervisor)) {
        until(() ->
            RespClient.elements(call(client, "SENTINEL", "PROXY", "LIST", LocalGroup.NAME)).size()
                == proxies);
      }
    }
  }

  static void until(Callable<Boolean> condition) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
        .until(condition);
  }

  static RespValue call(RespClient client, String... command) throws IOException {
    client.send(command);
    return client.receive(TIMEOUT_MILLIS);
  }

  RespClient connect() throws IOException {
    return new RespClient(port, TIMEOUT_MILLIS);
  }

  ProxyStatus status() {
    return server.status().get(0);
  }

  @Override
  public void close() {
    server.close();
  }
}
