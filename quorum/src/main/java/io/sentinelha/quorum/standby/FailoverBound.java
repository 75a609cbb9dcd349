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
 */
public final class FailoverBound {

  /** The field in which a link lists the run IDs of the source's replicas that have its stream. */
  public static final String REPORTED = "source-successors";

  private static final String PREFIX = "bound_";
  private static final String FLOOR = PREFIX + "floor";
  private static final String SUCCESSOR = PREFIX + "successor_";
  private static final int MAX_SUCCESSORS = 32;

  private FailoverBound() {}

  public static Map<String, String> report(Stream<String> runIds) {
    return Map.of(REPORTED, runIds.limit(MAX_SUCCESSORS).collect(Collectors.joining(",")));
  }

  /** Keeps the saved floor between the true one and the latest offset: one save in a minute. */
  public static Marks receiving(Marks marks, StandbyData data) {
    long saved = marks.get(FLOOR).orElse(-1);
    return data.latest()
        .map(Position::offset)
        .filter(latest -> data.ageMillis().isPresent() && Marks.isValid(FLOOR, latest))
        .filter(latest -> saved < data.floor() || saved > latest)
        .map(latest -> marks.with(FLOOR, latest))
        .orElse(marks);
  }

  /** The marks after a link's report. They change only if it names a new process. */
  public static Marks seeing(Marks marks, Map<String, String> report) {
    List<String> names =
        Stream.of(report.getOrDefault(REPORTED, "").split(","))
            .filter(id -> !id.isEmpty())
            .map(id -> SUCCESSOR + id)
            .filter(name -> Marks.isValid(name, 0))
            .toList();
    if (marks.values().keySet().containsAll(names)) {
      return marks;
    }
    Marks all = marks.without(SUCCESSOR);
    for (String name : names) {
      all = all.with(name, 0);
    }
    return all;
  }

  public static Marks forgotten(Marks marks) {
    return marks.without(PREFIX);
  }

  /** Whether this master was a replica of the standby's stream, and has kept enough of it. */
  static boolean admits(List<Marks> saved, String masterRunId, long kept) {
    OptionalLong floor = saved.stream().flatMapToLong(marks -> marks.get(FLOOR).stream()).max();
    return kept >= floor.orElse(Long.MAX_VALUE)
        && saved.stream().anyMatch(marks -> marks.get(SUCCESSOR + masterRunId).isPresent());
  }
}
