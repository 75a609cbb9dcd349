package io.sentinelha.quorum.standby;

import io.sentinelha.quorum.view.Position;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a standby saves in order to recognize a failover of the source after a restart of its own,
 * in which the {@link ReceivedLog} loses its times.
 *
 * @param floor between {@link StandbyData#floor} and the latest offset
 * @param successors the run IDs of the source's replicas that had the standby's stream
 */
public record FailoverBound(OptionalLong floor, List<String> successors) {

  public static final FailoverBound NONE = new FailoverBound(OptionalLong.empty(), List.of());

  /** The field in which a link lists the successors. */
  public static final String REPORTED = "source-successors";

  private static final int MAX_SUCCESSORS = 32;

  public FailoverBound {
    successors = successors.stream().filter(StandbyText::fits).distinct().toList();
  }

  public static Map<String, String> report(Stream<String> runIds) {
    return Map.of(REPORTED, runIds.limit(MAX_SUCCESSORS).collect(Collectors.joining(",")));
  }

  /** Moves the floor only when it must, which takes one save in a minute. */
  public FailoverBound receiving(StandbyData data) {
    long saved = floor.orElse(-1);
    return data.latest()
        .map(Position::offset)
        .filter(latest -> data.ageMillis().isPresent() && StandbyText.fits(latest))
        .filter(latest -> saved < data.floor() || saved > latest)
        .map(latest -> new FailoverBound(OptionalLong.of(latest), successors))
        .orElse(this);
  }

  /** After a link's report. It changes only if that names a new process. */
  public FailoverBound seeing(Map<String, String> report) {
    FailoverBound seen =
        new FailoverBound(floor, List.of(report.getOrDefault(REPORTED, "").split(",")));
    return successors.containsAll(seen.successors) ? this : seen;
  }

  /** Whether this master was a replica of the standby's stream, and has kept enough of it. */
  static boolean admits(List<FailoverBound> saved, String masterRunId, long kept) {
    OptionalLong floor = saved.stream().flatMapToLong(bound -> bound.floor.stream()).max();
    return kept >= floor.orElse(Long.MAX_VALUE)
        && saved.stream().anyMatch(bound -> bound.successors.contains(masterRunId));
  }
}
