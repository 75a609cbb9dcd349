package io.sentinelha.core.bus;

import io.sentinelha.core.cluster.ClusterSettings;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The listener's handshake reply to an authenticated node: accepted, or which setting differs.
 *
 * @param own the listener's value of the setting that differs
 */
record HandshakeReply(Outcome outcome, String own) {

  /** The empty frame sent instead to a node that failed to authenticate. */
  static final byte[] REFUSED = {};

  enum Outcome {
    WELCOME(0),
    OTHER_VERSION(1),
    OTHER_CLUSTER(2),
    OTHER_NAME(3);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    /** An unknown code comes from a later protocol version. */
    private static Outcome of(int code) {
      return Arrays.stream(values())
          .filter(outcome -> outcome.code == code)
          .findFirst()
          .orElse(OTHER_VERSION);
    }
  }

  static HandshakeReply on(HandshakeRequest greeting, ClusterSettings settings) {
    if (greeting.version() != HandshakeRequest.VERSION) {
      return new HandshakeReply(Outcome.OTHER_VERSION, Integer.toString(HandshakeRequest.VERSION));
    }
    if (!greeting.cluster().equals(settings.name())) {
      return new HandshakeReply(Outcome.OTHER_CLUSTER, settings.name());
    }
    if (!greeting.to().equals(HandshakeRequest.hash(settings.self()))) {
      return new HandshakeReply(Outcome.OTHER_NAME, settings.self().toString());
    }
    return new HandshakeReply(Outcome.WELCOME, "");
  }

  boolean isAccepted() {
    return outcome == Outcome.WELCOME;
  }

  byte[] toBytes() {
    byte[] text = own.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + text.length).put((byte) outcome.code).put(text).array();
  }

  /** Decodes a reply of at least one byte whose proof has been checked. */
  static HandshakeReply read(byte[] bytes) {
    String own = new String(Arrays.copyOfRange(bytes, 1, bytes.length), StandardCharsets.UTF_8);
    return new HandshakeReply(Outcome.of(bytes[0]), own);
  }
}
