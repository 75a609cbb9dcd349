package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.SortedMap;

/** What the rest of the supervisor knows. */
public interface Surroundings {

  /** The highest epoch in which this supervisor has voted, for whomever. */
  Epoch voted();

  /** Whether an election or a failover is under way. */
  boolean isFailingOver();

  /** The most votes that the quorum of any master asks for. */
  int highestQuorum();

  /** What this supervisor would bring into a new cluster. */
  SortedMap<String, String> shared();

  /** When this supervisor started, by the clock on the wall. */
  long born();

  /** The host at which it serves clients; empty when it does not know. */
  String host();

  int port();
}
