package io.sentinelha.core.engine.account;

import io.sentinelha.core.engine.Account.Cause;
import io.sentinelha.core.engine.Account.Moment;
import io.sentinelha.core.engine.Account.What;
import io.sentinelha.core.engine.EngineTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The timeline of one outage of a master: which supervisors saw it as down, and when. It is
 * included in the record of every failover attempt during that outage.
 */
final class OutageLog {

  private static final int MAX_ENTRIES = 100;

  private final List<Moment> moments = new ArrayList<>();
  private final Map<String, Boolean> peerReports = new LinkedHashMap<>();
  private Cause cause = Cause.UNSEEN;
  private long lastSignOfLife = EngineTime.NEVER;

  /** Whether nothing was logged since the last outage ended. */
  boolean isEmpty() {
    return moments.isEmpty();
  }

  List<Moment> moments() {
    return moments;
  }

  /** Why this supervisor marked the master as down; {@link Cause#UNSEEN} if it did not. */
  Cause cause() {
    return cause;
  }

  long lastSignOfLife() {
    return lastSignOfLife;
  }

  void begin(Cause why, long lastReply) {
    cause = why;
    lastSignOfLife = lastReply;
  }

  /** Stores a peer's down report; returns whether it differs from its previous one. */
  boolean peerReportChanged(String peer, boolean down) {
    boolean before = peerReports.getOrDefault(peer, false);
    peerReports.put(peer, down);
    return down != before;
  }

  boolean has(What what, String subject, String details) {
    return moments.stream().anyMatch(m -> m.equals(new Moment(m.at(), what, subject, details)));
  }

  /** Returns false if the timeline is full. */
  boolean note(long now, What what, String subject, String details) {
    if (moments.size() >= MAX_ENTRIES) {
      return false;
    }
    moments.add(new Moment(now, what, subject, details));
    return true;
  }

  void reset() {
    moments.clear();
    peerReports.clear();
    cause = Cause.UNSEEN;
    lastSignOfLife = EngineTime.NEVER;
  }
}
