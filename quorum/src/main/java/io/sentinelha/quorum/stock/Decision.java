package io.sentinelha.quorum.stock;

import java.util.List;

/** What a leader does with the servers that it has fenced. */
public sealed interface Decision {

  record Promote(String server, Proof proof) implements Decision {}

  /**
   * The source has a proof, but is not eligible, or cannot rewrite its file. It feeds the target
   * while it refuses writes, and then the leader fences both and decides again.
   */
  record Copy(String source, String target) implements Decision {}

  /** The wait can end without an operator, when these servers answer or are ready. */
  record Wait(Obstacle obstacle, List<String> servers) implements Decision {}

  /** No answer would help. All copies are kept, and an operator must choose among these servers. */
  record AskOperator(Obstacle obstacle, List<String> servers) implements Decision {}
}
