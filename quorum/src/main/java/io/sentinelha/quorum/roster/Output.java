package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * An effect that {@link ClusterNode} asks its caller to carry out. {@link ClusterNode#saved()} must
 * be on disk before an effect leaves the supervisor.
 */
public sealed interface Output {

  record Send(NodeName to, Letter letter) implements Output {}

  /**
   * The result of a command.
   *
   * @param refusal empty on success
   * @param words the error message; may be empty
   */
  record Answer(long request, Optional<Refusal> refusal, String words) implements Output {}

  /**
   * A new roster is in force.
   *
   * @param anew whether this node changed or left its cluster, which discards the shared settings
   */
  record Installed(Roster roster, boolean anew) implements Output {}

  /** An event to log and publish. */
  record News(String event, String words) implements Output {}
}
