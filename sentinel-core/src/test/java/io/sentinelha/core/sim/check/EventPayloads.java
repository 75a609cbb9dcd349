package io.sentinelha.core.sim.check;

import io.sentinelha.core.engine.Endpoint;
import io.sentinelha.core.engine.Notice;

/** Extracts the master name and the node address from an event's payload. */
final class EventPayloads {

  private EventPayloads() {}

  /**
   * The master's name: the token after {@code master} or {@code @}, or the first token of {@code
   * +switch-master}.
   */
  static String group(Notice notice) {
    String[] words = notice.details().split(" ", -1);
    for (int i = 0; i + 1 < words.length; i++) {
      if (words[i].equals("@")) {
        return words[i + 1];
      }
    }
    return words[0].equals("master") ? words[1] : words[0];
  }

  /** The node's address, from a payload such as {@code slave name ip port ...}. */
  static Endpoint node(Notice notice) {
    String[] words = notice.details().split(" ", -1);
    return new Endpoint(words[2], Integer.parseInt(words[3]));
  }
}
