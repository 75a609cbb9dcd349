package io.sentinelha.proxy.session;

import java.util.List;

/** A request that is in flight alone, because it blocks or changes the session. */
final class ExclusiveRequest {
  private final List<String> arguments;
  private final int expectedReplies;
  private int intermediateReplies;

  /** SUBSCRIBE and its relatives get one reply for each channel. */
  ExclusiveRequest(List<String> arguments, int expectedReplies) {
    this.arguments = arguments;
    this.expectedReplies = expectedReplies;
  }

  List<String> arguments() {
    return arguments;
  }

  /** Counts the current reply and returns true, unless it is the last one. */
  boolean takeIntermediateReply() {
    if (intermediateReplies + 1 >= expectedReplies) {
      return false;
    }
    intermediateReplies++;
    return true;
  }

  boolean isPartlyAnswered() {
    return intermediateReplies > 0;
  }
}
