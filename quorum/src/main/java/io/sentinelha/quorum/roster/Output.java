package io.sentinelha.quorum.roster;

import java.util.Optional;

/**
 * What is to be done, in this order. What {@link ClusterNode#saved()} says must be on disk before
 * any of it leaves the supervisor.
 */
public sealed interface Output {

  record Send(NodeName to, Letter letter) implements Output {}

  /**
   * The end of a command.
   *
   * @param refusal empty when it was carried out
   * @param words for a person; may be empty
   */
  record Answer(long request, Optional<Refusal> refusal, String words) implements Output {}

  /**
   * Another list counts from now on.
   *
   * @param anew whether it is another cluster's, or none: everything that the old one brought goes
   */
  record Installed(Roster roster, boolean anew) implements Output {}

  /** Something worth an event. */
  record News(String event, String words) implements Output {}
}
