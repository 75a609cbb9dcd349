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

/** The Docker engine of this machine. */
public final class DockerEngine {

  /** On everything that a test run makes; the value is the process id of the run. */
  private static final String OWNER = "io.sentinelha.owner";

  /** Where that id counts: jobs in containers of their own may share one engine. */
  private static final String HOME = "io.sentinelha.pid-namespace";

  private DockerEngine() {}

  /**
   * A client of the engine.
   *
   * @throws IllegalStateException if none answers, with what to do about it
   */
  public static DockerClient client() {
    if (!DockerClientFactory.instance().isDockerAvailable()) {
      throw new IllegalStateException(
          "no Docker engine answers: start one (in a checkout: .ci/ensure-docker, as root)");
    }
    return DockerClientFactory.instance().client();
  }

  /** Labels for what this run makes. */
  public static Map<String, String> labels() {
    return Map.of(OWNER, Long.toString(ProcessHandle.current().pid()), HOME, pidNamespace());
  }

  private static String pidNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
    } catch (IOException e) {
      return ""; // Not Linux.
    }
  }

  /** Removes what runs that were killed have left. Those that still work keep theirs. */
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

  /** Removes a container in whatever state, with its volumes. */
  public static void remove(DockerClient client, String container) {
    try {
      client.removeContainerCmd(container).withForce(true).withRemoveVolumes(true).exec();
    } catch (NotFoundException e) {
      assert !container.isEmpty(); // Somebody else was faster.
    }
  }

  private static boolean isOrphan(Map<String, String> labels) {
    String owner = labels.get(OWNER);
    return owner != null
        && pidNamespace().equals(labels.get(HOME))
        && ProcessHandle.of(Long.parseLong(owner)).isEmpty();
  }
}
