package io.sentinelha.core.membership;

import io.sentinelha.core.bus.ClusterBus;
import io.sentinelha.quorum.roster.Envelope;
import io.sentinelha.quorum.roster.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Encodes and decodes membership messages for the bus, and disconnects idle nodes. */
final class EnvelopeTransport {

  /** Far longer than the intervals of heartbeats and discovery probes. */
  static final long IDLE_MILLIS = 60_000;

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private final BiConsumer<NodeName, byte[]> send;
  private final Consumer<NodeName> disconnect;
  private final Map<NodeName, Long> lastWritten = new HashMap<>();

  EnvelopeTransport(BiConsumer<NodeName, byte[]> send, Consumer<NodeName> disconnect) {
    this.send = send;
    this.disconnect = disconnect;
  }

  void send(NodeName to, Envelope envelope, long now) {
    byte[] message = ClusterJson.MAPPER.writeValueAsBytes(envelope);
    if (message.length > ClusterBus.MAX_MESSAGE_BYTES) {
      log.error(
          "Cannot send the cluster's masters to {}: {} bytes exceed the limit of {}",
          to,
          message.length,
          ClusterBus.MAX_MESSAGE_BYTES);
    } else if (!to.equals(envelope.from().name())) {
      lastWritten.put(to, now);
      send.accept(to, message);
    }
  }

  /** Disconnects nodes that are no longer sent anything, such as removed members. */
  void dropIdle(long now) {
    for (NodeName node : Map.copyOf(lastWritten).keySet()) {
      if (now - lastWritten.getOrDefault(node, now) >= IDLE_MILLIS) {
        lastWritten.remove(node);
        disconnect.accept(node);
      }
    }
  }

  /** Empty if the message is malformed or names another sender. Thread-safe. */
  static Optional<Envelope> read(NodeName from, byte[] message) {
    try {
      return Optional.ofNullable(ClusterJson.MAPPER.readValue(message, Envelope.class))
          .filter(envelope -> envelope.from().name().equals(from));
    } catch (JacksonException | IllegalArgumentException e) {
      log.warn("Ignoring a malformed cluster message from {}: {}", from, e.toString());
      return Optional.empty();
    }
  }
}
