package io.sentinelha.group;

import io.sentinelha.proxy.ProxyServer;
import io.sentinelha.proxy.config.ProxyConfig;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Starts the proxies of a test group, and stops them with it. */
final class GroupProxies {

  private final LocalGroup<?> group;
  private final List<Node> started = new CopyOnWriteArrayList<>();

  GroupProxies(LocalGroup<?> group) {
    this.group = group;
  }

  Node startInJvm(List<String> options) throws IOException {
    int port = Ports.free(1).get(0);
    List<String> arguments = arguments(port);
    arguments.addAll(List.of("--shutdown-timeout", "0")); // Node.kill does not wait for clients.
    arguments.addAll(options);
    return awaitReady(
        JvmNode.start(
            nextName(), port, end -> ProxyServer.start(ProxyConfig.of(arguments))::close));
  }

  ServerProcess startProcess(List<String> program, List<String> options, Path directory)
      throws IOException {
    int port = Ports.free(1).get(0);
    List<String> command = new ArrayList<>(program);
    command.add("proxy");
    command.addAll(arguments(port));
    command.addAll(options);
    String name = nextName();
    return awaitReady(ServerProcess.start(command, directory.resolve(name), name, port));
  }

  private String nextName() {
    return "proxy" + started.size();
  }

  private List<String> arguments(int port) {
    List<String> arguments = new ArrayList<>(List.of("--master", LocalGroup.NAME));
    arguments.addAll(List.of("--port", Integer.toString(port)));
    arguments.addAll(List.of("--sentinels", String.join(",", group.sentinelAddresses())));
    group
        .secrets()
        .map(s -> List.of("--sentinel-pass", s.supervisor(), "--masterauth", s.server()))
        .ifPresent(arguments::addAll);
    return arguments;
  }

  private <N extends Node> N awaitReady(N proxy) {
    started.add(proxy);
    group.health.await(
        proxy.name() + " serves clients and is registered",
        LocalGroup.TIMEOUT_MILLIS,
        () -> isReady(proxy));
    return proxy;
  }

  /** Any supervisor may lead the next switchover, and it drains only the proxies that it knows. */
  private boolean isReady(Node proxy) throws IOException {
    try (RespClient client = group.health.connect(proxy)) {
      if (client.call("PING") instanceof RespValue.ErrorReply error) {
        throw new IOException(error.message());
      }
    }
    for (Node supervisor : group.supervisors) {
      if (supervisor.isAlive() && isRegistrationPending(proxy, supervisor)) {
        return false;
      }
    }
    return true;
  }

  private boolean isRegistrationPending(Node proxy, Node supervisor) throws IOException {
    try (RespClient client = group.connect(supervisor)) {
      RespValue list = client.call("SENTINEL", "PROXY", "LIST", LocalGroup.NAME);
      // redis-sentinel has no such command, and never registers a proxy.
      return !(list instanceof RespValue.ErrorReply)
          && RespClient.elements(list).stream()
              .map(entry -> RespClient.toMap(entry).getOrDefault("address", ""))
              .noneMatch(address -> address.endsWith(":" + proxy.port()));
    }
  }

  void close() {
    started.forEach(Node::close);
  }
}
