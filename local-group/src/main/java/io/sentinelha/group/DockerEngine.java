package io.sentinelha.group;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.testcontainers.DockerClientFactory;

/** Connects to the local Docker engine, and removes containers left by killed test runs. */
public final class DockerEngine {

  /** Label on everything that a test run creates; the value is its process ID. */
  private static final String OWNER = "io.sentinelha.owner";

  /** Label with the PID namespace of that ID, since containerized jobs may share one engine. */
  private static final String PID_NAMESPACE = "io.sentinelha.pid-namespace";

  private DockerEngine() {}

  /** Returns a Docker client, or throws IllegalStateException if no engine is running. */
  public static DockerClient client() {
    if (!DockerClientFactory.instance().isDockerAvailable()) {
      throw new IllegalStateException(
          "no Docker engine answers: start one (in a checkout: .ci/ensure-docker, as root)");
    }
    return DockerClientFactory.instance().client();
  }

  /** Returns the labels for this run's containers and networks. */
  public static Map<String, String> labels() {
    return Map.of(
        OWNER, Long.toString(ProcessHandle.current().pid()), PID_NAMESPACE, pidNamespace());
  }

  private static String pidNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
    } catch (IOException e) {
      return ""; // Not Linux.
    }
  }

  /** Removes the containers and networks of test runs whose process no longer exists. */
  public static void removeLeftovers() {
    DockerClient client = client();
    List<String> any = List.of(OWNER);
    for (Container container :
        client.listContainersCmd().withShowAll(true).withLabelFilter(any).exec()) {
      if (isOrphan(container.getLabels())) {
        remove(client, container.getId());
      }
    }
    for (Network network : client.listNetworksCmd().exec()) {
      if (isOrphan(network.getLabels())) {
        client.removeNetworkCmd(network.getId()).exec();
      }
    }
  }

  /** Force-removes a container and its volumes. */
  public static void remove(DockerClient client, String container) {
    try {
      client.removeContainerCmd(container).withForce(true).withRemoveVolumes(true).exec();
    } catch (NotFoundException e) {
      assert !container.isEmpty(); // Another process removed it first.
    }
  }

  private static boolean isOrphan(Map<String, String> labels) {
    String owner = labels.get(OWNER);
    return owner != null
        && pidNamespace().equals(labels.get(PID_NAMESPACE))
        && ProcessHandle.of(Long.parseLong(owner)).isEmpty();
  }
}
