package io.sentinelha.core.bus;

import io.sentinelha.core.cluster.ClusterSettings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What the listener says to a caller that has proved that it knows the secret. Anybody else is only
 * told {@link #REFUSED}.
 *
 * @param outcome whether they can talk, or what differs
 * @param own what the listener has there instead
 */
record Verdict(Outcome outcome, String own) {

  /** The whole frame for a caller that has not proved it: nothing. */
  static final byte[] REFUSED = {};

  /** Whether two nodes can talk. */
  enum Outcome {
    WELCOME(0),
    OTHER_VERSION(1),
    OTHER_CLUSTER(2),
    OTHER_NAME(3);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    /** What a later version may add can only be about versions. */
    private static Outcome of(int code) {
      return Arrays.stream(values())
          .filter(outcome -> outcome.code == code)
          .findFirst()
          .orElse(OTHER_VERSION);
    }
  }

  static Verdict on(Greeting greeting, ClusterSettings settings) {
    if (greeting.version() != Greeting.VERSION) {
      return new Verdict(Outcome.OTHER_VERSION, Integer.toString(Greeting.VERSION));
    }
    if (!greeting.cluster().equals(settings.name())) {
      return new Verdict(Outcome.OTHER_CLUSTER, settings.name());
    }
    if (!greeting.to().equals(Greeting.hash(settings.self()))) {
      return new Verdict(Outcome.OTHER_NAME, settings.self().toString());
    }
    return new Verdict(Outcome.WELCOME, "");
  }

  boolean isWelcome() {
    return outcome == Outcome.WELCOME;
  }

  byte[] toBytes() {
    byte[] text = own.getBytes(StandardCharsets.UTF_8);
    byte[] all = new byte[1 + text.length];
    all[0] = (byte) outcome.code;
    System.arraycopy(text, 0, all, 1, text.length);
    return all;
  }

  /**
   * Reads one that the listener has proved to be its own.
   *
   * @param bytes at least one
   */
  static Verdict read(byte[] bytes) {
    String own = new String(Arrays.copyOfRange(bytes, 1, bytes.length), StandardCharsets.UTF_8);
    return new Verdict(Outcome.of(bytes[0]), own);
  }
}
