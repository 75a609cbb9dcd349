package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.view.Position;
import java.util.Map;

/** Whether the head may replicate from the source now. */
public sealed interface SyncVerdict permits SyncVerdict.Allowed, SyncVerdict.Refused {

  /**
   * It may use this server.
   *
   * @param least what a snapshot from it must have
   */
  record Allowed(SourceServer server, Position least) implements SyncVerdict {

    /**
     * Checks the role on the sync's own connection. A replica that has been promoted since its INFO
     * may have a guard, which the link would satisfy.
     */
    public boolean admitsRole(boolean isMaster) {
      return !isMaster || server.isMaster();
    }

    /** Checks the reply to PSYNC, because the server may have been emptied since its INFO. */
    public boolean admitsSnapshot(Position snapshot) {
      return snapshot.history().equals(least.history()) && snapshot.offset() >= least.offset();
    }
  }

  /** Why it may not. */
  enum Refused implements SyncVerdict {
    NO_SERVER(false, "the source has no replica whose link is up, and no master without a guard"),
    NO_MASTER(false, "the source's master does not answer, or is a replica"),
    BEHIND(false, "the source's servers have not caught up with the standby"),
    UNSEEN(false, "the supervisors have not seen the head's last writes yet"),
    OLD_SURVEY(false, "the link has not surveyed the source since the head asked"),
    STOPPED(true, "a switchover has stopped the source, and the head may have newer data"),
    UNKNOWN(true, "neither the head nor the supervisors know where the standby's data came from"),
    UNRELATED(true, "the source has none of the standby's replication IDs"),
    UNPROVEN(
        true,
        "the source has a new replication ID, and the standby has restarted without its last offset"),
    REPLACED(
        true, "the source has restarted or was replaced since 'follow --discard' showed its data"),
    OLDER(true, "the source has lost writes that the standby has, and no failover explains that");

    private static final String DOUBT = "link-cannot-tell";

    private final boolean isDiverged;
    private final String text;

    Refused(boolean isDiverged, String text) {
      this.isDiverged = isDiverged;
      this.text = text;
    }

    /** Whether an operator must decide. */
    public boolean isDiverged() {
      return isDiverged;
    }

    /** The field with which a link reports whether it refuses only because it cannot tell. */
    public Map<String, String> fields() {
      return Map.of(DOUBT, this == OLDER || this == STOPPED ? "0" : "1");
    }

    public static boolean isDoubtIn(Map<String, String> report) {
      return "1".equals(report.get(DOUBT));
    }

    public String text() {
      return text;
    }
  }
}
