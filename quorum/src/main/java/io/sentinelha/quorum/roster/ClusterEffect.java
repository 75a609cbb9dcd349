package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * An effect that {@link ClusterNode} asks its caller to carry out. {@link ClusterNode#saved()} must
 * be on disk before an effect leaves the supervisor.
 */
public sealed interface ClusterEffect {

  record Send(NodeName to, Envelope letter) implements ClusterEffect {}

  /**
   * The result of a command.
   *
   * @param refusal empty on success
   * @param text the error message; may be empty
   */
  record Answer(long request, Optional<ClusterError> refusal, String text)
      implements ClusterEffect {}

  /**
   * A new roster is in force.
   *
   * @param isReset whether this node changed or left its cluster, which discards the shared
   *     settings
   */
  record Installed(Roster roster, boolean isReset) implements ClusterEffect {}

  /** An event to log and publish. */
  record Announce(String event, String text) implements ClusterEffect {}
}
