package io.sentinelha.quorum.roster;

/** Why somebody is no longer a member. */
public enum Removal {
  /** It wanted to go. */
  LEFT,
  /** Somebody ordered it. */
  FORCED,
  /** It was down for too long: it may come back by itself. */
  CLEANED,
  /** Another one took its name: the disk was lost. */
  REPLACED
}
