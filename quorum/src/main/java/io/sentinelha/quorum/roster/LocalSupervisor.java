package io.sentinelha.quorum.roster;

import io.sentinelha.quorum.Epoch;
import java.util.SortedMap;

/** What the membership state machine needs to know about the rest of its supervisor. */
public interface LocalSupervisor {

  /** The highest epoch in which this supervisor has voted, for any master. */
  Epoch voted();

  /** Whether an election or a failover is in progress. */
  boolean isFailingOver();

  /** The highest quorum configured for any master. */
  int highestQuorum();

  /** The settings that this supervisor would bring into a new cluster. */
  SortedMap<String, String> shared();

  /** The wall-clock time at which this supervisor started. */
  long startTime();

  /** The host at which it serves clients; empty if unknown. */
  String host();

  int port();
}
