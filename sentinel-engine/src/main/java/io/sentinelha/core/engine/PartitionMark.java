package io.sentinelha.core.engine;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A server's min-replicas settings, as the partition guard changes them: {@code
 * min-replicas-to-write} gets a value that no group meets. That value tells the guard from an
 * operator's own, and contains the former settings, so any supervisor can restore them without a
 * record. It is below the values of a source's write stop, which can be added to it.
 */
public record PartitionMark(int minReplicas, int maxLagSeconds) {

  /** Selects both settings in CONFIG GET. */
  public static final String PATTERN = "min-replicas-*";

  private static final String MIN_REPLICAS = "min-replicas-to-write";
  private static final String MAX_LAG = "min-replicas-max-lag";

  private static final int MARK = 500_000;
  private static final int RANGE = 100_000;

  /** With a lag of 0, servers ignore the other setting. This mark records that it was 0. */
  private static final int MARK_WITHOUT_LAG = MARK + RANGE;

  public static Optional<PartitionMark> of(List<ServerSetting> settings) {
    OptionalInt replicas = ServerSetting.number(settings, MIN_REPLICAS);
    OptionalInt lag = ServerSetting.number(settings, MAX_LAG);
    return replicas.isPresent() && lag.isPresent()
        ? Optional.of(new PartitionMark(replicas.getAsInt(), lag.getAsInt()))
        : Optional.empty();
  }

  /** Whether this value of {@code min-replicas-to-write} comes from the partition guard. */
  public static boolean isMark(long minReplicas) {
    return minReplicas >= MARK && minReplicas < MARK_WITHOUT_LAG + RANGE;
  }

  public boolean isSet() {
    return isMark(minReplicas);
  }

  /** The changes that set the mark; none if the server has a guard already. */
  public List<ServerSetting> toSet() {
    if (maxLagSeconds > 0) {
      return minReplicas > 0 ? List.of() : List.of(ServerSetting.of(MIN_REPLICAS, MARK));
    }
    return List.of(
        ServerSetting.of(MIN_REPLICAS, MARK_WITHOUT_LAG + minReplicas % RANGE),
        ServerSetting.of(MAX_LAG, Guard.OFF.maxLagSeconds()));
  }

  /** The changes that restore the former settings. The mark must be set. */
  public List<ServerSetting> toLift() {
    ServerSetting former = ServerSetting.of(MIN_REPLICAS, minReplicas % RANGE);
    return minReplicas < MARK_WITHOUT_LAG
        ? List.of(former)
        : List.of(ServerSetting.of(MAX_LAG, 0), former);
  }
}
