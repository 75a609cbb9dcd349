package io.sentinelha.it.chaos;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import io.sentinelha.group.Await;
import io.sentinelha.group.DockerEngine;
import io.sentinelha.resp.RespValue;
import io.sentinelha.resp.client.RespClient;
import java.io.IOException;
import java.util.Objects;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** A bundled server with default JVM options, in a container with a memory limit and no swap. */
final class LimitedServer implements AutoCloseable {

  static final int PORT = 6379;

  private static final int PATIENCE_MILLIS = 120_000;

  final String name;
  private final GenericContainer<?> container;
  private String address = "";

  LimitedServer(String name, String image, long bytes) {
    this.name = name;
    container = new GenericContainer<>(DockerImageName.parse(image));
    container.withLabels(DockerEngine.labels());
    container.withEnv("SENTINEL_JAVA_OPTS", System.getenv().getOrDefault("STRESS_JAVA_OPTS", ""));
    container.withCommand("server --bind 0.0.0.0 --protected-mode no --enable-debug-command yes");
    container.withCreateContainerCmdModifier(
        command -> command.getHostConfig().withMemory(bytes).withMemorySwap(bytes));
  }

  void start() {
    container.start();
    var networks = container.getContainerInfo().getNetworkSettings().getNetworks();
    address = Objects.requireNonNull(networks.values().iterator().next().getIpAddress());
    Await.until(name + " answers", PATIENCE_MILLIS, () -> text("PING").equals("PONG"));
  }

  String address() {
    return address;
  }

  RespClient connect() throws IOException {
    return new RespClient(address, PORT, PATIENCE_MILLIS);
  }

  RespValue call(String line) throws IOException {
    try (RespClient client = connect()) {
      client.send(line.split(" "));
      return client.receive(PATIENCE_MILLIS);
    }
  }

  String text(String line) throws IOException {
    return RespClient.text(call(line));
  }

  String info(String field) throws IOException {
    return RespClient.info(call("INFO")).getOrDefault(field, "");
  }

  /** Whether it runs, or else how it ended. */
  String state() {
    ContainerState state = container.getCurrentContainerInfo().getState();
    if (Boolean.TRUE.equals(state.getRunning())) {
      return "running";
    }
    return Boolean.TRUE.equals(state.getOOMKilled())
        ? "killed at its memory limit"
        : "exited with status " + state.getExitCodeLong();
  }

  String output() {
    return container.getLogs();
  }

  @Override
  public void close() {
    container.stop();
  }
}
