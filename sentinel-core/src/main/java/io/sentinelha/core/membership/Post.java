package io.sentinelha.core.membership;

import io.sentinelha.core.bus.Bus;
import io.sentinelha.quorum.roster.Letter;
import io.sentinelha.quorum.roster.NodeName;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes and decodes membership messages for the bus, and disconnects idle nodes. */
final class Post {

  /** Far longer than the intervals of heartbeats and discovery probes. */
  static final long IDLE_MILLIS = 60_000;

  private static final Logger log = LoggerFactory.getLogger("sentinel");

  private final BiConsumer<NodeName, byte[]> send;
  private final Consumer<NodeName> hangUp;
  private final Map<NodeName, Long> lastWritten = new HashMap<>();

  Post(BiConsumer<NodeName, byte[]> send, Consumer<NodeName> hangUp) {
    this.send = send;
    this.hangUp = hangUp;
  }

  void send(NodeName to, Letter letter, long now) {
    byte[] message = write(letter);
    if (message.length > Bus.LONGEST_MESSAGE) {
      log.error(
          "Cannot send the cluster's masters to {}: {} bytes exceed the limit of {}",
          to,
          message.length,
          Bus.LONGEST_MESSAGE);
    } else if (!to.equals(letter.from().name())) {
      lastWritten.put(to, now);
      send.accept(to, message);
    }
  }

  /** Disconnects nodes that are no longer sent anything, such as removed members. */
  void dropIdle(long now) {
    for (NodeName node : Map.copyOf(lastWritten).keySet()) {
      if (now - lastWritten.getOrDefault(node, now) >= IDLE_MILLIS) {
        lastWritten.remove(node);
        hangUp.accept(node);
      }
    }
  }

  private static byte[] write(Letter letter) {
    try {
      return Json.MAPPER.writeValueAsBytes(letter);
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode a cluster message", e);
    }
  }

  /** Empty if the message is malformed or names another sender. Thread-safe. */
  static Optional<Letter> read(NodeName from, byte[] message) {
    try {
      return Optional.of(Json.MAPPER.readValue(message, Letter.class))
          .filter(letter -> letter.from().name().equals(from));
    } catch (IOException | IllegalArgumentException e) {
      log.warn("Ignoring a malformed cluster message from {}: {}", from, e.toString());
      return Optional.empty();
    }
  }
}
