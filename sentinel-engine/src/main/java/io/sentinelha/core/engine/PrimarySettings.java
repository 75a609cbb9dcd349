package io.sentinelha.core.engine;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The configuration of one monitored master. Times are in milliseconds.
 *
 * @param quorum supervisors that must agree before the master is objectively down; at least 1
 * @param downAfterMillis time without a valid reply after which the master, a replica or a peer is
 *     subjectively down; at least 1, default 30,000
 * @param failoverTimeoutMillis the time limit of each failover stage; at least 1, default 180,000
 * @param parallelSyncs replicas reconfigured at the same time; default 1; with 0 they are
 *     reconfigured only when the failover times out
 * @param auth the credentials for the master and its replicas
 * @param renamedCommands the servers' name for a command, by its upper-case standard name
 * @param rebootDownAfterMillis how long a restarted master may take to answer before it is down; 0
 *     (the default) disables the rule
 * @param refusedDownAfterMillis how long connections must be continuously refused or reset before
 *     the master is down; 0 (the default) disables the rule
 * @param guard the min-replicas settings to enforce
 * @param notificationScript run on every event of level warning
 * @param reconfigScript run when the master's address changes
 * @param offsetFirst whether the replica with the most data stays the master, even if another is
 *     preferred
 * @param failsOverAtOnce whether a forced failover skips the pause of writes
 * @param failoverCooldownMillis how long automatic failover is disabled after a failover; default 0
 * @param writeSafety the level of protection for acknowledged writes
 * @param priorityMaxLagMillis accepted and saved, but without effect
 * @param zones the zone policy, node zones and failback settings
 * @param postponesOnWrites whether a failover is postponed while replicas receive client writes
 * @param maxFailoverDelay as configured; see {@link #maxFailoverDelayMillis}
 * @param acceptedDifferences what may differ between the data nodes without a finding
 * @param standbyLink where the head of a standby replicates from
 */
public record PrimarySettings(
    int quorum,
    long downAfterMillis,
    long failoverTimeoutMillis,
    int parallelSyncs,
    Credentials auth,
    Map<String, String> renamedCommands,
    long rebootDownAfterMillis,
    long refusedDownAfterMillis,
    Guard guard,
    Optional<String> notificationScript,
    Optional<String> reconfigScript,
    boolean offsetFirst,
    boolean failsOverAtOnce,
    long failoverCooldownMillis,
    WriteSafety writeSafety,
    long priorityMaxLagMillis,
    ZoneSettings zones,
    boolean postponesOnWrites,
    OptionalLong maxFailoverDelay,
    AcceptedDifferences acceptedDifferences,
    Optional<Endpoint> standbyLink) {
  public static final long DEFAULT_DOWN_AFTER_MILLIS = 30_000;
  public static final long DEFAULT_FAILOVER_TIMEOUT_MILLIS = 180_000;
  public static final int DEFAULT_PARALLEL_SYNCS = 1;
  public static final long DEFAULT_PRIORITY_MAX_LAG_MILLIS = 5_000;

  /** About the time that a machine needs to boot. */
  private static final long DEFAULT_MAX_FAILOVER_DELAY_MILLIS = 60_000;

  /** Replicas acknowledge once a second, and servers measure the lag in whole seconds. */
  private static final Guard STANDARD_GUARD = new Guard(1, 3);

  private static final long SHORTEST_WRITE_PAUSE_MILLIS = 1_000;
  private static final long LONGEST_WRITE_PAUSE_MILLIS = 10_000;

  public PrimarySettings {
    requireAtLeast(1, quorum, "quorum");
    requireAtLeast(1, downAfterMillis, "down-after-milliseconds");
    requireAtLeast(1, failoverTimeoutMillis, "failover-timeout");
    requireAtLeast(0, parallelSyncs, "parallel-syncs");
    requireAtLeast(0, rebootDownAfterMillis, "master-reboot-down-after-period");
    requireAtLeast(0, refusedDownAfterMillis, "connection-refused-down-after-milliseconds");
    requireAtLeast(0, failoverCooldownMillis, "failover-cooldown");
    requireAtLeast(0, priorityMaxLagMillis, "priority-max-lag");
    requireAtLeast(0, maxFailoverDelay.orElse(0), "max-failover-delay");
    renamedCommands = Map.copyOf(renamedCommands);
  }

  /** The settings of a master that has only a {@code monitor} line. */
  public static PrimarySettings defaults(int quorum) {
    return new PrimarySettings(
        quorum,
        DEFAULT_DOWN_AFTER_MILLIS,
        DEFAULT_FAILOVER_TIMEOUT_MILLIS,
        DEFAULT_PARALLEL_SYNCS,
        Credentials.NONE,
        Map.of(),
        0,
        0,
        Guard.OFF,
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        0,
        WriteSafety.UNSET,
        DEFAULT_PRIORITY_MAX_LAG_MILLIS,
        ZoneSettings.DEFAULT,
        true,
        OptionalLong.empty(),
        AcceptedDifferences.NONE,
        Optional.empty());
  }

  /** The guard to enforce: the configured one if it is on, otherwise that of write-safety. */
  public Guard enforcedGuard() {
    if (writeSafety == WriteSafety.UNSET || writeSafety == WriteSafety.NONE) {
      return guard;
    }
    Guard lagOnly = new Guard(STANDARD_GUARD.minReplicas(), guard.maxLagSeconds());
    Guard kept = guard.isOn() ? guard : guard.equals(Guard.OFF) ? STANDARD_GUARD : lagOnly;
    return isLossless()
        ? kept.withSyncReplicas(kept.minReplicas())
            .withSyncReads(writeSafety == WriteSafety.LINEARIZABLE)
        : kept;
  }

  /** How long all protective waits of one outage may hold back a failover together. */
  public long maxFailoverDelayMillis() {
    return maxFailoverDelay.orElse(
        Math.min(DEFAULT_MAX_FAILOVER_DELAY_MILLIS, failoverTimeoutMillis));
  }

  public boolean isLossless() {
    return writeSafety.compareTo(WriteSafety.LOSSLESS) >= 0;
  }

  private static void requireAtLeast(long least, long value, String directive) {
    if (value < least) {
      throw new IllegalArgumentException(directive + " must be >= " + least + ": got " + value);
    }
  }

  public PrimarySettings withQuorum(int value) {
    return copy(c -> c.quorum = value);
  }

  public PrimarySettings withDownAfterMillis(long value) {
    return copy(c -> c.downAfterMillis = value);
  }

  /**
   * The longest pause of writes in a planned failover. A paused server also blocks the peers'
   * hellos and every command behind them, so the pause must end before the peers mark it as down.
   */
  public static long writePauseMillis(long downAfterMillis) {
    return Math.max(
        SHORTEST_WRITE_PAUSE_MILLIS, Math.min(LONGEST_WRITE_PAUSE_MILLIS, downAfterMillis));
  }

  public PrimarySettings withFailoverTimeoutMillis(long value) {
    return copy(c -> c.failoverTimeoutMillis = value);
  }

  public PrimarySettings withParallelSyncs(int value) {
    return copy(c -> c.parallelSyncs = value);
  }

  public PrimarySettings withAuth(Credentials value) {
    return copy(c -> c.auth = value);
  }

  public PrimarySettings withRenamedCommands(Map<String, String> value) {
    return copy(c -> c.renamedCommands = value);
  }

  public PrimarySettings withRebootDownAfterMillis(long value) {
    return copy(c -> c.rebootDownAfterMillis = value);
  }

  public PrimarySettings withRefusedDownAfterMillis(long value) {
    return copy(c -> c.refusedDownAfterMillis = value);
  }

  public PrimarySettings withOffsetFirst(boolean value) {
    return copy(c -> c.offsetFirst = value);
  }

  public PrimarySettings withPriorityMaxLagMillis(long value) {
    return copy(c -> c.priorityMaxLagMillis = value);
  }

  public PrimarySettings withFailsOverAtOnce(boolean value) {
    return copy(c -> c.failsOverAtOnce = value);
  }

  public PrimarySettings withFailoverCooldownMillis(long value) {
    return copy(c -> c.failoverCooldownMillis = value);
  }

  public PrimarySettings withWriteSafety(WriteSafety value) {
    return copy(c -> c.writeSafety = value);
  }

  public PrimarySettings withZones(ZoneSettings value) {
    return copy(c -> c.zones = value);
  }

  public PrimarySettings withPostponesOnWrites(boolean value) {
    return copy(c -> c.postponesOnWrites = value);
  }

  public PrimarySettings withMaxFailoverDelayMillis(long value) {
    return copy(c -> c.maxFailoverDelay = OptionalLong.of(value));
  }

  public PrimarySettings withDefaultMaxFailoverDelay() {
    return copy(c -> c.maxFailoverDelay = OptionalLong.empty());
  }

  public PrimarySettings withAcceptedDifferences(AcceptedDifferences value) {
    return copy(c -> c.acceptedDifferences = value);
  }

  public PrimarySettings withStandbyLink(Optional<Endpoint> value) {
    return copy(c -> c.standbyLink = value);
  }

  public PrimarySettings withGuard(Guard value) {
    return copy(c -> c.guard = value);
  }

  /** An empty path means none. */
  public PrimarySettings withNotificationScript(String path) {
    return copy(c -> c.notificationScript = Optional.of(path).filter(p -> !p.isEmpty()));
  }

  /** An empty path means none. */
  public PrimarySettings withReconfigScript(String path) {
    return copy(c -> c.reconfigScript = Optional.of(path).filter(p -> !p.isEmpty()));
  }

  private PrimarySettings copy(java.util.function.Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return draft.freeze();
  }

  /** A mutable copy, used by the {@code with} methods. */
  private static final class Draft {
    private int quorum;
    private long downAfterMillis;
    private long failoverTimeoutMillis;
    private int parallelSyncs;
    private Credentials auth;
    private Map<String, String> renamedCommands;
    private long rebootDownAfterMillis;
    private long refusedDownAfterMillis;
    private Guard guard;
    private Optional<String> notificationScript;
    private Optional<String> reconfigScript;
    private boolean offsetFirst;
    private boolean failsOverAtOnce;
    private long failoverCooldownMillis;
    private WriteSafety writeSafety;
    private long priorityMaxLagMillis;
    private ZoneSettings zones;
    private boolean postponesOnWrites;
    private OptionalLong maxFailoverDelay;
    private AcceptedDifferences acceptedDifferences;
    private Optional<Endpoint> standbyLink;

    private Draft(PrimarySettings from) {
      quorum = from.quorum;
      downAfterMillis = from.downAfterMillis;
      failoverTimeoutMillis = from.failoverTimeoutMillis;
      parallelSyncs = from.parallelSyncs;
      auth = from.auth;
      renamedCommands = from.renamedCommands;
      rebootDownAfterMillis = from.rebootDownAfterMillis;
      refusedDownAfterMillis = from.refusedDownAfterMillis;
      guard = from.guard;
      notificationScript = from.notificationScript;
      reconfigScript = from.reconfigScript;
      offsetFirst = from.offsetFirst;
      failsOverAtOnce = from.failsOverAtOnce;
      failoverCooldownMillis = from.failoverCooldownMillis;
      writeSafety = from.writeSafety;
      priorityMaxLagMillis = from.priorityMaxLagMillis;
      zones = from.zones;
      postponesOnWrites = from.postponesOnWrites;
      maxFailoverDelay = from.maxFailoverDelay;
      acceptedDifferences = from.acceptedDifferences;
      standbyLink = from.standbyLink;
    }

    private PrimarySettings freeze() {
      return new PrimarySettings(
          quorum,
          downAfterMillis,
          failoverTimeoutMillis,
          parallelSyncs,
          auth,
          renamedCommands,
          rebootDownAfterMillis,
          refusedDownAfterMillis,
          guard,
          notificationScript,
          reconfigScript,
          offsetFirst,
          failsOverAtOnce,
          failoverCooldownMillis,
          writeSafety,
          priorityMaxLagMillis,
          zones,
          postponesOnWrites,
          maxFailoverDelay,
          acceptedDifferences,
          standbyLink);
    }
  }
}
