package io.sentinelha.core.membership;

import io.sentinelha.core.config.OwnFile;
import io.sentinelha.quorum.roster.DurableClusterState;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the JSON file that holds a supervisor's membership state. That state cannot be
 * rediscovered, so a damaged file prevents the start.
 */
public record ClusterFile(OwnFile file) {

  private static final String FORMAT = "sentinel-ha-cluster";
  private static final int VERSION = 1;

  /** Empty if the file does not exist; fails if it is damaged. */
  Optional<DurableClusterState> read() throws IOException {
    Optional<byte[]> content = file.read();
    if (content.isEmpty()) {
      return Optional.empty();
    }
    try {
      JsonNode root = ClusterJson.MAPPER.readTree(content.get());
      if (!root.path("format").asString("").equals(FORMAT)) {
        throw new IOException("\"format\" is not " + FORMAT);
      }
      if (root.path("version").asInt(0) != VERSION) {
        throw new IOException("\"version\" is not " + VERSION + ": another release wrote it");
      }
      if (!root.path("state").isObject()) {
        throw new IOException("it has no \"state\"");
      }
      return Optional.of(
          ClusterJson.MAPPER.treeToValue(root.path("state"), DurableClusterState.class));
    } catch (IOException | JacksonException e) {
      throw new IOException(
          "the cluster file (%s) is damaged: %s".formatted(file.name(), e.getMessage())
              + "; restore it, or delete it and join the cluster again under the same name",
          e);
    }
  }

  /** Replaces the file atomically and durably. */
  void write(DurableClusterState state) throws IOException {
    ObjectNode root = ClusterJson.MAPPER.createObjectNode();
    root.put("format", FORMAT);
    root.put("version", VERSION);
    root.set("state", ClusterJson.MAPPER.valueToTree(state));
    file.write(ClusterJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(root));
  }
}
