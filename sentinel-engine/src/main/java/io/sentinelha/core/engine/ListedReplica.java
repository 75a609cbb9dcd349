package io.sentinelha.core.engine;

import java.util.Optional;

/**
 * A replica as its master's INFO lists it.
 *
 * @param host as the master spells it
 * @param offset what it has acknowledged; -1 if unknown
 * @param lagSeconds the age of its last acknowledgement; negative if unknown
 * @param isSnapshotChannel dual-channel replication lists that connection as one more replica
 */
public record ListedReplica(
    String host, long port, State state, long offset, long lagSeconds, boolean isSnapshotChannel) {

  /** How far its connection has got. */
  public enum State {
    AWAITS_SNAPSHOT,
    /** Any other stage of a full sync. */
    SYNCING,
    ONLINE
  }

  public boolean isOnline() {
    return state == State.ONLINE;
  }

  /** A standby's link and a backup announce no port, and confirm no write. */
  public boolean hasPort() {
    return port > 0;
  }

  /** A bundled server lists a link with port 0, and so like a backup until its sync is complete. */
  public boolean isStandbyLink() {
    return port < 0 || (port == 0 && isOnline() && offset == 0);
  }

  /** Empty if it cannot be contacted. */
  public Optional<Endpoint> address() {
    return hasPort() && port <= 65_535 && !host.isEmpty()
        ? Optional.of(new Endpoint(IpLiteral.canonical(host).orElse(host), (int) port))
        : Optional.empty();
  }

  /** Whether it is online, and its last acknowledgement is at most this old. */
  public boolean hasAcknowledgedIn(long seconds) {
    return isOnline() && lagSeconds >= 0 && lagSeconds <= seconds;
  }
}
