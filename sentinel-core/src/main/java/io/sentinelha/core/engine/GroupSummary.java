package io.sentinelha.core.engine;

import io.sentinelha.quorum.standby.Marks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a supervisor knows of a lossless group of stock servers, as SENTINEL SUMMARY exchanges it.
 *
 * @param vouches whether it has forgotten no failover that it accepted after this master's
 * @param returns the records of replicas that were removed and have returned
 * @param witnesses the run IDs of the servers that have caught up since they started
 */
public record GroupSummary(
    Endpoint master,
    boolean vouches,
    List<Endpoint> replicas,
    List<Removal> returns,
    Optional<MasterLineage> lineage,
    ForkLog forks,
    List<String> witnesses) {

  /** How the names of the marks begin that save a summary in the state file. */
  public static final String MARKS = "stock_";

  /** The mark with which a supervisor saves that it vouches. */
  public static final String VOUCHES = "stock_vouches";

  public GroupSummary {
    replicas = List.copyOf(replicas);
    returns = List.copyOf(returns);
    witnesses = List.copyOf(witnesses);
  }

  /** Parses the output of {@link #toString}, and skips unknown fields; empty without a master. */
  public static Optional<GroupSummary> parse(String text) {
    List<String> fields = List.of(text.split(" "));
    return addresses(fields, "master=")
        .findFirst()
        .map(
            master ->
                new GroupSummary(
                    master,
                    fields.contains("vouches=1"),
                    addresses(fields, "replica=").toList(),
                    values(fields, "return=")
                        .flatMap(value -> Removal.parse(List.of(value.split(","))).stream())
                        .filter(removal -> !removal.isInEffect())
                        .toList(),
                    MasterLineage.in(marks(fields, "lineage=")),
                    ForkLog.in(marks(fields, "forks=")),
                    values(fields, "witness=").toList()));
  }

  private static Marks marks(List<String> fields, String key) {
    return values(fields, key).findFirst().flatMap(Marks::parse).orElse(Marks.NONE);
  }

  private static Stream<Endpoint> addresses(List<String> fields, String key) {
    return values(fields, key)
        .flatMap(value -> Endpoint.parse(value).filter(Endpoint::isReachable).stream())
        .flatMap(
            at ->
                HostName.canonical(at.host()).map(host -> new Endpoint(host, at.port())).stream());
  }

  private static Stream<String> values(List<String> fields, String key) {
    return fields.stream().filter(f -> f.startsWith(key)).map(f -> f.substring(key.length()));
  }

  @Override
  public String toString() {
    List<String> fields =
        new ArrayList<>(List.of("master=" + master, "vouches=" + (vouches ? 1 : 0)));
    replicas.forEach(replica -> fields.add("replica=" + replica));
    returns.forEach(removal -> fields.add("return=" + String.join(",", removal.tokens())));
    lineage.ifPresent(known -> fields.add("lineage=" + known.addTo(Marks.NONE)));
    witnesses.forEach(runId -> fields.add("witness=" + runId));
    if (!forks.equals(ForkLog.NONE)) {
      fields.add("forks=" + forks.addTo(Marks.NONE));
    }
    return String.join(" ", fields);
  }
}
